/** A namespace is a scope for names and for quotas. It is no wall for traffic. */
import { isSystemKey, splitKey } from '../../../../model/objects/keys.ts';
import type { Picture, Sheet } from '../../../kit/sheet/sheet.ts';
import { ownObjects } from '../../../kit/sheet/subjects.ts';
import { trafficOf } from '../../../kit/sheet/traffic.ts';
import { EXAMPLES } from './examples.ts';
import { drawNames } from './names.ts';
import { drawQuota } from './quota.ts';
import { TEXT } from './text.ts';

export const picture: Picture = { draw, speed: 1, examples: EXAMPLES };

function namespaceOf(key: string | undefined): string | undefined {
  const { kind, namespace, name } = splitKey(key ?? '//');
  return (kind === 'Namespace' ? name : namespace) || undefined;
}

function draw(sheet: Sheet): void {
  const { subject, focus, apps } = sheet;
  const named = namespaceOf(subject);
  const traffic = trafficOf(
    sheet,
    ({ sender, names }) =>
      names !== undefined &&
      sender.startsWith('Pod/') &&
      (subject?.startsWith('Pod/') ? namespaceOf(sender) === named : !isSystemKey(sender)),
  );
  const spacesOf = (kind: string): string[] => ownObjects(sheet, kind).map(({ metadata }) => metadata.namespace ?? '');
  const limited = spacesOf('ResourceQuota');
  const used = [
    ...apps.all.flatMap(({ isSystem, object }) => (isSystem ? [] : (object.metadata.namespace ?? ''))),
    ...spacesOf('Service'),
  ];
  const chosen = focus.selection?.type === 'object' ? focus.selection.key : undefined;
  const isAboutQuota = (subject ?? chosen)?.startsWith('ResourceQuota/');
  const caller = isAboutQuota ? undefined : namespaceOf(traffic.requests.at(-1)?.sender);
  const home = caller ?? named ?? (isAboutQuota ? namespaceOf(chosen) : limited[0]) ?? namespaceOf(chosen) ?? used[0];
  if (home === undefined) sheet.lacks(TEXT.lack);
  else if (caller === undefined && limited.includes(home))
    drawQuota(
      sheet,
      home,
      used.find((one) => one !== home),
    );
  else drawNames(sheet, home, named ? [named, ...used] : used, caller ? traffic : { requests: [] });
}
