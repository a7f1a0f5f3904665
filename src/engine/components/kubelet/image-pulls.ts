import type { Container } from '../../../model/api/generated/types.ts';
import { isImageNamed } from '../../../model/apps/named-images.ts';
import { hasFeature } from '../../../model/versions/features.ts';
import { extended } from '../../api/share.ts';
import { givenImage, imagesOnNodes } from '../../os/cri/image-description.ts';
import type {
  ImageStatusRequest,
  ImageStatusResponse,
  PullImage,
  PullImageResponse,
  PullProgress,
  RuntimeImage,
} from '../../os/cri/messages.ts';
import { backOffEnd, goDuration, nextBackOff } from './backoff.ts';
import { descriptionOf } from './image-hints.ts';
import { containerOrVolume, isVolume, volumePullEnded } from './image-volumes.ts';
import { callRuntime, grpcError, type Kubelet, podEvent, update } from './kubelet.ts';
import { reportMissingPullSecrets } from './pod-objects.ts';
import { imagesChanged } from './runtime-link.ts';
import { containerFailed, createContainer } from './start-container.ts';
import type { PodWorker } from './state.ts';

/**
 * Makes sure that the node has a container's image. Pulls are serialised: one at a time per node.
 * Source: pkg/kubelet/images/image_manager.go (EnsureImageExists), puller.go
 */
export function ensureImage(k: Kubelet, worker: PodWorker, container: Container): void {
  const { name, image = '' } = container;
  update(k, worker, { task: { at: 'image', container: name, containerId: '', image: null } });
  const { config } = k.state;
  // A name without a tag stands for all tags, which a node cannot list before they are asked for.
  const isOnNode = container.imagePullPolicy === 'Never' || isImageNamed(imagesOnNodes(config), image);
  const description = isOnNode && givenImage(config, image);
  callRuntime<ImageStatusRequest>(
    k,
    { type: 'imageStatus', image: withTag(image), ...(description && { description }) },
    { uid: worker.uid, container: name },
  );
}

/** An image without tag and digest means `:latest`. */
function withTag(image: string): string {
  if (image.includes('@')) return image;
  return image.lastIndexOf(':') > image.lastIndexOf('/') ? image : `${image}:latest`;
}

export function pullPolicy({ imagePullPolicy, image = '' }: Container): string {
  return imagePullPolicy ?? (withTag(image).endsWith(':latest') ? 'Always' : 'IfNotPresent');
}

export function imageInspected(k: Kubelet, worker: PodWorker, container: Container, answer: ImageStatusResponse): void {
  const { name, image = '' } = container;
  const { pod, uid } = worker;
  const subject = subjectOf(container);
  if (answer.error !== undefined) {
    const isName = /couldn't parse image|invalid reference/.test(answer.error);
    const message = isName
      ? `Failed to apply default image tag "${image}": ${answer.error}`
      : `Failed to inspect image "${image}": ${answer.error}`;
    podEvent(k, pod, 'Warning', 'InspectFailed', message, subject);
    imageFailed(k, worker, container, isName ? 'InvalidImageName' : 'ImageInspectError', message);
    return;
  }
  const policy = pullPolicy(container);
  if (answer.image && policy !== 'Always') {
    podEvent(
      k,
      pod,
      'Normal',
      'Pulled',
      `Container image "${image}" already present on machine and can be accessed by the pod`,
      subject,
    );
    imageReady(k, worker, container, answer.image);
    return;
  }
  if (policy === 'Never') {
    const text = `Container image "${image}" is not present with pull policy of Never`;
    podEvent(k, pod, 'Warning', 'ErrImageNeverPull', text, subject);
    imageFailed(k, worker, container, 'ErrImageNeverPull', text);
    return;
  }
  const backOff = k.state.imageBackOffs.get(`${uid}/${image}`);
  const end = backOff ? backOffEnd(backOff, backOff.at, k.env.now) : 0;
  if (backOff && end > 0) {
    const text = `Back-off pulling image "${image}"`;
    podEvent(k, pod, 'Normal', 'BackOff', text, subject);
    imageFailed(k, worker, container, 'ImagePullBackOff', `${text}: ${backOff.error}`);
    return;
  }
  podEvent(k, pod, 'Normal', 'Pulling', `Pulling image "${image}"`, subject);
  update(k, worker, { task: { at: 'pull', container: name, containerId: '', image: null } });
  const { pulls } = k.state;
  const isFirst = pulls.size === 0;
  const now = k.env.now;
  const pull = { uid, container: name, image, queuedAt: now, startedAt: 0, doneBytes: 0, totalBytes: 0 };
  pulls.set(`${uid}/${name}`, pull);
  if (isFirst) nextPull(k);
}

