/** Source: cmd/kubeadm/app/cmd/{join,reset}.go, cmd/phases/{join,reset} and discovery/token */
import type { CertificateSigningRequest, Node, Secret } from '../../../model/api/generated/types.ts';
import { encodeBase64 } from '../../api/base64.ts';
import { type Certificate, certificatePem, certificatesIn, publicKeyHash } from '../../os/node/certificates.ts';
import { StartError } from '../../os/node/flags.ts';
import { MANIFESTS, manifestPath } from '../../os/node/given-files.ts';
import { addressIn } from '../../os/node/kubeconfig.ts';
import { PKI } from '../../os/node/manifests.ts';
import { KUBECONFIGS, KUBERNETES_DIRECTORY, nodeSubject } from '../../os/node/pki.ts';
import { pause } from '../../os/shell/tools/basics.ts';
import { confirm } from '../node-tools/confirm.ts';
import { writeCertificates, writeKubeconfigs } from './certs.ts';
import { checkAddress } from './init.ts';
import {
  COMPONENTS,
  markControlPlane,
  PATIENCE_SECONDS,
  preflight,
  startKubelet,
  waitForComponents,
  writeKubeletCredentials,
  writeManifests,
} from './node.ts';
import { ADMIN_CONF, KUBELET_CONF, type Session, type Work } from './session.ts';
import { type Settings, storedSettings } from './settings.ts';
import { checkToken, downloadCertificates, fieldsOf, isExpired, SECRETS, SHARED_FILES, TOKEN_GROUP } from './tokens.ts';

const REQUESTS = '/apis/certificates.k8s.io/v1/certificatesigningrequests';
/** The model's kubeadm also does what the cluster does for it: checking the token, and approving the request. */
const AS_CLUSTER = { user: 'system:serviceaccount:kube-system:certificate-controller\nsystem:masters' };

export function* join(session: Session, [endpoint]: readonly string[]): Work {
  const { flags } = session;
  const token = flags.text('token') ?? flags.text('discovery-token');
  const hashes = flags.list('discovery-token-ca-cert-hash');
  const isControlPlane = flags.isOn('control-plane');
  if (endpoint === undefined || token === undefined)
    throw new StartError('discovery: Invalid value: "": bootstrapToken or file must be set');
  if (hashes.length === 0 && !flags.isOn('discovery-token-unsafe-skip-ca-verification'))
    throw new StartError(
      'discovery.bootstrapToken.caCertHashes: Invalid value: "": using token-based discovery without caCertHashes can be unsafe. Set unsafeSkipCAVerification as true in your kubeadm config file or pass --discovery-token-unsafe-skip-ca-verification flag to continue',
    );
  checkToken(token);
  checkAddress(session);
  yield* session.phase(
    'preflight',
    preflight(session, isControlPlane ? [KUBELET_CONF] : [KUBELET_CONF, `${PKI}/ca.crt`], isControlPlane),
  );
  const ca = yield* session.phase('preflight', discover(session, endpoint, token, hashes));
  const settings = yield* storedSettings(session, 'preflight');
  if (isControlPlane) yield* session.phase('control-plane-prepare', prepareControlPlane(session, settings));
  yield* session.phase('kubelet-start', askForCertificate(session, token));
  writeKubeletCredentials(session, settings.controlPlaneEndpoint ?? endpoint, ca);
  yield* session.ask({ role: isControlPlane ? 'control-plane' : 'worker' });
  yield* session.phase('kubelet-start', startKubelet(session, settings));
  if (isControlPlane) {
    session.connectWith(ADMIN_CONF);
    yield* session.phase('etcd-join', joinEtcd(session, settings));
    writeManifests(session, settings, COMPONENTS);
    yield* waitForComponents(session, COMPONENTS, settings.kubernetesVersion);
    yield* markControlPlane(session);
  }
  session.say(`
This node has joined the cluster${isControlPlane ? ' and a new control plane instance was created' : ''}:
* Certificate signing request was sent to apiserver and a response was received.
* The Kubelet was informed of the new secure connection details.

Run 'kubectl get nodes' on the control-plane to see this node join the cluster.`);
}

/** Gives the cluster's authority. A real kubeadm tries for five minutes before it gives up. */
function* discover(session: Session, endpoint: string, token: string, hashes: readonly string[]): Work<Certificate> {
  const fail = (why: string): StartError => new StartError(`couldn't validate the identity of the API Server: ${why}`);
  yield* session.announce('discovery');
  const { host, port } = addressIn(endpoint);
  const [ca] = certificatesIn((yield* session.ask({ server: host })).authority);
  if (ca === undefined || port !== 6443)
    throw fail(`failed to request the cluster-info ConfigMap: dial tcp ${host}:${port}: connect: connection refused`);
  session.identity = AS_CLUSTER;
  const [id, proof] = token.split('.');
  const { status, body } = yield* session.attempt({ method: 'GET', path: `${SECRETS}/bootstrap-token-${id}` });
  const fields = status === 200 ? fieldsOf(body as Secret) : undefined;
  if (!fields || isExpired(session, fields))
    throw fail(`could not find a JWS signature in the cluster-info ConfigMap for token ID "${id}"`);
  if (fields['token-secret'] !== proof)
    throw fail("failed to verify JWS signature of received cluster info object, can't trust this API Server");
  const hash = `sha256:${publicKeyHash(ca)}`;
  if (hashes.length > 0 && !hashes.includes(hash))
    throw fail(`cluster CA found in cluster-info ConfigMap is invalid: none of the public keys "${hash}" are pinned`);
  return ca;
}

