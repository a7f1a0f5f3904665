import { helloApp } from '../components/runtime/software/hello-apps/index.ts';
import type { Parts } from '../kernel/parts.ts';
// What it shares with the reader of Python's scripts stays in that script.
import './shell-tools.ts';

/** Reads the Go and Python apps of built images. */
export default { helloApp } satisfies Parts['hello-apps'];
