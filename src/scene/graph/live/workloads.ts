/** A workload's card on the stage. Closed, it has its pods and what is wrong. Open, it has all that it owns and uses. */
import { gatewayServedBy } from '../../../model/api/gateway.ts';
import type { CronJob, Deployment, Service } from '../../../model/api/generated/types.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import type { App } from '../../kit/apps.ts';
import { BAD, INK, mix, WARN } from '../../kit/colours.ts';
import { optional, space } from '../../kit/drawing/row.ts';
import { clamp } from '../../kit/geometry.ts';
import { includes } from '../../kit/staging.ts';
import { isDown, troubleOf } from '../../kit/trouble.ts';
import {
  type Block,
  type Blocks,
  beside,
  flowing,
  gap,
  line,
  note,
  sentence,
  stack,
  strong,
} from '../drawing/blocks.ts';
import { CARD_PAD, type Card, cardOf, type Face, rowBlock } from '../drawing/cards.ts';
import { TILE } from '../drawing/signs.ts';
import type { Part } from '../reading/parts.ts';
import { scheduleText } from '../reading/schedule.ts';
import { type CardContext, SENTENCE_WIDTH } from './cards.ts';
import { changeBlock } from './changes.ts';
import { cardIdOf, chipBlock, emphasisOf, objectBehaviour, problemBlock, toggle } from './chips.ts';
import { isWanted, summaryIn } from './context.ts';
import { factsOf, standsForChart, storageOf, strategyOf } from './facts.ts';
import { type Chip, guardsOf, missingOf, neededBy, needsOf } from './notes.ts';
import { ownedBlocks, TILE_PITCH, tilesOf } from './pods.ts';
import { policyProblems, serviceProblem } from './problems.ts';
import { closedBars, openBars } from './services.ts';
import { WORDS } from './text.ts';

const MOST_TILES = 3;
/** The room beside the tiles, which the usual words for trouble fit into. */
const STATUS_WIDTH = 128;
/** A rollout makes an open card taller, which must not change the plan of the layout. */
const USUAL_OPEN_HEIGHT = 280;
const LEAST_OPEN_WIDTH = 356;

export function workloadCard(context: CardContext, part: Part, app: App): Card {
  const { live, focus, detail, widest } = context;
  const { key, object } = app;
  const services = live.services.get(key) ?? [];
  const summary = summaryIn(context, object);
  const trouble = troubleOf(context, app);
  const isOpen = isOpened(context, app);
  const calls = [...live.calls.values()];
  const own = objectBehaviour(context, key, [summary?.long, trouble, standsForChart(app) && WORDS.card.standsIn]);
  const label = [own.label, ...calls.filter(({ from }) => from === key).map(({ says }) => says)].join('. ');
  const face: Face = {
    colour: app.colour,
    paint: {
      ...emphasisOf(context, key, isDown(summary, trouble)),
      ...(isOpen && { fill: mix(app.colour, 13) }),
      isDashed: standsForChart(app),
    },
    behaviour: { ...own, id: cardIdOf(part), label },
    control: isOpen
      ? toggle(`open/${key}`, 'no', 'up', WORDS.card.close(part.name))
      : toggle(`open/${key}`, 'yes', 'down', WORDS.card.open(part.name)),
  };
  const problems = [
    ...services.flatMap((one) => serviceProblem(one, app) ?? []),
    ...policyProblems(calls.filter(({ to }) => to === key)),
  ];
  const footOf = (chips: readonly Chip[], width: number): Blocks => {
    const all = [
      ...[...missingOf(context, object, app), ...chips].map((one) => chipBlock(context, one, width, key)),
      ...problems.map((one) => problemBlock(context, one, width)),
    ];
    return [...all, (isOpen || all.some(Boolean)) && gap(4)];
  };
  const storage = includes(focus, 'extras') && storageOf(context, app);
  const bars = closedBars(context, services, app);
  const lead = detail === 'thin' ? thinTiles(context, app) : undefined;
  const body = [
    !lead && statusBlock(context, app, services),
    storage && line([storage]),
    object.kind === 'CronJob' && line([note(scheduleText((object as CronJob).spec))]),
  ];
  const usual = cardOf(part, { ...face, bars, lead: lead && { ...lead, width: placesFor(app) * TILE_PITCH }, body });
  const guards = guardsOf(context, app);
  if (!isOpen) {
    // Most policies select every pod, so a closed card names one only beside a lesson's tasks.
    const shown = guards.filter(
      (one) =>
        one.isBad ||
        one.key.startsWith('Gateway/') ||
        isWanted(context, one.key) ||
        !includes(focus, 'context') ||
        (!context.isLarge && !one.key.startsWith('NetworkPolicy/')),
    );
    const forTrouble =
      trouble &&
      (lead
        ? line([note(trouble, BAD)])
        : line([space(tilesOf(context, key, app.pods, MOST_TILES).width + 6 + note(trouble).width)], [], 0));
    return {
      ...cardOf(part, { ...face, bars, lead, body: [...body, forTrouble, ...footOf(shown, SENTENCE_WIDTH)] }),
      usual,
    };
  }
  const width = Math.min(widest, Math.max(LEAST_OPEN_WIDTH, strong(part.name).width + 230));
  const inner = width - 2 * CARD_PAD;
  const card = cardOf(part, {
    ...face,
    width,
    bars: openBars(context, services, app, inner),
    body: [
      changeBlock(context.changes.get(key), key) ??
        line([note(kindOf(app))], [object.kind !== 'Pod' && summary && note(summary.long, INK)]),
      ...detailsOf(context, part, app, inner),
      ...ownedBlocks(context, app, inner),
      ...footOf([...guards, ...needsOf(context, app)], inner),
    ],
  });
  return {
    ...card,
    usual: detail === 'open' ? { width: card.width, height: USUAL_OPEN_HEIGHT, entry: card.entry } : usual,
  };
}

