import type { KindPage } from './kind.ts';
import { ABOUT } from './text.ts';

export const certificateSigningRequest: KindPage = {
  about: ABOUT.certificateSigningRequest,
};
