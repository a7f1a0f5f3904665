/** Source: cmd/kubeadm/app/phases/etcd/local.go */
import { StartError } from '../../os/node/flags.ts';
import { PKI } from '../../os/node/manifests.ts';
import { writeManifests } from './node.ts';
import type { Session, Work } from './session.ts';
import type { Settings } from './settings.ts';

const etcdctl = (session: Session, command: string): Work<{ out: string; code: number }> =>
  session.shell(
    `cd ${PKI}/etcd; etcdctl --cacert ca.crt --cert healthcheck-client.crt --key healthcheck-client.key --endpoints ${session.node.controlPlanes.map((name) => `https://${name}:2379`).join()} ${command} 2>&1`,
  );

function* membersOf(session: Session): Work<{ id: string; name: string; ip: string }[]> {
  const { out } = yield* etcdctl(session, 'member list');
  return [...out.matchAll(/^(\w+), \w+, ([^,]*), https:\/\/([\d.]+)/gm)].map(([, id = '', name = '', ip = '']) => ({
    id,
    name,
    ip,
  }));
}

export function* joinEtcd(session: Session, settings: Settings): Work {
  const { name, ip } = session.node;
  yield* session.announce('member');
  const peers = yield* membersOf(session);
  if (session.wouldOnly(`add the etcd member https://${ip}:2380`))
    return writeManifests(session, settings, ['etcd'], peers);
  const added = yield* etcdctl(session, `member add ${name} --peer-urls=https://${ip}:2380 --learner`);
  if (added.code !== 0) throw new StartError(`error creating local etcd static pod manifest file: ${added.out.trim()}`);
  session.say('[etcd] Announced new etcd member joining to the existing etcd cluster');
  writeManifests(session, settings, ['etcd'], peers);
  session.say('[etcd] Waiting for the new etcd member to join the cluster. This can take up to 40s');
  const isVoter = yield* session.until(40, function* () {
    return (yield* etcdctl(session, `member promote ${/Member +(\w+)/.exec(added.out)?.[1]}`)).code === 0;
  });
  if (!isVoter) throw new StartError('etcdserver: can only promote a learner member which is in sync with leader');
}

export function* leaveEtcd(session: Session): Work {
  const own = (yield* membersOf(session)).find(({ ip }) => ip === session.node.ip);
  if (own && !session.wouldOnly('remove the etcd member on this node'))
    yield* etcdctl(session, `member remove ${own.id}`);
}
