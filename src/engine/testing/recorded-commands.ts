import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { createCluster, type SimulatedCluster } from '../index.ts';

/** A command as somebody typed it into a real shell, with what came of it: one line of the record. */
export interface RecordedCommand {
  readonly n: number;
  readonly group: string;
  readonly cmd: string;
  readonly exit: number | null;
  readonly out: string;
  readonly err: string;
  /** How long the one who typed waited before it. */
  readonly waited_s?: number;
  /** It was stopped after six seconds. */
  readonly ctrl_c?: boolean;
}

export interface Played extends RecordedCommand {
  readonly text: string;
  readonly status: number;
  readonly isSame: boolean;
  /** Processor time of the laptop's own steps, by the clock that `play` was given. */
  readonly workMs: number;
}

/** The record, read from the root of the project. */
export function recordedCommands(): RecordedCommand[] {
  const text = gunzipSync(readFileSync('src/engine/testdata/golden/kubectl-commands-v1.35.jsonl.gz')).toString();
  return text
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line));
}

const TERMINAL = '1';
const STOPPED_AFTER_MS = 6_000;
const MAX_MS = 180_000;

/** Types recorded commands one after another into one shell on the cluster that the record describes. */
export function play(
  commands: readonly RecordedCommand[],
  told: (played: Played) => void,
  clock: () => number = () => 0,
): void {
  const cluster = createCluster({ seed: 1, nodeResources: { cpu: '2', memory: '24683728Ki' } });
  const { tap } = cluster.kernel;
  let workMs = 0;
  let since = 0;
  cluster.kernel.tap = (message) => {
    tap?.(message);
    const now = clock();
    if (message.to.startsWith('kubectl@') || message.body.type === 'machineRequest') workMs += now - since;
    since = now;
  };
  for (const command of commands) {
    if (!/^kubectl (wait|rollout status)/.test(command.cmd)) rest(cluster, (command.waited_s ?? 0) * 1000);
    [workMs, since] = [0, clock()];
    const { text, status } = type(cluster, command);
    const isSame = agrees(text, command) && (command.exit === null || command.exit === status);
    told({ ...command, text, status, isSame, workMs });
  }
}

/** As long as the one who typed, and until no pod has changed for a moment, for 20 s at most. */
function rest(cluster: SimulatedCluster, leastMs: number): void {
  const look = (): string =>
    cluster
      .list('Pod')
      .map(({ metadata }) => metadata.resourceVersion)
      .join();
  let before = look();
  for (let ms = 0; ms < 20_000; ms += 1500) {
    cluster.advance(1500);
    const now = look();
    if (now === before && ms + 1500 >= leastMs) return;
    before = now;
  }
}

function type(cluster: SimulatedCluster, { cmd, ctrl_c }: RecordedCommand): { text: string; status: number } {
  const before = cluster.terminal(TERMINAL, Number.MAX_SAFE_INTEGER).from;
  const seen = () => cluster.terminal(TERMINAL, before);
  cluster.submitTyped(TERMINAL, `${cmd}\n`);
  const isOver = (): boolean => seen().text !== '' && seen().waitsFor !== 'nothing' && seen().waitsFor !== 'more';
  if (ctrl_c) {
    cluster.advance(STOPPED_AFTER_MS);
    cluster.submitTyped(TERMINAL, '\x03');
  }
  cluster.runUntil(() => isOver() || seen().download !== undefined, MAX_MS);
  // The record's network has one server outside, which knows no page.
  if (seen().download !== undefined) cluster.submitDownload(TERMINAL, 404, '');
  if (seen().download !== undefined || cmd.endsWith('&')) cluster.advance(1000);
  if (!isOver()) {
    cluster.submitTyped(TERMINAL, '\x03');
    cluster.runUntil(isOver, 1000);
  }
  const { text, status } = seen();
  return { text: withoutEcho(text, cmd), status };
}

