import { expect, it } from 'vitest';
import type { PastRequest } from '../../../model/pictures/past.ts';
import { causeOf } from './failures.ts';

it('blames the endpoint, and not the address of the Service, when the rules lead to nobody', () => {
  const direct = { failure: { because: 'nobody-there', machine: 'kind-worker', address: '10.244.1.2' } } as PastRequest;
  expect(causeOf(direct)).toBe('address not in use');
  expect(causeOf({ ...direct, service: 'Service/default/web', endpoint: '10.244.1.2:80' })).toBe('endpoint is gone');
});
