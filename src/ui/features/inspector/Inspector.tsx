import { lazy } from 'react';
import type { Selection } from '../../../model/state/selection.ts';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { useView } from '../../session/selectors.ts';
import { selectionId } from '../../session/view.ts';
import { ComponentPanel } from '../components/ComponentPanel.tsx';
import { ControllerPanel } from '../components/ControllerPanel.tsx';
import { AbsentPanel } from './AbsentPanel.tsx';
import { MachinePanel } from './MachinePanel.tsx';
import { MessagePanel } from './MessagePanel.tsx';
import { ObjectPanel } from './ObjectPanel.tsx';
import { Overview } from './Overview.tsx';

const UsersPanel = lazy(() => import('../requests/UsersPanel.tsx').then((module) => ({ default: module.UsersPanel })));
const RegistryPanel = lazy(() =>
  import('../components/OwnImages.tsx').then((module) => ({ default: module.RegistryPanel })),
);

/** What is selected (`useView((state) => state.selection)`): right column, or a sheet on a phone. */
export function Inspector() {
  const selection = useView((state) => state.selection);
  // Another thing starts anew: nothing stays unfolded, and it is read from its top.
  return (
    <div key={selectionId(selection)}>
      <Panel selection={selection} />
    </div>
  );
}

function Panel({ selection }: { readonly selection: Selection | null }) {
  switch (selection?.type) {
    case undefined:
      return <Overview />;
    case 'object':
      return <ObjectPanel objectKey={selection.key} />;
    case 'component':
      return selection.actor === undefined ? (
        <ComponentPanel address={selection.address} />
      ) : (
        <ControllerPanel address={selection.address} controller={selection.actor} />
      );
    case 'machine':
      return <MachinePanel name={selection.name} />;
    case 'message':
      return <MessagePanel id={selection.id} />;
    case 'ghost':
      if (!['users', 'registry'].includes(selection.component)) return <AbsentPanel component={selection.component} />;
      return <Boundary>{selection.component === 'users' ? <UsersPanel /> : <RegistryPanel />}</Boundary>;
  }
}