/** What was typed stands in the terminal too, with the prompts before it. */
function withoutEcho(text: string, cmd: string): string {
  let rest = text.replace(/^\$ /, '');
  cmd.split('\n').forEach((line, i) => {
    const echo = `${i > 0 ? '> ' : ''}${line}\n`;
    if (rest.startsWith(echo)) rest = rest.slice(echo.length);
  });
  // Of `watch` the last screen counts, and a prompt that was erased does not.
  const shown = (rest.split('\x1b[2J').at(-1) ?? '').replaceAll('$ \r\x1b[K', '');
  return shown.replace(/\^C\n/, '').replace(/(\$|(root@\S+)?#) $/, '');
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: colours are what is looked for
const COLOURS = /\x1b\[[\d;]*m/g;

/** What is random, or a matter of time and place, as the record's README lists it. */
const MASKS: readonly (readonly [RegExp, string])[] = [
  [COLOURS, ''],
  [/\r\n/g, '\n'],
  [/\b[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}\b/g, '<uid>'],
  [/[A-Z][a-z]{2} [A-Z][a-z]{2} +\d+ [\d:]{8} (UTC )?\d{4}/g, '<time>'],
  [/\d\d\/[A-Z][a-z]{2}\/\d{4}:[\d:]{8}/g, '<time>'],
  [/\d{4}-\d\d-\d\d [\d:.]+ \+0000/g, '<time>'],
  [/milliseconds=\d+/g, '<age>'],
  [/(worker process) \d+/g, '$1 <pid>'],
  [/^ +\d+(?= root )/gm, '<pid>'],
  // Named by a hash of the pod's address.
  [/KUBE-SEP-\w{16}/g, 'KUBE-SEP-<pod-ip>'],
  [/\b[\w-]{20,}\.[\w-]{20,}\.[\w-]{20,}/g, '<token>'],
  [/\d{4}-\d\d-\d\dT[\d:.]+Z/g, '<time>'],
  [/[A-Z][a-z]{2}, \d\d [A-Z][a-z]{2} \d{4} [\d:]+ \+0000/g, '<time>'],
  [/[IWE]\d{4} [\d:.]+ +\d+/g, '<log>'],
  [/\d{4}\/\d\d\/\d\d \d\d:\d\d:\d\d/g, '<time>'],
  [/\b(\d+(\.\d+)?(ms|[dhms]))+\b/g, '<age>'],
  [/-[bcdfghjklmnpqrstvwxz2456789]{5}(?![\w-])/g, '-<id>'],
  // docs/engineers/fidelity.md: the hash of a pod template has the same form and another value.
  [/-[bcdfghjklmnpqrstvwxz2456789]{8,10}(?![\w])/g, '-<template>'],
  [/pod-template-hash=\w+/g, 'pod-template-hash=<template>'],
  // The machine that the record was made on.
  [/\b\d+\.\d+\.\d+-\d+-(amd64|generic)\b/g, '<kernel>'],
  [/containerd:\/\/\d+\.\S+/g, '<runtime>'],
  [/(RLIMIT_NOFILE\)): \d+:\d+/g, '$1'],
  [/Image size: \d+ bytes/g, 'Image size: <n> bytes'],
  [/10\.244\.\d+\.\d+/g, '<pod-ip>'],
  [/10\.96\.(?!0\.1\b|0\.10\b)\d+\.\d+/g, '<service-ip>'],
  [/\b3[0-2]\d{3}\b/g, '<port>'],
  [/veth[0-9a-f]{8}/g, '<veth>'],
  [/\b[0-9a-f]{13,64}\b/g, '<hash>'],
  [/resourceVersion: "\d+"/g, 'resourceVersion: <n>'],
  [/(LIVE|MERGED)-\d+/g, '$1'],
  [/\[(\d+)\] \d+/g, '[$1] <pid>'],
  [/kind-worker[23]?\b/g, '<node>'],
  [/172\.18\.0\.[345]\b/g, '<node-ip>'],
  [/docker\.io|<hubhost>/g, '<hub>'],
  [/registry\.k8s\.io|<k8s-imagehost>/g, '<k8s>'],
  [/ +/g, ' '],
  [/ $/gm, ''],
];

const masked = (text: string): string[] =>
  MASKS.reduce((masking, [pattern, mask]) => masking.replace(pattern, mask), text)
    .split('\n')
    .filter((line) => line.trim() !== '')
    .sort();

/** Whether a terminal shows what the record has from both outputs. */
export function agrees(text: string, { out, err }: RecordedCommand): boolean {
  return masked(text).join('\n') === masked(`${out}\n${err}`).join('\n');
}

/** What only one of them has, for who looks for the reason. */
export function difference(text: string, { out, err }: RecordedCommand): string {
  const mine = masked(text);
  const theirs = masked(`${out}\n${err}`);
  const left = (of: string[], without: string[]): string[] => {
    const rest = [...without];
    return of.filter((line) => {
      const at = rest.indexOf(line);
      if (at >= 0) rest.splice(at, 1);
      return at < 0;
    });
  };
  return [...left(theirs, mine).map((line) => `- ${line}`), ...left(mine, theirs).map((line) => `+ ${line}`)].join(
    '\n',
  );
}
