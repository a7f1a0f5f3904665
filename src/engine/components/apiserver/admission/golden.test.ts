import { expect, test } from 'vitest';
import type { Status } from '../../../../model/api/generated/types.ts';
import type { Call } from '../../../api/client/messages.ts';
import { valueAtPointer } from '../../../api/patch/json-patch.ts';
import golden from '../../../testdata/golden/admission-v1.36.json' with { type: 'json' };
import { EXTENSIONS } from '../extensions/wake.ts';
import { post } from '../test-calls.ts';
import { TestServer } from '../test-server.ts';

const server = new TestServer('v1.36.3');

test.each(golden.cases)('$name, as in Kubernetes', ({ given, request, read, code, answer, warnings }) => {
  for (const [path, body] of given as [string, object][]) post(server, path, body);
  server.fire(EXTENSIONS);
  const response = server.call(request as Call);
  const { reason, message } = response.body as Status;
  const found =
    response.status < 300 ? valueAtPointer(response.body, `/${read.replaceAll('.', '/')}`) : { reason, message };
  expect([response.status, found, response.warnings ?? []]).toEqual([code, answer, warnings]);
});
