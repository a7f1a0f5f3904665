/** Notes in the cluster which parts of an app were not deployed. */

import type { KubernetesObject } from '../../model/api/object.ts';
import { LEFT_OUT } from '../../model/import/left-out.ts';
import { isUnbuilt, leavesGap, type Omission } from '../../model/import/protocol.ts';
import { distinct } from '../../model/lists.ts';
import { keyIn } from '../../model/objects/keys.ts';
import type { Act } from '../../model/protocol/act.ts';
import { annotating } from '../../model/protocol/annotating.ts';
import type { App } from './needs.ts';

/** Of an address, only the repository and the last folder are kept. The rest is long, and may hold a token. */
function nameOf(omission: Omission): string {
  const { path, detail = path } = omission;
  const given = isUnbuilt(omission) ? path : (/ \((.+)\)$/.exec(detail)?.[1] ?? detail);
  const address = given.replace(/[?#].*/, '').replace(/^.*@(?=[\w.-]+[:/])|^.*:\/\//, '');
  const [host = '', ...folders] = address.split(/[/:]+/).filter((one) => !/^\.*$/.test(one));
  const repository = /^(\w+\.)?(git|bitbucket)\w*\./.test(host) ? folders[1]?.replace(/\.git$/, '') : undefined;
  const last = (folders.at(-1) ?? host).replace(/\.git$/, '');
  return distinct([repository ?? last, last])
    .join('/')
    .replace(/[\s,]/g, '_');
}

/** The note of an earlier import is removed. */
export function notingGaps({ cluster }: App, workloads: readonly KubernetesObject[], all: readonly Omission[]): Act[] {
  const names = distinct(all.filter(leavesGap).map(nameOf)).join();
  const holder = workloads.find(({ kind }) => kind !== 'Job') ?? workloads[0];
  return workloads.flatMap((one) => {
    const { namespace = null, name } = one.metadata;
    if (names && one === holder) return annotating(keyIn(one), { [LEFT_OUT]: names });
    const isNoted = cluster.get(one.kind, namespace, name)?.metadata.annotations?.[LEFT_OUT];
    return isNoted ? annotating(keyIn(one), { [LEFT_OUT]: null }) : [];
  });
}
