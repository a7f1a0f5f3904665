import { use } from 'react';
import { controllerOf, type KubernetesObject } from '../../../model/api/object.ts';
import { stripped } from '../../../model/dump/fields.ts';
import { Button } from '../../kit/Button.tsx';
import { useSession } from '../../session/context.ts';
import { openEditorWith } from '../../session/view.ts';
import { ToolsContext } from '../dock/tools.ts';
import { Code } from '../panel/parts.tsx';
import { TEXT } from '../panel/text.ts';
import { toYaml } from './yaml.ts';

/** The object as `kubectl get -o yaml` prints it: without managedFields. */
export function Yaml({ object }: { readonly object: KubernetesObject }) {
  const { managedFields: _, ...metadata } = object.metadata as typeof object.metadata & { managedFields?: unknown };
  const session = useSession();
  // A controller would undo a change to what it owns.
  const isEditable = use(ToolsContext).editor !== undefined && controllerOf(object) === undefined;
  const edit = (): void => {
    const manifest = toYaml(stripped(object, () => true));
    session.view.setState({ toWrite: true });
    openEditorWith(session, `${manifest.trimEnd()}\n`, `${metadata.name}-${object.kind.toLowerCase()}.yaml`);
  };
  return (
    <>
      {isEditable && (
        <Button small icon="file" onClick={edit}>
          {TEXT.editYaml}
        </Button>
      )}
      <Code label={TEXT.yaml} text={toYaml({ ...object, metadata })} />
    </>
  );
}
