import type { Container } from '../../../model/api/generated/types.ts';
import { encodeBase64 } from '../../api/base64.ts';
import { answerReview, type Reviewer, serveWithTls, TLS_FLAGS } from './reviews.ts';
import type { Subcommand } from './subcommand.ts';

/** The fields that the handlers read, of whatever kind they are sent. */
interface Reviewed {
  readonly metadata?: { readonly name?: string; readonly labels?: Readonly<Record<string, string>> };
  readonly data?: Readonly<Record<string, unknown>>;
  readonly spec?: { readonly containers?: readonly Container[]; readonly initContainers?: readonly Container[] };
  readonly stdin?: boolean;
  readonly container?: string;
}

interface Request {
  readonly name?: string;
  readonly operation?: string;
  readonly resource?: { readonly resource?: string };
  readonly object?: Reviewed | null;
  readonly oldObject?: Reviewed | null;
}

type Handler = Reviewer<Request>;

/** The label or key by which an object asks to be rejected. */
const MARK = 'webhook-e2e-test';
const DISALLOW = 'webhook-disallow';
/** Longer than any client waits. */
const FOREVER_MS = 3_600_000;

const ALLOWED = { response: { allowed: true } };
const denied = (status: object) => ({ response: { allowed: false, status: { metadata: {}, ...status } } });
const adding = (path: string, value: unknown) => ({
  response: {
    allowed: true,
    patch: encodeBase64(JSON.stringify([{ op: 'add', path, value }])),
    patchType: 'JSONPatch',
  },
});

/** A handler for one resource. For another it gives no response, or with `explains` a refusal. */
const only =
  (resource: string, handler: Handler, explains = false): Handler =>
  (request, served) => {
    if (request.resource?.resource === resource) return handler(request, served);
    return explains ? denied({ message: `expect resource to be ${resource}` }) : undefined;
  };

const checkData =
  (what: string, unwanted: string): Handler =>
  ({ operation, object, oldObject }) => {
    if (operation !== 'DELETE')
      return object?.data?.[MARK] === DISALLOW
        ? denied({ reason: `the ${what} contains unwanted ${unwanted}` })
        : ALLOWED;
    const reason = `the ${what} cannot be deleted because it contains unwanted key and value`;
    return oldObject?.data?.[MARK] === 'webhook-nondeletable' ? denied({ reason }) : ALLOWED;
  };

const nextStage: Handler = ({ object }) => {
  if (object?.data?.['mutation-stage-1'] === 'yes') return adding('/data/mutation-stage-2', 'yes');
  return object?.data?.['mutation-start'] === 'yes' ? adding('/data/mutation-stage-1', 'yes') : ALLOWED;
};

const addLabel: Handler = ({ object }) => {
  const labels = object?.metadata?.labels;
  if (!labels) return adding('/metadata/labels', { 'added-label': 'yes' });
  return labels['added-label'] === 'yes' ? ALLOWED : adding('/metadata/labels/added-label', 'yes');
};

const checkPod: Handler = ({ object }) => {
  const mark = object?.metadata?.labels?.[MARK];
  if (mark === 'wait-forever') return { ...denied({}), delayMs: FOREVER_MS };
  const unwanted = [
    ...(mark === DISALLOW ? ['label'] : []),
    ...(object?.spec?.containers ?? []).filter(({ name }) => name.includes(DISALLOW)).map(() => 'container name'),
  ];
  const message = unwanted.map((what) => `the pod contains unwanted ${what};`).join(' ');
  return message ? denied({ message }) : ALLOWED;
};

const has = (containers: readonly Container[] = [], name: string): boolean =>
  containers.some((one) => one.name === name);

const addInitContainer: Handler = ({ object }) => {
  const name = 'webhook-added-init-container';
  if (object?.metadata?.name !== 'webhook-to-be-mutated' || has(object.spec?.initContainers, name)) return ALLOWED;
  return adding('/spec/initContainers', [{ image: 'webhook-added-image', name, resources: {} }]);
};

const addSidecar: Handler = ({ object }, { flags }) => {
  const name = 'webhook-added-sidecar';
  const image = flags.text('sidecar-image');
  if (!image)
    return denied({ status: 'Failure', message: 'No image specified by the sidecar-image parameter', code: 500 });
  return has(object?.spec?.containers, name) ? ALLOWED : adding('/spec/containers/-', { image, name, resources: {} });
};

const checkAttaching: Handler = ({ name, object }) =>
  name === 'to-be-attached-pod' && object?.stdin && object.container === 'container1'
    ? denied({ message: `attaching to pod '${name}' is not allowed` })
    : ALLOWED;

const checkDefinition: Handler = ({ object }) =>
  object?.metadata?.labels?.[MARK] === DISALLOW ? denied({ message: 'the crd contains unwanted label' }) : ALLOWED;

/** The names of objects, labels and keys that these look for are those that the real program has built in. */
const HANDLERS: Readonly<Record<string, Handler>> = {
  '/always-allow-delay-5s': () => ({ ...ALLOWED, delayMs: 5000 }),
  '/always-deny': () => denied({ message: 'this webhook denies all requests' }),
  '/add-label': addLabel,
  '/pods': only('pods', checkPod, true),
  '/pods/attach': checkAttaching,
  '/mutating-pods': only('pods', addInitContainer),
  '/mutating-pods-sidecar': only('pods', addSidecar),
  '/configmaps': only('configmaps', checkData('configmap', 'key and value')),
  '/mutating-configmaps': only('configmaps', nextStage),
  '/custom-resource': checkData('custom resource', 'data'),
  '/mutating-custom-resource': nextStage,
  '/crd': only('customresourcedefinitions', checkDefinition, true),
};

export const webhook: Subcommand = {
  summary: 'Serves admission webhooks',
  flags: `${TLS_FLAGS} sidecar-image:s`,
  run: serveWithTls,
  answer: (served) => answerReview(served, 'AdmissionReview', HANDLERS),
};
