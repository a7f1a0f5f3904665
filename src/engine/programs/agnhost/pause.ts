import { print } from '../../os/shell/tools/io.ts';
import { nextSignal, running } from './serve.ts';
import type { Subcommand } from './subcommand.ts';

export const pause: Subcommand = {
  summary: 'Waits for a signal, so that other commands can be run in its container',
  *run(call) {
    const { io } = call;
    print(io, ['Paused', 'Signals registered']);
    const isInterrupt = (yield* nextSignal(running(call))) === 'INT';
    const message = `exiting because of signal "${isInterrupt ? 'interrupt' : 'terminated'}"\n`;
    io.world.writeFile(io.path(io.get('TERMINATION_MESSAGE_PATH') || '/dev/termination-log'), message, false);
    io.out(message);
    return isInterrupt ? 1 : 2;
  },
};
