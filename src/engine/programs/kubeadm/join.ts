/** Source: cmd/kubeadm/app/cmd/join.go, cmd/phases/join and discovery/token */
import { hasCondition } from '../../../model/api/conditions.ts';
import type { CertificateSigningRequest, Node, Secret } from '../../../model/api/generated/types.ts';
import { encodeBase64 } from '../../api/base64.ts';
import { type Certificate, certificatePem, certificatesIn, publicKeyHash } from '../../os/node/certificates.ts';
import { StartError, wrapped } from '../../os/node/flags.ts';
import { manifestPath } from '../../os/node/given-files.ts';
import { addressIn } from '../../os/node/kubeconfig.ts';
import { PKI } from '../../os/node/manifests.ts';
import { nodeSubject } from '../../os/node/pki.ts';
import { only } from '../node-tools/tool.ts';
import { ADDRESS_FLAGS, DISCOVERY_FLAGS } from './arguments.ts';
import { writeCertificates, writeKubeconfigs } from './certs.ts';
import { joinEtcd } from './etcd-members.ts';
import { startKubelet, storedKubeletFields } from './kubelet-config.ts';
import {
  COMPONENTS,
  checkAddress,
  markControlPlane,
  PATIENCE_SECONDS,
  preflight,
  waitForComponents,
  waitForKubelet,
  writeKubeletCredentials,
  writeManifests,
} from './node.ts';
import { KUBELET_CONF, type Session, type Work } from './session.ts';
import { type Settings, storedSettings } from './settings.ts';
import { checkToken, downloadCertificates, fieldsOf, isExpired, SECRETS, SHARED_FILES, TOKEN_GROUP } from './tokens.ts';
import { checkNotTooOld } from './versions.ts';
import type { Phase, Workflow } from './workflow.ts';

const REQUESTS = '/apis/certificates.k8s.io/v1/certificatesigningrequests';
/** The model's kubeadm also does what the cluster does for it: checking the token, and approving the request. */
const AS_CLUSTER = { user: 'system:serviceaccount:kube-system:certificate-controller\nsystem:masters' };

interface Join {
  readonly isControlPlane: boolean;
  readonly endpoint: string | undefined;
  readonly token: string | undefined;
  /** What discovery has found. */
  ca?: Certificate;
  settings?: Settings;
}

const COMMON = 'config dry-run?';
const MEMBER = `${COMMON} control-plane? node-name`;
const PREPARE = `${COMMON} control-plane? ${DISCOVERY_FLAGS}`;

/** A phase that a worker leaves out. */
const ofControlPlane = (
  name: string,
  flags: string | undefined,
  run: (session: Session, data: Join) => Work,
): Phase<Join> => ({
  name,
  flags,
  run: (session, data) => (data.isControlPlane ? run(session, data) : undefined),
});

const PHASES: readonly Phase<Join>[] = [
  {
    name: 'preflight',
    flags: `${PREPARE} ${ADDRESS_FLAGS} node-name certificate-key cri-socket ignore-preflight-errors`,
    run: check,
  },
  ofControlPlane('control-plane-prepare/download-certs', `${PREPARE} certificate-key`, function* (session, data) {
    const key = session.flags.text('certificate-key');
    yield* settingsOf(session, data);
    if (key !== undefined) yield* downloadCertificates(session, key);
  }),
  ofControlPlane(
    'control-plane-prepare/certs',
    `${PREPARE} apiserver-advertise-address node-name`,
    function* (session, data) {
      const missing = SHARED_FILES.find((file) => session.read(`${PKI}/${file}`) === undefined);
      if (missing) throw unfit(`failure loading certificate: open ${PKI}/${missing}: no such file or directory`);
      yield* writeCertificates(session, yield* settingsOf(session, data));
    },
  ),
  ofControlPlane('control-plane-prepare/kubeconfig', `${PREPARE} certificate-key`, function* (session, data) {
    yield* writeKubeconfigs(session, yield* settingsOf(session, data));
  }),
  ofControlPlane(
    'control-plane-prepare/control-plane',
    `${COMMON} ${ADDRESS_FLAGS} control-plane? patches`,
    function* (session, data) {
      // The model's components start only after their etcd member, if that is to come.
      if (!session.plan.phases.includes('etcd-join'))
        writeManifests(session, yield* settingsOf(session, data), COMPONENTS);
    },
  ),
  // Adding the member checks the others.
  { name: 'check-etcd', run: () => undefined },
  {
    name: 'kubelet-start',
    flags: `${COMMON} ${DISCOVERY_FLAGS} cri-socket node-name patches`,
    run: startJoiningKubelet,
  },
  ofControlPlane('etcd-join', `${MEMBER} apiserver-advertise-address patches`, function* (session, data) {
    const settings = yield* settingsOf(session, data);
    yield* joinEtcd(session, settings);
    if (session.plan.phases.includes('control-plane-prepare/control-plane'))
      writeManifests(session, settings, COMPONENTS);
  }),
  { name: 'kubelet-wait-bootstrap', flags: `${COMMON} cri-socket`, run: waitForKubelet },
  ofControlPlane('control-plane-join/mark-control-plane', MEMBER, markControlPlane),
  ofControlPlane('wait-control-plane', '', function* (session) {
    if (!session.wouldOnly('wait for the control plane')) yield* waitForComponents(session, COMPONENTS);
  }),
];

