/** A time span as docker and crictl print it. Source: docker/go-units duration.go */
export function humanDuration(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  const hours = Math.round(seconds / 3600);
  if (seconds < 2) return seconds < 1 ? 'Less than a second' : '1 second';
  if (seconds < 120) return seconds < 60 ? `${seconds} seconds` : 'About a minute';
  if (seconds < 3600) return `${Math.floor(seconds / 60)} minutes`;
  if (hours < 48) return hours === 1 ? 'About an hour' : `${hours} hours`;
  return `${Math.floor(hours / 24)} days`;
}
