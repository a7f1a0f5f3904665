import type { Given, Result, Services } from '../../model/channel/calls.ts';
import { SetbackError } from '../../model/steps/setback.ts';
import { Stepper } from '../../replay/stepper.ts';
import { perSession } from './per-session.ts';
import type { Session } from './session.ts';
import { TEXT } from './text.ts';

export const stepperOf = perSession(
  (session) => new Stepper(session, () => new SetbackError({ why: 'refused', path: '', what: TEXT.noCluster })),
);

/** Has the session's worker do something; rejects with a `SetbackError` when it cannot. */
export function call<Service extends keyof Services, Name extends keyof Services[Service] & string>(
  session: Session,
  service: Service,
  name: Name,
  given: Given<Services[Service][Name]>,
): Promise<Result<Services[Service][Name]>> {
  return stepperOf(session).call(service, name, given);
}
