import type { KindPage } from './kind.ts';

export const job: KindPage = {
  about: 'Runs pods until enough of them have succeeded. One that fails is tried again, up to a limit.',
};
