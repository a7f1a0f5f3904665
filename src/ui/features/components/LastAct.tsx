import type { ReactNode } from 'react';
import type { MessageView } from '../../../model/cluster.ts';
import { controllerPart } from '../../../scene/kit/controllers.ts';
import { useSlowMirror } from '../../session/use-slow.ts';
import { TEXT } from '../panel/text.ts';
import { Why } from '../panel/Why.tsx';

/** Why a process, or one controller in it, did what it did last. */
export function LastAct({
  address,
  controller,
}: {
  readonly address: string;
  readonly controller?: string;
}): ReactNode {
  const id = useSlowMirror('messages', ({ messages }) => lastActOf(messages, address, controller));
  return id === undefined ? null : <Why target={id} title={TEXT.whyLastAct} />;
}

const READS = /^(?:GET|LIST|WATCH|Range) /;

/** The newest request with which a process, or one controller in it, changed something. */
function lastActOf(messages: readonly MessageView[], address: string, controller?: string): number | undefined {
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
