import { expect, it } from 'vitest';
import { withOrderedFields } from './field-order.ts';

const pod = { metadata: { managedFields: [{ fieldsV1: { 'f:spec': { 'f:b': {}, '.': {} }, 'f:metadata': {} } }] } };

it.each([pod, { items: [pod] }, { type: 'ADDED', object: pod }])('fieldsV1 is sent in the order of Go', (body) => {
  expect(JSON.stringify(withOrderedFields(body))).toContain('{"f:metadata":{},"f:spec":{".":{},"f:b":{}}}');
});
