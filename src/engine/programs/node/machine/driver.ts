/**
 * The machine's own code inside the interpreter. It is called with the host's function before the layer is evaluated, and
 * gives the one function through which the host then reaches the layer.
 * @translate nothing
 */

export const COMMAND = {
  connect: 0,
  take: 1,
  runNext: 2,
  collect: 3,
  preload: 4,
  reject: 5,
  fail: 6,
  describe: 7,
  error: 8,
} as const;

export const DRIVER = `(host) => {
  'use strict';
  const { Error, String } = globalThis;
  let node;
  globalThis.__host = host;
  Math.random = function random() { return +host('random'); };
  return (command, value, reason, isHandled) => {
    switch (command) {
      case ${COMMAND.connect}: node = globalThis.__node; delete globalThis.__node; return;
      case ${COMMAND.take}: return node.take(value);
      case ${COMMAND.runNext}: return !!node.runNext();
      case ${COMMAND.collect}: return node.collect();
      case ${COMMAND.preload}: return node.preload(value);
      case ${COMMAND.reject}: return node.trackRejection?.(value, reason, isHandled);
      case ${COMMAND.fail}: if (node.uncaught) return node.uncaught(value); throw value;
      case ${COMMAND.describe}: return String(value) + '\\n' + (value?.stack ?? '');
      case ${COMMAND.error}: return new Error(value);
    }
  };
}`;
