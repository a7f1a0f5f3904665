import type { KubernetesObject, ObjectMeta } from '../../../../model/api/object.ts';
import { LAST_APPLIED } from '../../../../model/dump/written.ts';
import { humanDuration } from '../../../api/kinds/age.ts';
import { timeOf } from '../../../api/time.ts';
import { formatDate } from '../../../os/shell/date.ts';
import { align, DESCRIBE_TABS } from '../print/tab-writer.ts';

const MAX_ANNOTATION = 140;

export type Texts = Readonly<Record<string, string>>;

/** What `kubectl describe` writes about one object. Source: staging/src/k8s.io/kubectl/pkg/describe/describe.go */
export class DescribeWriter {
  private done = '';
  private text = '';

  constructor(
    /** The laptop's time, for ages. */
    readonly now: number,
    /** The version of kubectl. */
    readonly version?: string,
  ) {}

  /** A line at a level; a tab parts its columns. */
  line(level: number, text: string): void {
    this.text += `${'  '.repeat(level)}${text}\n`;
  }

  /** A name and its value, unless there is none. */
  field(name: string, value: unknown, level = 0): void {
    if (value !== undefined && value !== null) this.line(level, `${name}:\t${String(value)}`);
  }

  /** A name and its value, or a word that says that there is none. */
  fieldOr(name: string, value: unknown, none = '<none>', level = 0): void {
    this.field(name, value === undefined || value === null || value === '' ? none : value, level);
  }

  /** What comes now has columns of its own. */
  flush(): void {
    this.done += align(this.text, DESCRIBE_TABS);
    this.text = '';
  }

  /** As it was written, with its tabs. */
  get raw(): string {
    return this.text;
  }

  toString(): string {
    this.flush();
    return this.done;
  }

  labels(title: string, labels: Texts | undefined, indent = ''): void {
    const pairs = Object.entries(labels ?? {}).sort(([a], [b]) => (a < b ? -1 : 1));
    this.list(
      `${indent}${title}`,
      pairs.map(([name, value]) => `${name}=${value}`),
    );
  }

  /** Values under each other, the first beside the title. */
  list(title: string, values: readonly string[]): void {
    if (values.length === 0) this.text += `${title}:\t<none>\n`;
    values.forEach((value, i) => {
      this.text += `${i === 0 ? `${title}:` : ''}\t${value}\n`;
    });
  }

  annotations(title: string, annotations: Texts | undefined): void {
    const pairs = Object.entries(annotations ?? {})
      .filter(([name]) => name !== LAST_APPLIED)
      .sort(([a], [b]) => (a < b ? -1 : 1));
    const values = pairs.flatMap(([name, value]) => {
      const text = value.replace(/\n$/, '');
      if (name.length + text.length + 2 <= MAX_ANNOTATION && !text.includes('\n')) return [`${name}: ${text}`];
      const most = MAX_ANNOTATION - 2;
      const lines = text.split('\n').map((line) => `  ${line.length > most ? `${line.slice(0, most)}...` : line}`);
      return [`${name}:`, ...lines];
    });
    this.list(title, values);
  }

  /** What nearly every object begins with. */
  head({ metadata }: KubernetesObject): void {
    this.field('Name', metadata.name);
    if (metadata.namespace !== undefined) this.field('Namespace', metadata.namespace);
  }

  marks({ labels, annotations }: ObjectMeta): void {
    this.labels('Labels', labels);
    this.annotations('Annotations', annotations);
  }

  age(time: string | null | undefined): string {
    const at = timeOf(time);
    return at === undefined ? '<unknown>' : humanDuration(this.now - at);
  }
}

/** `Sat, 19 Dec 2026 19:47:56 +0000`. */
export function longTime(time: string | null | undefined): string {
  const at = timeOf(time);
  if (at === undefined) return 'Mon, 01 Jan 0001 00:00:00 +0000';
  return formatDate(at, '%a, %d %b %Y %T %z');
}

export const controllerOf = ({ metadata }: KubernetesObject): string | undefined => {
  const owner = metadata.ownerReferences?.find(({ controller }) => controller);
  return owner && `${owner.kind}/${owner.name}`;
};