export const JOIN: Workflow<Join> = {
  flags: `${PREPARE} ${ADDRESS_FLAGS} node-name certificate-key cri-socket ignore-preflight-errors patches`,
  operands: 1,
  reads: ['JoinConfiguration'],
  phases: PHASES,
  groupFlags: { 'control-plane-join': `${MEMBER} apiserver-advertise-address patches` },
  prepare,
  finish: (session, { isControlPlane }) =>
    session.say(`
This node has joined the cluster${isControlPlane ? ' and a new control plane instance was created' : ''}:
* Certificate signing request was sent to apiserver and a response was received.
* The Kubelet was informed of the new secure connection details.

Run 'kubectl get nodes' on the control-plane to see this node join the cluster.`),
};

const NO_TOKEN = 'discovery: Invalid value: "": bootstrapToken or file must be set';

function prepare(session: Session): Join {
  const { flags, operands, plan } = session;
  const file: { controlPlane?: object; discovery?: { bootstrapToken?: { apiServerEndpoint?: string } } } =
    session.documents.JoinConfiguration ?? {};
  if (flags.text('config') !== undefined && session.documents.JoinConfiguration === undefined)
    throw new StartError('no JoinConfiguration found in the supplied config');
  if (flags.text('discovery-file')) throw only('discovery with a token');
  const endpoint = operands[0] ?? file.discovery?.bootstrapToken?.apiServerEndpoint;
  const token = flags.text('discovery-token') ?? flags.text('token');
  if ((flags.text('tls-bootstrap-token') ?? flags.text('token') ?? token) !== token)
    throw only('one token for both discovery and the TLS bootstrap');
  if (plan.isWhole && (endpoint === undefined || token === undefined)) throw new StartError(NO_TOKEN);
  const isUnsafe = flags.isOn('discovery-token-unsafe-skip-ca-verification');
  if (token !== undefined && flags.list('discovery-token-ca-cert-hash').length === 0 && !isUnsafe)
    throw new StartError(
      'discovery.bootstrapToken.caCertHashes: Invalid value: "": using token-based discovery without caCertHashes can be unsafe. Set unsafeSkipCAVerification as true in your kubeadm config file or pass --discovery-token-unsafe-skip-ca-verification flag to continue',
    );
  if (token !== undefined) checkToken(token);
  checkAddress(session);
  return { isControlPlane: flags.isOn('control-plane', file.controlPlane !== undefined), endpoint, token };
}

/** Finds the cluster when the first phase needs it. A phase without a token uses the node's admin.conf. */
function* settingsOf(session: Session, data: Join): Work<Settings> {
  const { endpoint, token } = data;
  if (data.settings) return data.settings;
  if (endpoint === undefined || token === undefined) session.connect();
  else data.ca = yield* discover(session, endpoint, token, session.flags.list('discovery-token-ca-cert-hash'));
  data.settings = yield* storedSettings(session, 'preflight');
  const { kubernetesVersion } = data.settings;
  wrapped('unable to fetch the kubeadm-config ConfigMap', () => checkNotTooOld(kubernetesVersion, session.version));
  return data.settings;
}

const unfit = (why: string): StartError =>
  new StartError(`One or more conditions for hosting a new control plane instance is not satisfied.\n\n${why}`);

function* check(session: Session, data: Join): Work {
  const { isControlPlane } = data;
  yield* preflight(session, isControlPlane ? [KUBELET_CONF] : [KUBELET_CONF, `${PKI}/ca.crt`], isControlPlane);
  const { controlPlaneEndpoint } = yield* settingsOf(session, data);
  if (isControlPlane && !controlPlaneEndpoint)
    throw unfit(
      "unable to add a new control plane instance to a cluster that doesn't have a stable controlPlaneEndpoint address",
    );
}

function* startJoiningKubelet(session: Session, data: Join): Work {
  const { endpoint, token, isControlPlane } = data;
  if (endpoint === undefined || token === undefined) throw new StartError(NO_TOKEN);
  const settings = yield* settingsOf(session, data);
  const fields = yield* storedKubeletFields(session);
  if (!session.wouldOnly("request the kubelet's certificate")) yield* askForCertificate(session, token);
  writeKubeletCredentials(session, settings.controlPlaneEndpoint ?? endpoint, data.ca as Certificate);
  // Run by itself, this phase has no --control-plane, but the manifests are there by then.
  const hasServer = isControlPlane || session.read(manifestPath('kube-apiserver')) !== undefined;
  if (!session.isDryRun) yield* session.ask({ role: hasServer ? 'control-plane' : 'worker' });
  yield* startKubelet(session, settings, fields, !hasServer);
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
  if (known.status === 200 && hasCondition(known.body as Node, 'Ready'))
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
