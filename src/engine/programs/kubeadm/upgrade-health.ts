/** The health checks before an upgrade. Source: cmd/kubeadm/app/phases/upgrade/health.go */
import { isReady } from '../../../model/api/conditions.ts';
import type { Job, Node, Status } from '../../../model/api/generated/types.ts';
import { hasFeature } from '../../../model/versions/features.ts';
import { isSuccess } from '../../api/client/messages.ts';
import { EPOCH_SECONDS } from '../../api/time.ts';
import { manifestPath } from '../../os/node/given-files.ts';
import { pauseImage } from '../../os/node/manifests.ts';
import { OWN_PREFIX } from '../../os/shell/assumptions.ts';
import { COMPONENTS, CONTROL_PLANE_ROLE, reportChecks } from './node.ts';
import type { Instance } from './orders.ts';
import type { Session, Work } from './session.ts';

const JOBS = '/apis/batch/v1/namespaces/kube-system/jobs';
const JOB_NAME = 'upgrade-health-check';
const TIMEOUT_SECONDS = 60;
const LIFETIME_SECONDS = TIMEOUT_SECONDS + 5;

/** Returns the kubelets, or throws if a check fails that is not ignored. */
export function* checkHealth(session: Session): Work<Instance[]> {
  session.say('[upgrade] Running cluster health checks');
  const { items } = yield* session.call<{ items: Node[] }>({ method: 'GET', path: '/api/v1/nodes' });
  const problems = new Map<string, string>();
  const skipped = whyJobIsSkipped(session, items);
  if (skipped) session.io.err(skipped);
  const failure = skipped ? undefined : yield* runJob(session);
  if (failure) problems.set('CreateJob', failure);
  const unready = items.filter((node) => isControlPlane(node) && !isReady(node)).map(({ metadata }) => metadata.name);
  if (unready.length > 0)
    problems.set('ControlPlaneNodesReady', `there are NotReady control-planes in the cluster: [${unready.join(' ')}]`);
  const missing = COMPONENTS.map(manifestPath).filter((path) => session.read(path) === undefined);
  if (missing.length > 0 && !session.isDryRun)
    problems.set('StaticPodManifest', `manifest files not found: [${missing.join(' ')}]`);
  reportChecks(session, problems);
  return items.map(({ metadata, status }) => ({
    component: 'kubelet',
    node: metadata.name,
    version: status?.nodeInfo?.kubeletVersion ?? '',
  }));
}

function whyJobIsSkipped({ version }: Session, nodes: readonly Node[]): string | undefined {
  if (nodes.every(({ spec }) => spec.unschedulable))
    return 'The preflight check "CreateJob" was skipped because there are no schedulable Nodes in the cluster.';
  // Waiting for the Job would move the confirmation prompt past the answer in a saved run.
  if (!hasFeature(version, 'KubeadmHealthCheckJob'))
    return `${OWN_PREFIX}the check CreateJob is not modelled for this version of kubeadm`;
  return undefined;
}

/** Returns why the cluster could not run a Job, or undefined if it did. */
function* runJob(session: Session): Work<string | undefined> {
  if (session.wouldOnly(`run the Job "${JOB_NAME}"`)) return undefined;
  const name = `${JOB_NAME}-${EPOCH_SECONDS * 1000 + Math.floor(session.io.world.wallNow)}`;
  const subject = `Job "${name}" in the namespace "kube-system"`;
  let refusal = '';
  const isCreated = yield* session.until(TIMEOUT_SECONDS, function* () {
    const answer = yield* session.attempt({ method: 'POST', path: JOBS, body: newJob(name, session.version) });
    refusal = (answer.body as Status | undefined)?.message ?? 'connection refused';
    return isSuccess(answer);
  });
  if (!isCreated) return `could not create ${subject}: ${refusal}`;
  const isComplete = yield* session.until(TIMEOUT_SECONDS, function* () {
    const { status, body } = yield* session.attempt({ method: 'GET', path: `${JOBS}/${name}` });
    return status === 200 && (body as Job).status?.conditions?.some(({ type }) => type === 'Complete') === true;
  });
  return isComplete ? undefined : `${subject} did not complete in 1m0s: no condition of type Complete`;
}

const newJob = (name: string, version: string): object => ({
  apiVersion: 'batch/v1',
  kind: 'Job',
  metadata: { name },
  spec: {
    activeDeadlineSeconds: LIFETIME_SECONDS,
    backoffLimit: 0,
    ttlSecondsAfterFinished: LIFETIME_SECONDS,
    template: {
      spec: {
        containers: [{ name: JOB_NAME, image: pauseImage(version), args: ['-v'] }],
        restartPolicy: 'Never',
        securityContext: { runAsUser: 999, runAsGroup: 999, runAsNonRoot: true },
        tolerations: [{ key: CONTROL_PLANE_ROLE, effect: 'NoSchedule' }],
      },
    },
  },
});

const isControlPlane = ({ metadata }: Node): boolean => metadata.labels?.[CONTROL_PLANE_ROLE] !== undefined;
