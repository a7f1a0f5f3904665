import type { MessageView } from '../../../model/cluster.ts';
import { controllerPart } from '../../../scene/kit/controllers.ts';

const READS = /^(?:GET|LIST|WATCH|Range) /;

/** The newest request with which a process, or one controller in it, changed something. */
export function lastActOf(messages: readonly MessageView[], address: string, controller?: string): number | undefined {
  const isOwn = ({ actor }: MessageView): boolean =>
    controller === undefined || (actor !== undefined && controllerPart(actor) === `controller/${controller}`);
  return messages.findLast(
    (message) =>
      message.from === address &&
      message.traffic !== 'response' &&
      message.traffic !== 'watch' &&
      !READS.test(message.label) &&
      isOwn(message),
  )?.id;
}
