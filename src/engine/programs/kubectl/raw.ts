import { apiCallOf } from '../../os/shell/api-http.ts';
import type { Run } from '../laptop/program.ts';
import { followApi } from '../laptop/programs/transfer.ts';
import { refusalOf } from './failure.ts';
import { objectsOf } from './files.ts';
import { type Kubectl, statusOf } from './kubectl.ts';

/** `--raw PATH` of get, create, replace and delete. Source: staging/src/k8s.io/kubectl/pkg/rawhttp/raw.go */
export function* sendRaw(kubectl: Kubectl, method: string): Run {
  const { flags, invocation } = kubectl;
  const body = flags.has('filename') && { body: (yield* objectsOf(kubectl))[0]?.object };
  const call = { ...apiCallOf({ method, path: flags.text('raw'), headers: {} }), ...body };
  const answer =
    call.query?.watch === undefined
      ? yield* kubectl.ask(call)
      : yield* followApi(invocation, call, yield* kubectl.reach());
  if (answer === undefined) return 0;
  if (answer.status >= 400) throw refusalOf(statusOf(answer));
  kubectl.out(typeof answer.body === 'string' ? answer.body : `${JSON.stringify(answer.body)}\n`);
  return 0;
}
