/** A script for the interpreter, which scripts/run/node-guest.mjs has bundled. */
declare module '*&guest' {
  const source: string;
  export default source;
}
