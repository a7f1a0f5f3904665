import type { Pod } from '../../model/api/generated/types.ts';
import { podState } from '../../model/pod-status.ts';
import { TEXT } from './text.ts';

/** A pod in words: its name, its status, where it is. */
export function podLabel(pod: Pod, isLost = false): string {
  const { text, ready, containers, restarts } = podState(pod);
  const { name, namespace } = pod.metadata;
  const node = pod.spec?.nodeName;
  return [
    TEXT.podLabel.name(name, namespace),
    text,
    TEXT.podLabel.ready(ready, containers),
    restarts > 0 ? TEXT.podLabel.restarts(restarts) : '',
    TEXT.podLabel.place(node, isLost),
  ]
    .filter((part) => part !== '')
    .join(', ');
}
