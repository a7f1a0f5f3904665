import type { Scaling } from '../../../../model/api/autoscalers.ts';
import { componentOf } from '../../../../model/machines/address.ts';
import { viewOf } from '../../../../model/views/components.ts';
import { useSession } from '../../../session/context.ts';
import { useSlowMirror } from '../../../session/use-slow.ts';

/** What controllers know of an object and do not write into it. */
interface WorkedOut {
  readonly scalings: Scaling;
  readonly nextRuns: number;
}

/** From the controller manager that leads; undefined while none does, or before its first look at the object. */
export function useWorkedOut<Field extends keyof WorkedOut>(field: Field, key: string): WorkedOut[Field] | undefined {
  const { mirror } = useSession();
  return useSlowMirror('now', () => {
    const managers = mirror.addresses().filter((address) => componentOf(address) === 'controller-manager');
    const controllers = managers.flatMap(
      (address) => viewOf(mirror.component(address), 'controller-manager')?.controllers ?? [],
    );
    return (controllers.find((one) => one[field])?.[field]?.[key.slice(key.indexOf('/') + 1)] ?? undefined) as
      | WorkedOut[Field]
      | undefined;
  });
}
