declare module 'node-inspect-extracted' {
  export { format, formatWithOptions, inspect, stripVTControlCharacters } from 'node:util';
}
