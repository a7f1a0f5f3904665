import { ok } from './go.ts';
import { serve } from './serve.ts';
import type { Subcommand } from './subcommand.ts';

export const fakeGitServer: Subcommand = {
  summary: 'Answers every request on port 8000, so that git clones an empty repository',
  run: (call) => serve(call, { ports: [8000] }),
  answer: () => ok('I am a fake git server'),
};
