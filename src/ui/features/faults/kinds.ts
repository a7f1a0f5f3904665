import { useEffect, useState } from 'react';
import { useCloud } from '../../session/cloud.ts';
import { useSession } from '../../session/context.ts';
import { type FaultKinds, kindsIn } from '../../session/fault-form.ts';

/** Asked of the engine once: they are the same for every cluster. */
let known: FaultKinds | undefined;

/** The kinds of fault that this cluster can have; undefined for the moment until the engine has answered. */
export function useFaultKinds(): FaultKinds | undefined {
  const session = useSession();
  const [kinds, setKinds] = useState(known);
  useEffect(() => {
    if (known !== undefined) return;
    void session.source.query({ ask: 'faultKinds' }).then((answer) => {
      known = answer;
      setKinds(answer);
    });
  }, [session]);
  const hasCloud = useCloud() !== undefined;
  return kinds && kindsIn(kinds, hasCloud);
}
