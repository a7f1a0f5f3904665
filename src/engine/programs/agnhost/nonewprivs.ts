import type { ImageProgram } from '../../components/runtime/image-programs.ts';
import { print } from '../../os/shell/tools/io.ts';
import type { Io } from '../../os/shell/world.ts';
import { NOT_FOUND } from './go.ts';

/** The program of the test image `nonewprivs`. Its file is setuid root, and it prints whom that has made it. */
export const nnp: ImageProgram = {
  run(_argv, io: Io) {
    const isBarred = /^NoNewPrivs:\t1$/m.test(io.world.readFile('/proc/self/status') ?? '');
    return print(io, [`Effective uid: ${isBarred ? io.world.user.uid : 0}`]);
  },
  answer: () => NOT_FOUND,
};
