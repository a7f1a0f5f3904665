/** The values that commands and manifests give to Secrets. Manifests are read by their lines, so broken ones count too. */
import type { RunInput } from '../../model/runs/run.ts';
import type { Private } from '../../model/runs/sharing.ts';
import { decodeBase64 } from '../../model/text/base64.ts';
import { type ShellValues, unquoted } from './shell-values.ts';
import { type Site, type Text, textAt, whole } from './texts.ts';
import { groupAt, groupsIn, linesOf, WORD, type Written } from './written.ts';

const secret = (name = ''): Private => ({ is: 'secret', name });
const KEY = /^[^=]*=/;

export function writtenSecrets(text: Text, shell: ShellValues, inputs: readonly RunInput[]): Written[] {
  const inRequest = inObjectOfAct(text, inputs);
  if (!/secret/i.test(text.text)) return inRequest;
  const lines = groupsIn(whole(text), /^(.*)/dgm);
  return [
    ...inRequest,
    ...linesOf(text).flatMap((line) => inCommand(line, shell)),
    ...lines.flatMap((_, i) => [...inManifest(lines, i, shell), ...inGenerator(lines, i, shell)]),
    ...groupsIn(whole(text), /[{,]\s*(\\*"?kind\\*"?\s*:\s*\\*"?Secret)(?=\\*"?\s*[,}])/dg).flatMap((kind) => {
      const object = bracesAround(kind);
      return inBraces(secret(/\bname\\*"?\s*:\s*\\*"?([\w.-]+)/.exec(textAt(object))?.[1]), object, shell);
    }),
  ];
}

/** A real client's request, or a patch from a form. */
function inObjectOfAct(text: Text, inputs: readonly RunInput[]): Written[] {
  const { input = -1, keys = [] } = text.fields[0] ?? {};
  const act = inputs[input]?.input;
  const field = keys.at(-2) ?? '';
  if (!/^(data|stringData)$/.test(field)) return [];
  const path = act?.act === 'request' ? /\/secrets(?:\/([\w.-]+))?(?:\?|$)/.exec(act.request.path) : null;
  const isPatch = act?.act === 'patch' && act.ref.kind === 'Secret';
  if (path === null && !isPatch) return [];
  const name = act?.act === 'request' ? (path?.[1] ?? Object(act.request.body).metadata?.name) : Object(act).ref.name;
  return [{ of: secret(name), value: field === 'data' ? decoded(text.text) : text.text, within: whole(text) }];
}

function inCommand(line: Site, shell: ShellValues): Written[] {
  const text = textAt(line);
  const [isPatch, patched] = /\bpatch\b.*?\bsecrets?[ /]+([\w.-]+)/s.exec(text) ?? [];
  if (isPatch) return inBraces(secret(patched), line, shell);
  const found = /(?<!(?:configmap|cm) +|[\w=/-])secret +(?:(?:generic|tls|docker-registry) +)?(\w[\w.-]*)?/.exec(text);
  if (found === null) return [];
  const { 1: name, index } = found;
  const of = secret(name);
  const start = line.start + index;
  // What follows may be another command, which makes a ConfigMap.
  const [command = line] = groupsIn({ ...line, start }, new RegExp(String.raw`^((?:\s|\\\r?\n|${WORD})*)`, 'dg'));
  const words = (flag: string): Site[] => groupsIn(command, new RegExp(`--${flag}[= ] *(${WORD})`, 'dg'));
  const paths = (flag: string): string[] => words(flag).map((word) => unquoted(textAt(word)).replace(KEY, ''));
  return [
    ...words('from-literals?').flatMap((word) => shell.ofWord(of, word, KEY)),
    ...words('docker-password').flatMap((word) => shell.ofWord(of, word)),
    ...paths('(?:from-file|key|cert)').flatMap((path) => shell.ofFile(of, path)),
    ...paths('from-env-file').flatMap((path) => shell.ofFile(of, path, true)),
  ];
}

