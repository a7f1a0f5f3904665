import { describe, expect, it } from 'vitest';
import { typeLine, typist } from '../../testing/typist.ts';

const create = (object: object): string => `echo '${JSON.stringify(object)}' | kubectl create -f -`;
const claim = (name: string): string =>
  create({
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name },
    spec: { accessModes: ['ReadWriteMany'], resources: { requests: { storage: '1Gi' } } },
  });
const POLICY = create({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: 'deny' },
  spec: { podSelector: {} },
});
const phaseOf = (name: string): string => `sleep 3; kubectl get pvc ${name} -o jsonpath='{.status.phase}'`;
const PODS = 'kubectl get pods -A --no-headers -o custom-columns=:metadata.name';

describe('a cluster of minikube', () => {
  const { cluster, run } = typist();

  it("is not kind's, which minikube says once", () => {
    expect(run('minikube ip')).toContain('without minikube start is not modelled');
    expect(run('minikube ip')).toBe('172.18.0.2');
    expect(run('minikube addons disable default-storageclass')).toContain('is not modelled');
  });

  it('has its own namespaces, pods, class, labels and kubeconfig', () => {
    run('minikube start');
    expect(run('kubectl get ns -o name | cut -d/ -f2 | xargs')).toBe('default kube-node-lease kube-public kube-system');
    expect(run(PODS)).toMatch(
      /^coredns-\S+\netcd-minikube\nkube-apiserver-minikube\nkube-controller-manager-minikube\nkube-proxy-\w+\nkube-scheduler-minikube\nstorage-provisioner$/,
    );
    expect(run('kubectl get sc')).toMatch(/standard \(default\) +k8s.io\/minikube-hostpath +Delete +Immediate +false/);
    expect(run('kubectl get nodes -o name -l minikube.k8s.io/version=v1.38.1')).toBe('node/minikube');
    expect(run('kubectl config view')).toMatch(
      /certificate-authority: \/home\/user\/.minikube\/ca.crt.*2026.*server: https:\/\/192.168.49.2:8443.*client-key: \S+\/profiles\/minikube\/client.key/s,
    );
    expect(run('kubectl auth whoami')).toMatch(/minikube-user\nGroups +\[system:masters/);
  });

  it('accepts a user whose certificate is signed with ~/.minikube/ca.key', () => {
    run('openssl genrsa -out u.key 2048; openssl req -new -key u.key -out u.csr -subj /CN=ada');
    run('openssl x509 -req -in u.csr -CA ~/.minikube/ca.crt -CAkey ~/.minikube/ca.key -out u.crt');
    run('kubectl config set-credentials ada --client-certificate=u.crt --client-key=u.key');
    expect(run('kubectl --user ada get pods')).toContain('User "ada" cannot list');
  });

  it('binds a claim at once, and deletes its folder with it', () => {
    const folder = '/tmp/hostpath-provisioner/default';
    run(claim('data'));
    expect(run(phaseOf('data'))).toBe('Bound');
    expect(run(`minikube ssh -- ls ${folder}`)).toBe('data');
    run('kubectl delete pvc data; sleep 3');
    expect(run(`kubectl get pv -o name; minikube ssh -- ls ${folder}`)).toBe('');
  });

  it('loses its provisioner and its class with their addons', () => {
    run(`minikube addons disable storage-provisioner; ${claim('late')}`);
    expect(run(phaseOf('late'))).toBe('Pending');
    run('minikube addons enable storage-provisioner; sleep 5');
    expect(run(phaseOf('late'))).toBe('Bound');
    run('minikube addons disable default-storageclass');
    expect(run('kubectl get sc')).toBe('No resources found');
    expect(run('minikube addons list')).toMatch(/default-storageclass +│ minikube │ disabled/);
    const metadata = { name: 'own', annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } };
    run(create({ apiVersion: 'storage.k8s.io/v1', kind: 'StorageClass', metadata, provisioner: 'example.com/own' }));
    run('minikube addons enable default-storageclass');
    expect(run('kubectl get sc | grep default')).toMatch(/^standard .*$/);
  });

  it('does not open a Service without running pods', () => {
    run('kubectl create service nodeport web --tcp 80');
    const { output, status } = typeLine(cluster, 'minikube service web');
    expect(output).toContain('SVC_UNREACHABLE: service not available: no running pod for service web found');
    expect([status, output.includes('Opening')]).toEqual([115, false]);
    run('kubectl run web --image nginx -l app=web; sleep 20');
    expect(run('minikube service web')).toContain('Opening service default/web');
    expect(cluster.terminal('1').opened?.address).toMatch(/^http:\/\/[\d.]+:3\d{4}$/);
  });

  it('tunnels to the whole range of its Services', () => {
    run('kubectl expose pod web --name far --port 80 --type LoadBalancer --cluster-ip 10.111.0.9');
    expect(run('minikube tunnel > /dev/null & sleep 5; curl -sI 10.111.0.9')).toContain('200 OK');
    run('pkill -f "minikube tunnel"');
  });

  it("has both of the dashboard's Deployments", () => {
    run('minikube addons enable dashboard');
    expect(run('kubectl get deploy -n kubernetes-dashboard -o name | cut -d/ -f2 | xargs')).toBe(
      'dashboard-metrics-scraper kubernetes-dashboard',
    );
  });

  it('says that a real one would ignore a NetworkPolicy', () => {
    expect(run(POLICY)).toContain('which ignores NetworkPolicies, is not modelled');
  });

  it('takes only its own entries out of the kubeconfig while it is stopped', () => {
    run('minikube stop');
    expect(run('kubectl get pods')).toContain('localhost:8080 was refused');
    run('minikube start');
    expect(run('kubectl config get-users | xargs')).toBe('NAME ada minikube');
    run('minikube delete --purge');
    expect(run('ls ~/.minikube')).toContain('No such file');
  });

  it('follows --cni and --namespace, and warns of what it cannot do', () => {
    expect(run('minikube start --cni calico --namespace shop --ha')).toContain(
      '--ha of minikube start is not modelled',
    );
    expect(run(PODS)).toMatch(/^calico-node-\w+\ncoredns/);
    expect(run('kubectl get pods')).toBe('No resources found in shop namespace.');
    expect(run(`${POLICY} -n default`)).not.toContain('orrery');
  });
});
