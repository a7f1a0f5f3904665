import { phrase } from '../../../words/spoken.ts';
import type { KindPage } from './kind.ts';

export const endpoints: KindPage = {
  about: phrase(
    'The addresses behind a Service, in one object: the older form of its EndpointSlices. Written by hand for a Service without a selector, it is mirrored into slices.',
  ),
};
