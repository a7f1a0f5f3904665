/** What the pages may do; they ask for no more than the strictest server allows, but for what a sandboxed frame needs. */
export const CONTENT_SECURITY_POLICY = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self'",
  "img-src 'self' data: blob:",
  "font-src 'self' data:",
  // A lesson by its address, what is typed after `kubectl apply -f`, and a class's broker.
  "connect-src 'self' http: https: ws: wss:",
  "worker-src 'self' blob:",
  // The preview in the dialog that copies an embed.
  "frame-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
].join('; ');
