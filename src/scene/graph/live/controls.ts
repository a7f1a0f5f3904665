/** The buttons above the graph, and those below it that unfold what it leaves out. */
import { countOf } from '../../../model/objects/workload-count.ts';
import { BAD, INK, SOFT } from '../../kit/colours.ts';
import { INSET } from '../../kit/drawing/boxes.ts';
import { type Items, icon } from '../../kit/drawing/row.ts';
import type { Paint } from '../../kit/scene.ts';
import { includes, isFar } from '../../kit/staging.ts';
import { troubleOf } from '../../kit/trouble.ts';
import { type Behaviour, type Block, boxed, line, note, painted, stack } from '../drawing/blocks.ts';
import type { Overlay } from '../drawing/graph.ts';
import { WORDS as DIAGRAM } from '../text.ts';
import { buttonBlock, objectBehaviour, toggle } from './chips.ts';
import type { AppsContext } from './context.ts';
import { type LiveGraph, mergeChoiceOf } from './graph.ts';
import type { Namespace, OpenNamespace } from './namespaces.ts';
import { WORDS } from './text.ts';

export function editCallsButton({ hasControls, focus, map }: AppsContext): Block | false {
  const mayEdit = hasControls && includes(focus, 'extras') && includes(focus, 'context') && focus.preview === undefined;
  const id = `edit-calls/${map.workloads[0]?.metadata.namespace}`;
  return mayEdit && map.workloads.length > 1 && buttonBlock(id, WORDS.editCalls, { do: 'edit-calls' });
}

const contentsText = ({ apps, services }: Namespace): string =>
  WORDS.namespace.holds({ ...countOf(apps.map(({ key }) => key)), services: services.length });

export function frameOf(context: AppsContext, namespace: Namespace): ReturnType<Overlay['frameOf']> {
  const { name } = namespace;
  const says = includes(context.focus, 'context') ? contentsText(namespace) : WORDS.namespace.narrowed;
  return {
    behaviour: { ...objectBehaviour(context, `Namespace//${name}`, [says]), isActive: false, tooltip: undefined },
    control: toggle(`namespace/${name}`, 'folded', 'up', WORDS.namespace.fold(name)),
  };
}

export const pill = (behaviour: Behaviour, items: Items, paint: Paint = INSET): Block =>
  boxed({ tooltip: behaviour.label, ...behaviour }, painted(paint, 8, stack([line(items)], 8, 3)));

/** Namespaces that the cluster makes and leaves empty are left out. */
export function foldedNamespaces(context: AppsContext, folded: readonly Namespace[]): Block[] {
  const { focus } = context;
  const isShown = ({ name, apps }: Namespace): boolean =>
    !includes(focus, 'context') || isFar(focus)
      ? focus.choices?.[`namespace/${name}`] !== undefined
      : apps.length > 0 || !['kube-public', 'kube-node-lease'].includes(name);
  return folded.filter(isShown).map((namespace) => {
    const { name, apps } = namespace;
    const trouble = apps.map((app) => troubleOf(context, app)).find(Boolean);
    const label = [WORDS.namespace.show(name, contentsText(namespace)), trouble].filter(Boolean).join(', ');
    return pill(
      { id: `Namespace//${name}`, label, action: { do: 'choose', name: `namespace/${name}`, value: 'open' } },
      [icon('next', SOFT, 14), note(name, INK), trouble && icon('warning', BAD)],
    );
  });
}

export function foldButtons(context: AppsContext, open: readonly OpenNamespace[], { unmerged }: LiveGraph): Block[] {
  const choice = (name: string, isOpen: boolean, label: string): Block =>
    pill({ id: name, label, action: { do: 'choose', name, value: isOpen ? 'no' : 'yes' } }, [
      icon(isOpen ? 'up' : 'next', SOFT, 14),
      note(label, INK),
    ]);
  return [
    ...open
      .filter(({ loose }) => loose > 0)
      .map(({ name, loose, showsLoose }) => {
        const objects = WORDS.namespace.objects(loose);
        return choice(`objects/${name}`, showsLoose, open.length > 1 ? DIAGRAM.shared.in(objects, name) : objects);
      }),
    ...unmerged.map((keys) => choice(mergeChoiceOf(context, keys), true, WORDS.stack.close(keys.length))),
  ];
}
