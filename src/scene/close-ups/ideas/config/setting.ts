/** The one setting that is shown: its value in the cluster, and each copy of it in a container. */

import type { Pod } from '../../../../model/api/generated/types.ts';
import { translatedOutput } from '../../../../words/output.ts';
import { byAge } from '../../../kit/apps.ts';
import { containerName } from '../../../kit/sheet/opened-pod.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { appOf, fittest, livesOf, subjectOf } from '../../../kit/sheet/subjects.ts';
import { TEXT } from './text.ts';
import { isSecret, type Use, usesOf, valueIn } from './uses.ts';

export interface Copy extends Use {
  /** Absent while the container does not run, or if it lacks it. */
  readonly value: string | undefined;
  readonly is: 'current' | 'old' | 'blocked' | 'unset' | 'starting' | 'kept' | 'copying';
}

export interface Setting {
  readonly pod: Pod;
  readonly source: string;
  readonly key: string;
  readonly value: string | undefined;
  readonly copies: readonly Copy[];
  readonly isHidden: boolean;
  /** Its place among the pod's settings, from 0, and their number. */
  readonly place: number;
  readonly count: number;
}

const MOST_COPIES = 2;

function podOf(sheet: Sheet): Pod | undefined {
  const { state, apps } = sheet;
  const suiting = (pod: Pod, source?: string): number =>
    Math.min(2, usesOf(state, pod).filter((one) => source === undefined || one.source === source).length) *
    (pod.metadata.deletionTimestamp === undefined ? 1 : 0.01);
  const podsOf = (all: typeof apps.all): Pod[] => all.flatMap(({ sample }) => sample.slice(0, 8));
  return subjectOf(sheet, {
    from: (key) =>
      /^(ConfigMap|Secret)\//.test(key)
        ? fittest(podsOf(apps.all), (pod) => suiting(pod, key))
        : (key.startsWith('Pod/') && state.object<Pod>(key)) || fittest(appOf(sheet, key)?.sample ?? [], suiting),
    all: () => podsOf(apps.all.filter(({ isSystem }) => !isSystem)),
    suits: suiting,
    lack: TEXT.lack,
  });
}

export function settingOf(sheet: Sheet): Setting | undefined {
  const pod = podOf(sheet);
  if (pod === undefined) return undefined;
  const { state, subject, focus } = sheet;
  const groups = new Map<string, Use[]>();
  for (const use of usesOf(state, pod)) {
    const id = `${use.container.name} ${use.source} ${use.key}`;
    groups.set(id, [...(groups.get(id) ?? []), use]);
  }
  const all = [...groups.values()];
  const wanted = subject ?? (focus.selection?.type === 'object' ? focus.selection.key : undefined);
  const interest = (uses: readonly Use[]): number =>
    uses.length +
    (uses.some((one) => one.source === wanted) ? 100 : 0) +
    (uses.some((one) => !one.isOptional && valueIn(state, one) === undefined) ? 10 : 0);
  const uses = all[Number(sheet.choice('setting'))] ?? (fittest(all, interest) as Use[]);
  const first = uses[0] as Use;
  const shown = uses.filter((one, i) => uses.findIndex(({ way }) => way === one.way) === i).slice(-MOST_COPIES);
  const contents = sheet.ask('containerContents', {
    ...containerName(pod, first.container),
    variables: shown.filter(({ way }) => way === 'variable').map(({ name }) => name),
    files: shown.filter(({ way }) => way !== 'variable').map(({ name }) => name),
  });
  const { source, key } = first;
  const value = valueIn(state, first);
  const isMissing = key === '' ? state.object(source) === undefined : value === undefined;
  const copies = shown.map((use): Copy => {
    if (!contents) return { ...use, value: undefined, is: isMissing && !use.isOptional ? 'blocked' : 'starting' };
    // Without the object, nothing says which keys the container has got from it.
    if (key === '' && isMissing && (use.way === 'variable' || !use.isOptional))
      return { ...use, value: undefined, is: 'kept' };
    const own = (use.way === 'variable' ? contents.variables : contents.files)[use.name];
    return { ...use, value: own, is: own !== value ? 'old' : own === undefined ? 'unset' : 'current' };
  });
  const isHidden = isSecret(source) && sheet.choice('shown') !== source;
  return { pod, source, key, value, copies, isHidden, place: all.indexOf(uses), count: all.length };
}

/** The pod has taken the place of one that was deleted lately, and no newer revision is about to take its own. */
export function isReplacement(sheet: Sheet, pod: Pod): boolean {
  const app = sheet.apps.ofPod(pod);
  const newest = app?.pods.toSorted(byAge).at(-1);
  if (newest?.metadata.generateName !== pod.metadata.generateName) return false;
  const lives = app ? livesOf(sheet, app) : [];
  const born = lives.find(({ uid }) => uid === pod.metadata.uid)?.createdAt;
  return born !== undefined && lives.some(({ deletedAt = Infinity }) => deletedAt <= born);
}

/** One line that stands for a value: of several, the first in which any of the others differs from the cluster's. */
export function lineOf({ value: wanted, copies, isHidden }: Setting, value: string): string {
  if (isHidden) return '••••••';
  const lines = (wanted ?? '').split('\n');
  const own = value.split('\n');
  const others = copies.flatMap((one) => (one.value === undefined ? [] : [one.value.split('\n')]));
  const differing = lines.findIndex((line, i) => others.some((other) => other[i] !== line));
  const line = translatedOutput(own[Math.max(0, differing)] ?? '')
    .trim()
    .split(/\s+/);
  const isPart = line.length > 4 || value.trim().includes('\n');
  return `${line.slice(0, 4).join(' ')}${isPart ? ' …' : ''}` || '""';
}
