import type { MessageView } from '../../../model/cluster.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { Message } from '../../kernel/types.ts';
import { viewMessage } from '../labels.ts';
import { typeOf } from '../message-types/index.ts';

/** Longer than any way from one thing that is told to the next. */
const MAX_HOPS = 60;

/** Messages by what they led to; each is told once. */
export class Flights {
  private readonly kernel: Kernel;
  private readonly told = new Set<number>();

  constructor(kernel: Kernel) {
    this.kernel = kernel;
  }

  /** What led to these messages and has not been told yet, in the order in which it was sent. */
  to(ends: readonly Message[], isInFull: boolean): readonly MessageView[] {
    const found: Message[] = [];
    for (const end of ends) {
      let message: Message | undefined = end;
      for (let hops = 0; hops < MAX_HOPS && message !== undefined && !this.told.has(message.id); hops++) {
        this.told.add(message.id);
        if (isFlight(message) && (isInFull || carries(message))) found.push(message);
        message = this.kernel.message(message.cause);
      }
    }
    found.sort((a, b) => a.sentAt - b.sentAt || a.id - b.id);
    return found.map((message) => viewMessage(message, (id) => this.kernel.message(id)));
  }
}

export const isFlight = ({ from, to, periodic }: Message): boolean => from !== to && !periodic;

const carries = ({ body }: Message): boolean => typeOf(body).carries?.(body) ?? false;