const indentOf = (line: Site): number => /^[\s-]*/.exec(textAt(line))?.[0].length ?? 0;
const isEmpty = (line: Site): boolean => /^\s*(#|\{\{.*\}\}\s*$|$)/.test(textAt(line));

/** The lines after this one that are indented further. */
function below(lines: readonly Site[], at: number): Site[] {
  const depth = indentOf(lines[at] as Site);
  const end = lines.findIndex(
    (line, i) => i > at && !isEmpty(line) && (indentOf(line) <= depth || textAt(line).startsWith('---')),
  );
  return lines.slice(at + 1, end < 0 ? undefined : end);
}

function inManifest(lines: readonly Site[], at: number, shell: ShellValues): Written[] {
  const kind = lines[at] as Site;
  if (!/^[\s-]*kind: *["']?Secret["']?\s*(#.*)?$/i.test(textAt(kind))) return [];
  const depth = indentOf(kind);
  const beginsItem = (line: Site): boolean => indentOf(line) === depth && /^\s*- /.test(textAt(line));
  const belongs = (line: Site | undefined): line is Site =>
    line !== undefined &&
    !/^\s*---/.test(textAt(line)) &&
    (isEmpty(line) || indentOf(line) > depth || (indentOf(line) === depth && /^[\s-]*\w+:/.test(textAt(line))));
  let first = at;
  while (!beginsItem(lines[first] as Site) && belongs(lines[first - 1])) first--;
  let last = at;
  while (belongs(lines[last + 1]) && !beginsItem(lines[last + 1] as Site)) last++;
  const own = lines.slice(first, last + 1);
  const of = secret(/\bname: *["']?([\w.-]+)/.exec(own.map(textAt).join('\n'))?.[1]);
  return own.flatMap((line, i) => {
    const [, field, isFlow] = /^[\s-]*(data|stringData): *(\{(?!\{))?/i.exec(textAt(line)) ?? [];
    if (field === undefined) return [];
    const entries = below(own, i);
    if (isFlow) return inBraces(of, { ...line, end: (entries.at(-1) ?? line).end }, shell);
    return inEntries(of, entries, field === 'data', shell);
  });
}

function inEntries(of: Private, lines: readonly Site[], isEncoded: boolean, shell: ShellValues): Written[] {
  const [line] = lines;
  const written: Written[] = [];
  for (let at = 0; line !== undefined && at < lines.length; at++) {
    const entry = lines[at] as Site;
    const match =
      /^\s*[^\s:=]+\s*[:=]\s*(?:[|>][+\d-]*\s*$)?("(?:\\.|[^"\\])*"|'(?:''|[^'])*'|.*?)(?:\s+#.*|\s*)$/d.exec(
        textAt(entry),
      );
    if (match === null || isEmpty(entry)) continue;
    // Under a value on the key's own line, deeper entries are mistakes of indentation.
    const block = match[1] === '' ? below(lines, at) : [];
    const within = block[0] ? { ...block[0], end: (block.at(-1) as Site).end } : groupAt(entry, match);
    written.push(...ofScalar(of, within, isEncoded, shell));
    at += block.length;
  }
  return written;
}

/** JSON, or YAML in its style. */
function inBraces(of: Private, site: Site, shell: ShellValues): Written[] {
  const maps = textAt(site).matchAll(/\b(data|stringData)\\*"?\s*:\s*\{((?:"(?:\\.|[^"\\])*"|\$\{\w+\}|[^}])*)/dg);
  return [...maps].flatMap((map) =>
    groupsIn(groupAt(site, map, 2), /:\s*(\\+".*?\\+"|"(?:\\.|[^"\\])*"|'[^']*'|[^\s,]+)/dg).flatMap((value) =>
      ofScalar(of, value, map[1] === 'data', shell),
    ),
  );
}

function bracesAround({ of, start, end }: Site): Site {
  const edge = (from: number, step: number, outward: string): number => {
    let at = from;
    for (let open = 1; at >= 0 && at < of.text.length; at += step) {
      if (/[{}]/.test(of.text[at] as string)) open += of.text[at] === outward ? -1 : 1;
      if (open === 0) break;
    }
    return Math.max(0, at);
  };
  return { of, start: edge(start, -1, '{'), end: edge(end, 1, '}') };
}

function ofScalar(of: Private, within: Site, isEncoded: boolean, shell: ShellValues): Written[] {
  const raw = textAt(within).trim();
  if (raw.includes('{{')) return [];
  const [, double, single] = /^\\*"(.*?)\\*"$|^'(.*)'$/s.exec(raw) ?? [];
  const value =
    double?.replace(/\\(.)/g, (_, letter) => (letter === 'n' ? '\n' : letter)) ?? single?.replaceAll("''", "'") ?? raw;
  // In a here-document or for envsubst, the value is somewhere else.
  if (/\$[({]|^['"]?\$[A-Z_]+['"]?$/.test(value))
    return shell.ofWord(of, within).filter((one) => one.within.of !== within.of || one.within.start !== within.start);
  return [{ of, value: isEncoded ? decoded(value) : value, within }];
}

/** A value that somebody forgot to encode, or that is no text, is taken as it stands. */
function decoded(value: string): string {
  const text = decodeBase64(value);
  const isText = /^([A-Za-z\d+/]{4})*([A-Za-z\d+/]{2}==|[A-Za-z\d+/]{3}=)?$/.test(value.replace(/\s/g, ''));
  return isText && !/[^\P{C}\t\r\n]/u.test(text) ? text : value;
}

/** Kustomize's `secretGenerator`. */
function inGenerator(lines: readonly Site[], at: number, shell: ShellValues): Written[] {
  if (!/^\s*secretGenerator:/.test(textAt(lines[at] as Site))) return [];
  let of = secret();
  let list = '';
  return below(lines, at).flatMap((line) => {
    const [, field, rest = ''] = /^[\s-]*(\w+):(?: +["']?([\w.-]*)|\s*$)/.exec(textAt(line)) ?? [];
    if (field === 'name') of = secret(rest);
    list = field ?? list;
    const [item] = field === undefined ? groupsIn(line, /^\s*- +["']?(.*?)["']?\s*$/dg) : [];
    if (item === undefined) return [];
    if (list === 'literals')
      return groupsIn(item, /=["']?(.*)/dg).map((within) => ({ of, value: textAt(within), within }));
    return /^(files|envs)$/.test(list) ? shell.ofFile(of, textAt(item).replace(KEY, ''), list === 'envs') : [];
  });
}
