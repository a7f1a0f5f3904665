import { describe, expect, it } from 'vitest';
import { createCluster } from '../../engine/index.ts';
import { goYaml } from '../../model/api/go-yaml.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { type CleanedDump, cleanDump } from '../../model/dump/clean.ts';
import { keyIn } from '../../model/objects/keys.ts';

function dumped(kind: string, name: string, { metadata, ...rest }: Record<string, unknown> = {}): KubernetesObject {
  const namespace = ['Node', 'PersistentVolume'].includes(kind) ? undefined : 'shop';
  return { apiVersion: 'v1', kind, metadata: { name, namespace, uid: name, ...(metadata as object) }, ...rest };
}

const ownedBy = (kind: string, name: string) => ({ metadata: { ownerReferences: [{ kind, name, controller: true }] } });
/** Without the prompts before and after it. */
const outputOf = ({ text }: { text: string }): string => text.split('\n').slice(1, -1).join('\n');

function clean(...objects: KubernetesObject[]): CleanedDump & { text: string } {
  const cleaned = cleanDump(objects, () => false);
  return { ...cleaned, text: cleaned.objects.map((one) => goYaml(one)).join('---\n') };
}

describe('an export', () => {
  it('of a running cluster applies to a new one without a refusal, and its app runs again', () => {
    const first = createCluster({ seed: 1, serviceSubnet: '172.20.0.0/16' });
    for (const command of [
      'create namespace shop',
      '-n shop create deployment web --image=nginx --replicas=2',
      '-n shop expose deployment web --port=80 --type=NodePort',
      '-n shop create job once --image=busybox -- true',
      '-n shop run alone --image=nginx',
    ])
      first.run(`kubectl ${command}`);
    first.advance(30_000);
    const { items } = JSON.parse(outputOf(first.run('kubectl get all -A -o json')));
    const { text } = clean(...items);
    const second = createCluster({ seed: 2 });
    expect(second.apply(text).map(({ verb }) => verb)).toEqual(Array(5).fill('created'));
    second.advance(30_000);
    expect(second.run('kubectl -n shop get pods').text.match(/Running|Completed/g)).toHaveLength(4);
  });

  it('keeps what nothing here would make again, without its owner reference', () => {
    const { text, leftOut } = clean(
      dumped('Deployment', 'web'),
      dumped('Pod', 'web-5d9-x', ownedBy('ReplicaSet', 'web-5d9')),
      dumped('Pod', 'orphan', ownedBy('ReplicaSet', 'other-1')),
      { ...dumped('Postgres', 'db'), apiVersion: 'example.com/v1' },
      dumped('StatefulSet', 'db', ownedBy('Postgres', 'db')),
    );
    expect(leftOut.map(keyIn)).toEqual(['Pod/shop/web-5d9-x']);
    expect(text).toMatch(/name: orphan.*kind: StatefulSet/s);
    expect(text).not.toContain('ownerReferences');
  });

  it('keeps a headless Service headless, and a node port that was chosen', () => {
    const written = JSON.stringify({ spec: { ports: [{ nodePort: 30080 }] } });
    const { text } = clean(
      dumped('Service', 'db', { spec: { clusterIP: 'None', clusterIPs: ['None'] } }),
      dumped('Service', 'web', {
        metadata: { annotations: { 'kubectl.kubernetes.io/last-applied-configuration': written } },
        spec: { clusterIP: '34.118.230.7', ports: [{ nodePort: 30080 }, { nodePort: 31999 }] },
      }),
    );
    expect(text.match(/(clusterIP|nodePort).*/g)).toEqual(['clusterIP: None', 'nodePort: 30080']);
  });

  it('frees a claim from its cloud disk, and adds what needs only a name', () => {
    const containers = [{ name: 'app', envFrom: [{ secretRef: { name: 'keys' } }] }];
    const { text, objects } = clean(
      dumped('PersistentVolume', 'pvc-1', { metadata: { annotations: { 'pv.kubernetes.io/provisioned-by': 'ebs' } } }),
      dumped('PersistentVolumeClaim', 'data', { spec: { volumeName: 'pvc-1', storageClassName: 'gp2' } }),
      dumped('Deployment', 'web', { spec: { template: { spec: { serviceAccountName: 'web', containers } } } }),
    );
    expect(text).not.toMatch(/pvc-1|gp2/);
    expect(objects.slice(0, 2).map(keyIn)).toEqual(['Namespace//shop', 'ServiceAccount/shop/web']);
  });

  it('leaves fields of the wrong type for the API server to refuse', () => {
    const odd = { spec: { template: 3, ports: 'x', volumes: [null] }, metadata: { ownerReferences: 7, labels: 'a' } };
    expect(
      clean(...['Service', 'Pod', 'Job', 'StatefulSet'].map((kind) => dumped(kind, 'a', odd))).text.match(
        /^ {2}name: a$/gm,
      ),
    ).toHaveLength(4);
  });
});
