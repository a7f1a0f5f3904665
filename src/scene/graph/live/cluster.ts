/** The control plane and the nodes belong to the map. Here one is named only while it is in trouble, or if a lesson shows it. */
import { isReadersProgram, programAt } from '../../../model/machines/address.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import { BAD, BRAND, FAINT, INK, INVERSE } from '../../kit/colours.ts';
import { CARD } from '../../kit/drawing/boxes.ts';
import type { IconName } from '../../kit/drawing/icons.ts';
import { icon } from '../../kit/drawing/row.ts';
import type { Paint } from '../../kit/scene.ts';
import { NODE_BAR, ON_NODE_BAR } from '../../kit/sheet/colours.ts';
import { includes, isFar } from '../../kit/staging.ts';
import { foremost, nodeLabel, nodeStatus, replicasOf } from '../../kit/status.ts';
import { TEXT } from '../../kit/text.ts';
import { type Behaviour, type Block, type Blocks, note, strong } from '../drawing/blocks.ts';
import { emphasisOf } from './chips.ts';
import { type AppsContext, isWanted } from './context.ts';
import { pill } from './controls.ts';
import { WORDS } from './text.ts';

const COMPONENTS: readonly (readonly [component: IconName, name: string])[] = [
  ['apiserver', TEXT.apiServer.title],
  ['etcd', 'etcd'],
  ['scheduler', TEXT.scheduler.title],
  ['controller-manager', TEXT.controllers.title],
];
const MOST_NODES = 6;

export function clusterBlocks(context: AppsContext): Blocks {
  const { state, focus, hasControls, shows } = context;
  const showsListed = focus.only !== undefined && includes(focus, 'context') && !isFar(focus);
  const isShown = (id: string, part = id): boolean => (showsListed && shows(part)) || isWanted(context, id);
  const paintOf = (id: string, isBad = false): Paint => ({ ...CARD, ...emphasisOf(context, id, isBad) });
  const kubectl: Behaviour = {
    id: 'kubectl',
    term: 'kubectl',
    label: hasControls ? TEXT.you.terminal : TEXT.you.kubectl,
    action: hasControls ? { do: 'terminal' } : undefined,
  };
  const programs = state
    .addresses()
    .filter(isReadersProgram)
    .map((id) => {
      const name = programAt(id);
      return (
        name &&
        pill({ id, label: TEXT.you.program({ name }) }, [icon('controller-manager', INK), strong(name)], paintOf(id))
      );
    });
  const components = COMPONENTS.map(([id, name]) => {
    const process = foremost(replicasOf(state, id));
    const isStopped = process?.running === false;
    const behaviour: Behaviour = {
      id,
      label: `${name}, ${isStopped ? TEXT.down : TEXT.running}`,
      opens: 'control-plane',
      selects: process && { type: 'component', address: process.address },
    };
    return (
      (isStopped || isShown(id)) &&
      pill(behaviour, [icon(id, BRAND), strong(name), isStopped && note(TEXT.notRunning, BAD)], paintOf(id, isStopped))
    );
  });
  return [
    isShown('kubectl') && pill(kubectl, [icon('terminal', INK), strong('kubectl')], paintOf('kubectl')),
    ...programs,
    ...components,
    ...nodeBlocks(context, (id) => isShown(id, 'workers')),
  ];
}

function nodeBlocks({ state }: AppsContext, isShown: (id: string) => boolean): Block[] {
  const all = state.keysOfKind('Node').map((key) => {
    const { name } = splitKey(key);
    return { key, name, id: `node/${name}`, ...nodeStatus(state, name) };
  });
  const shown = all.filter(({ id, colour }) => colour !== FAINT || isShown(id));
  if (shown.length > MOST_NODES) {
    const label = WORDS.nodes(all.filter(({ isReady }) => isReady).length, all.length);
    return [
      pill({ id: 'nodes', label, action: { do: 'open', view: 'map' } }, [strong(label, ON_NODE_BAR)], {
        fill: NODE_BAR,
      }),
    ];
  }
  return shown.map(({ key, name, id, word, colour }) => {
    const ink = colour === BAD ? INVERSE : ON_NODE_BAR;
    return pill(
      { id, label: nodeLabel(state, name), opens: id, selects: { type: 'object', key } },
      [strong(name, ink), colour !== FAINT && note(word, ink)],
      { fill: colour === BAD ? BAD : NODE_BAR },
    );
  });
}
