import type { KubernetesObject } from '../../../model/api/object.ts';
import { toRFC3339 } from '../../api/time.ts';
import type { Run } from '../laptop/program.ts';
import { listAt } from './describe/at.ts';
import { visitAll, wrong } from './failure.ts';
import { objectsFound, pathOf } from './found.ts';
import type { Kubectl } from './kubectl.ts';
import { reporterOf } from './writing.ts';

interface Condition {
  readonly type: string;
}

/** `certificate approve` and `deny`. Source: staging/src/k8s.io/kubectl/pkg/cmd/certificates/certificates.go */
export function* certificate(kubectl: Kubectl): Run {
  const { flags, args, command, invocation } = kubectl;
  if (args.length === 0 && !flags.has('filename') && !flags.has('kustomize'))
    throw wrong('one or more CSRs must be specified as <name> or -f <filename>');
  const isApproval = command.endsWith('approve');
  const [type, other] = isApproval ? ['Approved', 'Denied'] : ['Denied', 'Approved'];
  const done = isApproval ? 'approved' : 'denied';
  const report = yield* reporterOf(kubectl, 'none');
  const { entries } = yield* objectsFound(kubectl, ['certificatesigningrequests', ...args]);
  yield* visitAll(entries, function* (one) {
    const old = listAt<Condition>(one.object, 'status.conditions');
    if (old.some((condition) => condition.type === other))
      throw wrong(`certificate signing request ${JSON.stringify(one.name)} is already ${other}`);
    if (old.some((condition) => condition.type === type) && !flags.isOn('force')) {
      report(one.object, done);
      return;
    }
    const condition = {
      type,
      status: 'True',
      reason: isApproval ? 'KubectlApprove' : 'KubectlDeny',
      message: `This CSR was ${done} by kubectl certificate ${isApproval ? 'approve' : 'deny'}.`,
      lastUpdateTime: toRFC3339(invocation.now()),
    };
    const { status } = one.object as KubernetesObject & { readonly status?: object };
    const body = { ...one.object, status: { ...status, conditions: [...old, condition] } };
    report(yield* kubectl.call({ method: 'PUT', path: `${pathOf(one)}/approval`, body }), done);
  });
  return 0;
}
