import { describe, expect, it } from 'vitest';
import { bytesInUse } from '../../components/etcd/size.ts';
import { restore } from '../../index.ts';
import { typist } from '../../testing/typist.ts';

const PKI = '/etc/kubernetes/pki/etcd';
const LOG_IN = `export ETCDCTL_CACERT=${PKI}/ca.crt ETCDCTL_CERT=${PKI}/server.crt ETCDCTL_KEY=${PKI}/server.key`;
const NO_SPACE = 'etcdserver: mvcc: database space exceeded';
const FILL = 'for i in 1 2 3 4 5 6; do head -c 1000000 /dev/zero | etcdctl put filler || break; done';

const setQuota = (bytes: string): string =>
  `sed -i '/quota-backend/d; s#- etcd$#&\\n    - --quota-backend-bytes=${bytes}#' /etc/kubernetes/manifests/etcd.yaml`;

interface Status {
  readonly header: { readonly revision: number };
  readonly dbSize: number;
  readonly dbSizeInUse: number;
}

const statusesIn = (text: string): Status[] => JSON.parse(text).map(({ Status }: { Status: Status }) => Status);

describe('one member', () => {
  const { cluster, run } = typist({ workers: 0 });
  const status = (): Status => statusesIn(run('etcdctl endpoint status -w json'))[0] as Status;
  run('ssh kind-control-plane');
  run(LOG_IN);

  it('grows with each version of an object, also in a snapshot that has no sizes', () => {
    const before = status().dbSize;
    run('head -c 200000 /dev/zero > big; kubectl create configmap big --from-file big; kubectl label cm big a=b');
    expect(status().dbSize - before).toBeGreaterThan(400_000);
    expect(status().dbSize - before).toBeLessThan(450_000);
    const old = JSON.stringify(cluster.snapshot()).replace(/"(alarms|dataBytes|peakBytes)"/g, '"no $1"');
    const store = restore({ ...JSON.parse(old), engine: 'another' }).store();
    expect(store).toMatchObject({ alarms: [], dataBytes: 0 });
    expect(store && bytesInUse(store)).toBe(status().dbSizeInUse);
  });

  it("saves a snapshot as a container's command", () => {
    const mounts = { certs: PKI, backup: '/opt' };
    const container = {
      name: 'backup',
      image: 'registry.k8s.io/etcd:3.6.6-0',
      command:
        'etcdctl --cacert /certs/ca.crt --cert /certs/peer.crt --key /certs/peer.key snapshot save /backup/a.db'.split(
          ' ',
        ),
      volumeMounts: Object.keys(mounts).map((name) => ({ name, mountPath: `/${name}` })),
    };
    const volumes = Object.entries(mounts).map(([name, path]) => ({ name, hostPath: { path } }));
    const spec = { restartPolicy: 'Never', hostNetwork: true, containers: [container], volumes };
    cluster.apply(JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'backup' }, spec }));
    expect(run('sleep 5; etcdutl snapshot status /opt/a.db -w json')).toContain('"totalKey"');
  });

  it('allows only reads and deletions over its quota, and stays ready', () => {
    expect(run(`${setQuota('4000000')}; sleep 30; ${FILL}`)).toMatch(new RegExp(`^OK\n.*${NO_SPACE}$`, 's'));
    expect(run('etcdctl alarm list')).toMatch(/^memberID:\d+ alarm:NOSPACE$/);
    expect(run('kubectl create configmap late')).toContain(NO_SPACE);
    expect(run('kubectl delete configmap big')).toContain('deleted');
    expect(run('kubectl get --raw /readyz')).toBe('ok');
    expect(run('etcdctl endpoint health')).toContain('Active Alarm(s): NOSPACE');
    expect(run('curl -s 127.0.0.1:2381/health')).toContain('ALARM NOSPACE');
    expect(run('sleep 20; crictl ps -a -s exited --name controller-manager -q')).not.toBe('');
  });

  it('keeps the alarm over a restart, and needs a compaction, a defragmentation and a disarming', () => {
    expect(run(`${setQuota('8000000')}; sleep 30; kubectl create configmap late`)).toContain(NO_SPACE);
    const full = status();
    expect(run(`etcdctl compact ${full.header.revision}`)).toBe(`compacted revision ${full.header.revision}`);
    expect(run('etcdctl get filler --rev 5')).toContain('has been compacted');
    expect(status().dbSize).toBe(full.dbSize);
    expect(status().dbSizeInUse).toBeLessThan(full.dbSize / 2);
    run('etcdctl defrag');
    expect(status().dbSize).toBeLessThan(full.dbSize / 2);
    expect(run('kubectl create configmap late')).toContain(NO_SPACE);
    expect(run('etcdctl alarm disarm; kubectl create configmap late')).toMatch(/NOSPACE \n.*created$/);
  });

  it('does not start with a quota that is no number', () => {
    run(`${setQuota('8GB')}; sleep 10`);
    expect(run('crictl logs $(crictl ps -l --name etcd -q)')).toContain('invalid value "8GB"');
  });
});

it('one full member of three stops all writes, and each member has its own file', () => {
  const { run } = typist({ controlPlanes: 3, workers: 0 });
  const statuses = (): Status[] => statusesIn(run('etcdctl endpoint status --cluster -w json'));
  run(`ssh kind-control-plane2 "${setQuota('3000000').replace('$#', '\\$#')}"; sleep 20`);
  run('ssh kind-control-plane');
  expect(run(`${LOG_IN}; ${FILL}`)).toContain(NO_SPACE);
  expect(run('etcdctl alarm list | wc -l')).toBe('1');
  run(`etcdctl del filler; etcdctl compact ${(statuses()[0] as Status).header.revision + 1}; etcdctl defrag`);
  expect(statuses().map(({ dbSize }) => dbSize < 3_000_000)).toEqual([true, false, false]);
  expect(run('etcdctl alarm disarm > /dev/null; etcdctl put a b; sleep 1; etcdctl put a b')).toContain(NO_SPACE);
  expect(run('etcdctl defrag --cluster | wc -l; etcdctl alarm disarm > /dev/null; etcdctl put a b')).toBe('3\nOK');
});
