/** `T+00:06:38.412`: virtual time since the cluster was ready. */
export function clockText(ms: number): string {
  const total = Math.max(0, Math.floor(ms));
  const part = (value: number, digits = 2): string => String(value).padStart(digits, '0');
  const hours = Math.floor(total / 3_600_000);
  return `T+${part(hours)}:${part(Math.floor(total / 60_000) % 60)}:${part(Math.floor(total / 1000) % 60)}.${part(total % 1000, 3)}`;
}

/** `06:38`, `1:06:38`: the same where a second is near enough. */
export function minuteText(ms: number): string {
  const total = Math.max(0, Math.floor(ms / 1000));
  const part = (value: number): string => String(value).padStart(2, '0');
  const minutes = Math.floor(total / 60);
  const text = `${part(minutes % 60)}:${part(total % 60)}`;
  return minutes < 60 ? text : `${Math.floor(minutes / 60)}:${text}`;
}

/** `1/40×`, `10×`: virtual milliseconds per real one. */
export function rateText(rate: number): string {
  if (rate === 0) return '0×';
  if (rate >= 1) return `${rate >= 10 ? Math.round(rate) : Math.round(rate * 10) / 10}×`;
  const slower = Math.round(1 / rate);
  return slower === 1 ? '1×' : `1/${slower}×`;
}