const kindOf = (app: App): string => (standsForChart(app) ? WORDS.card.standIn : app.object.kind);

/** A card opens by itself to show an object that it holds and that is selected or pointed at. */
function isOpened(context: CardContext, app: App): boolean {
  const { state, focus, detail, selected } = context;
  const choice = focus.choices?.[`open/${app.key}`];
  if (choice !== undefined) return choice === 'yes';
  // A Gateway's card stands for its proxy.
  if (detail === 'open' && !gatewayServedBy(app.object)) return true;
  if (!selected && !focus.points) return false;
  const owned = state.ownedBy(app.object.metadata.uid ?? '').filter((key) => /^(ReplicaSet|Job)\//.test(key));
  return [...owned, ...neededBy(app.object, app).keys()].some((key) => isWanted(context, key) && state.object(key));
}

function detailsOf({ focus }: CardContext, { rows }: Part, app: App, width: number): Blocks {
  const { kind, spec } = app.object as Deployment;
  const hasOwnStrategy =
    kind === 'Deployment' &&
    spec.strategy !== undefined &&
    (spec.strategy.rollingUpdate?.maxSurge !== '25%' || spec.strategy.rollingUpdate.maxUnavailable !== '25%');
  const said = rows.filter(
    ({ sign, note: size }) =>
      ['text', 'calls', 'outside'].includes(sign) || (sign === 'volume' && /^\D/.test(size ?? '')),
  );
  return [
    includes(focus, 'extras') &&
      flowing(
        factsOf(app).map((fact) => sentence(fact, width)),
        width,
        14,
      ),
    (hasOwnStrategy || (kind === 'Deployment' && app.revisions.length > 1)) &&
      sentence(strategyOf(app.object as Deployment), width),
    ...said.map((one) => rowBlock(one, width - 25)),
  ];
}

/** Its width follows the manifest, so that the graph stays still while pods come and go. */
function statusBlock(context: CardContext, app: App, services: readonly Service[]): Block {
  const { state, changes } = context;
  const { key, object, pods } = app;
  const summary = summaryIn(context, object);
  const trouble = troubleOf(context, app);
  const { actual = 0, desired } = summary?.counts ?? {};
  const places = placesFor(app);
  const inside = [key, ...state.ownedBy(object.metadata.uid ?? '').toReversed(), ...services.map(keyIn)].flatMap(
    (one) => changes.get(one) ?? [],
  );
  const count = note(
    desired === undefined ? (summary?.short ?? '') : `${actual}/${desired}`,
    actual < (desired ?? 0) ? WARN : INK,
  );
  const words = trouble
    ? line([note(trouble, BAD)])
    : (changeBlock(inside.find(({ values }) => values) ?? inside[0], key) ??
      line([optional(1, note(kindOf(app)))], [object.kind !== 'CronJob' && count]));
  const tiles = pods.length === 0 ? gap(TILE) : tilesOf(context, key, pods, trouble ? MOST_TILES : places + 2);
  return {
    ...stack([beside([tiles, words], pods.length === 0 ? 0 : 6, 1)], 0, 2),
    width: places * TILE_PITCH + 2 + STATUS_WIDTH,
  };
}

const placesFor = ({ object }: App): number =>
  clamp(object.kind === 'DaemonSet' ? 3 : ((object as Deployment).spec.replicas ?? 1), 1, MOST_TILES);

/** Before the name. */
function thinTiles(context: CardContext, app: App): Block {
  const places = placesFor(app);
  const tiles =
    app.pods.length === 0 ? line([note('0×')], [], TILE) : tilesOf(context, app.key, app.pods, Math.max(2, places));
  return { ...tiles, width: Math.max(tiles.width + 4, places * TILE_PITCH) };
}
