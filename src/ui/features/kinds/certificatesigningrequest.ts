import { phrase } from '../../../words/spoken.ts';
import type { KindPage } from './kind.ts';

export const certificateSigningRequest: KindPage = {
  about: phrase(
    'A request for a certificate. Once somebody has approved it, the signer that it names writes the certificate into its status.',
  ),
};