function nextPull(k: Kubelet): void {
  const key = k.state.pulls.firstKey();
  const pull = key === undefined ? undefined : k.state.pulls.get(key);
  if (key === undefined || pull === undefined) return;
  k.state.pulls.set(key, { ...pull, startedAt: k.env.now });
  const { uid, container, image } = pull;
  const pod = k.state.pods.get(uid)?.pod;
  callRuntime<PullImage>(
    k,
    {
      type: 'pullImage',
      image: withTag(image),
      ...(pod && descriptionOf(pod, { name: container, image }, k.state.config)),
    },
    { uid, container },
  );
}

/** The first in the queue is the one that runs. */
export function pullProgress(k: Kubelet, { doneBytes, totalBytes }: PullProgress): void {
  const key = k.state.pulls.firstKey();
  const pull = key === undefined ? undefined : k.state.pulls.get(key);
  if (key !== undefined && pull) k.state.pulls.set(key, extended(pull, { doneBytes, totalBytes }));
}

export function imagePulled(k: Kubelet, key: string, answer: PullImageResponse): void {
  const { state, env } = k;
  const pull = state.pulls.delete(key);
  nextPull(k);
  if (answer.image) imagesChanged(k, answer.image);
  const worker = pull && state.pods.get(pull.uid);
  const container = worker && containerOrVolume(worker.pod, pull.container);
  if (!pull || !worker || !container) return;
  if (worker.task?.at !== 'pull' || worker.task.container !== pull.container) return;
  const { image } = pull;
  const subject = subjectOf(container);
  if (answer.error !== undefined || answer.image === undefined) {
    const error = grpcError(answer);
    podEvent(k, worker.pod, 'Warning', 'Failed', `Failed to pull image "${image}": ${error}`, subject);
    if (hasFeature(env.version, 'PullSecretEventsAfterFailure')) reportMissingPullSecrets(k, worker.pod);
    const tried = `${pull.uid}/${image}`;
    const next = nextBackOff(state.imageBackOffs.get(tried), env.now, env.now);
    state.imageBackOffs.set(tried, { ...next, error: `ErrImagePull: ${error}` });
    imageFailed(k, worker, container, 'ErrImagePull', error);
    return;
  }
  const took = goDuration(Math.floor(env.now - pull.startedAt));
  const waited = goDuration(Math.floor(env.now - pull.queuedAt));
  const size = answer.image.sizeBytes;
  const text = `Successfully pulled image "${image}" in ${took} (${waited} including waiting). Image size: ${size} bytes.`;
  podEvent(k, worker.pod, 'Normal', 'Pulled', text, subject);
  if (answer.note !== undefined) {
    const ofVolume = `Image "${image}" is not in the model's catalogue: the files of its volume are not known.`;
    podEvent(k, worker.pod, 'Normal', 'SimulatedImage', isVolume(container) ? ofVolume : answer.note, subject);
  }
  imageReady(k, worker, container, answer.image);
}

/** The Events about a volume's image name the pod as a whole. */
const subjectOf = (container: Container): string => (isVolume(container) ? '' : container.name);

function imageReady(k: Kubelet, worker: PodWorker, container: Container, image: RuntimeImage): void {
  if (isVolume(container)) volumePullEnded(k, worker, container.name, null);
  else createContainer(k, worker, container, image);
}

export function imageFailed(
  k: Kubelet,
  worker: PodWorker,
  container: Container,
  reason: string,
  message: string,
): void {
  if (isVolume(container)) {
    volumePullEnded(k, worker, container.name, { reason, message });
    return;
  }
  podEvent(k, worker.pod, 'Warning', 'Failed', `Error: ${reason}`, container.name);
  containerFailed(k, worker, container, reason, message);
}
