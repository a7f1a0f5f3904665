/** For tests: the files that released versions have saved. Never update one, because it stands for those that people have. */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';

export const SAMPLES = 'src/testing/testdata/released/';

/** The text of a file such as `17140cd0/drill.json`. One that ends in `.gz` is unpacked. */
export function sample(path: string): string {
  const bytes = readFileSync(SAMPLES + path);
  return (path.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString();
}

/** What one tab had in the browser's storage. */
export interface KeptByTab {
  readonly localStorage: Readonly<Record<string, string>>;
  readonly sessionStorage: Readonly<Record<string, string>>;
}

export function keptBy(tab: 'visitor' | 'teacher' | 'student' | 'engineer' | 'scorm'): KeptByTab {
  return JSON.parse(sample('17140cd0/more/small-keys.json'))[tab];
}

/** A browser's storage that begins with these items. */
export function storageWith(items: Readonly<Record<string, string>>): Storage {
  const methods: Pick<Storage, 'getItem' | 'setItem' | 'removeItem'> = {
    getItem: (key) => own[key] ?? null,
    setItem: (key, text) => void Object.assign(own, { [key]: text }),
    removeItem: (key) => void delete own[key],
  };
  // As in a browser, only the items are its own keys.
  const own: Storage = Object.assign(Object.create(methods), items);
  return own;
}

export interface ClassMessage {
  readonly topic: string;
  readonly text: string;
  /** The text as it travels, behind the teacher's signature if it has one. */
  readonly payload: Buffer;
}

/** What one student of a class received and sent, in order. */
export function classMessages(): ClassMessage[] {
  const lines = sample('17140cd0/more/classroom.jsonl').trimEnd().split('\n');
  return lines.map((line) => {
    const { topic, text, signature = '' } = JSON.parse(line);
    return { topic, text, payload: Buffer.concat([Buffer.from(signature, 'hex'), Buffer.from(text)]) };
  });
}

/** The fields of a released JSON text that today's value lacks or has with another type, such as `verdict[].lead: string`. */
export function fieldsLost(released: string, today: unknown): string[] {
  const kept = new Set(fieldsOf(today, ''));
  return [...new Set(fieldsOf(JSON.parse(released), ''))].filter((field) => !kept.has(field));
}

function fieldsOf(value: unknown, path: string): string[] {
  if (Array.isArray(value)) return [`${path}: array`, ...value.flatMap((item) => fieldsOf(item, `${path}[]`))];
  if (value === null || typeof value !== 'object') return [`${path}: ${value === null ? 'null' : typeof value}`];
  return [`${path}: object`, ...Object.entries(value).flatMap(([key, field]) => fieldsOf(field, `${path}.${key}`))];
}