function* askForCertificate(session: Session, token: string): Work {
  const { name } = session.node;
  const known = yield* session.attempt({ method: 'GET', path: `/api/v1/nodes/${name}` });
  if (
    known.status === 200 &&
    (known.body as Node).status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True')
  )
    throw new StartError(
      `a Node with name "${name}" and status "Ready" already exists in the cluster. You must delete the existing Node or change the name of this new joining Node`,
    );
  yield* session.announce('bootstrap');
  const request = encodeBase64(certificatePem({ subject: nodeSubject(name) }, 'CERTIFICATE REQUEST'));
  const spec = {
    request,
    signerName: 'kubernetes.io/kube-apiserver-client-kubelet',
    usages: ['digital signature', 'client auth'],
  };
  const body = {
    apiVersion: 'certificates.k8s.io/v1',
    kind: 'CertificateSigningRequest',
    metadata: { generateName: 'csr-' },
    spec,
  };
  const user = `system:bootstrap:${token.slice(0, 6)}\nsystem:bootstrappers\n${TOKEN_GROUP}`;
  const created = yield* session.call<CertificateSigningRequest>({ method: 'POST', path: REQUESTS, body }, { user });
  const path = `${REQUESTS}/${created.metadata.name}`;
  const approved = {
    type: 'Approved',
    status: 'True',
    reason: 'AutoApproved',
    message: 'Auto approving kubelet client certificate after SubjectAccessReview.',
  };
  yield* session.call({
    method: 'PUT',
    path: `${path}/approval`,
    body: { ...created, status: { conditions: [approved] } },
  });
  const isSigned = yield* session.until(PATIENCE_SECONDS, function* () {
    return Boolean((yield* session.call<CertificateSigningRequest>({ method: 'GET', path })).status?.certificate);
  });
  if (!isSigned) throw new StartError('timed out waiting for the TLS bootstrap: is kube-controller-manager running?');
}

function* prepareControlPlane(session: Session, settings: Settings): Work {
  const key = session.flags.text('certificate-key');
  const unfit = (why: string): StartError =>
    new StartError(`One or more conditions for hosting a new control plane instance is not satisfied.\n\n${why}`);
  if (!settings.controlPlaneEndpoint)
    throw unfit(
      "unable to add a new control plane instance to a cluster that doesn't have a stable controlPlaneEndpoint address",
    );
  if (key !== undefined) yield* downloadCertificates(session, key);
  const missing = SHARED_FILES.find((file) => session.read(`${PKI}/${file}`) === undefined);
  if (missing) throw unfit(`failure loading certificate: open ${PKI}/${missing}: no such file or directory`);
  yield* writeCertificates(session, settings);
  yield* writeKubeconfigs(session, settings);
}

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

function* joinEtcd(session: Session, settings: Settings): Work {
  const { name, ip } = session.node;
  yield* session.announce('member');
  const peers = yield* membersOf(session);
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

export function* reset(session: Session): Work {
  const { io, flags, node } = session;
  const question =
    "[reset] WARNING: Changes made to this host by 'kubeadm init' or 'kubeadm join' will be reverted.\n[reset] Are you sure you want to proceed? [y/N]: ";
  if (!flags.isOn('force') && !(yield* confirm(io, question))) throw new StartError('aborted reset operation');
  yield* session.announce('reset');
  const hasEtcd = session.read(manifestPath('etcd')) !== undefined;
  const own = hasEtcd && node.controlPlanes.length > 0 && (yield* membersOf(session)).find(({ ip }) => ip === node.ip);
  if (own) yield* etcdctl(session, `member remove ${own.id}`);
  session.say('[reset] Stopping the kubelet service');
  yield* session.shell('systemctl stop kubelet; sleep 1; crictl rm -f $(crictl ps -aq)');
  yield* pause(io, 2_000);
  yield* session.ask({ forgetsEtcd: true });
  const directories = [MANIFESTS, '/var/lib/kubelet', PKI, ...(hasEtcd ? ['/var/lib/etcd'] : [])];
  const files = [KUBELET_CONF, ...KUBECONFIGS.map(({ name }) => `${KUBERNETES_DIRECTORY}/${name}`)];
  for (const directory of directories)
    for (const name of io.world.list(directory) ?? []) io.world.remove(`${directory}/${name}`);
  for (const path of files) io.world.remove(path);
  session.say(`[reset] Deleting contents of directories: [${directories.join(' ')}]
[reset] Deleting files: [${files.join(' ')}]

The reset process does not perform cleanup of CNI plugin configuration,
network filtering rules and kubeconfig files.`);
}
