/** Gives each part's card what the running cluster knows about it. */

import type { Ingress, Role, Service } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { namespaceWith } from '../../../model/apps/broken-calls.ts';
import { isGateway, isHttpRoute } from '../../../model/network/gateways.ts';
import { keyIn, splitKey } from '../../../model/objects/keys.ts';
import { objectsOf } from '../../../model/state/cluster-state.ts';
import { BAD, SOFT } from '../../kit/colours.ts';
import { isUnattended } from '../../kit/custom-resources.ts';
import { secretsIn } from '../../kit/staging.ts';
import { troubleOf } from '../../kit/trouble.ts';
import { type Block, gap, line, note, sentence, stack, yielding } from '../drawing/blocks.ts';
import { bodyOf, type Card, cardOf, DASHED, rowBlock } from '../drawing/cards.ts';
import type { Part } from '../reading/parts.ts';
import { WORDS as DIAGRAM } from '../text.ts';
import { type Call, sourceText } from './calls.ts';
import { cardIdOf, chipBlock, emphasisOf, objectBehaviour, problemBlock, toggle } from './chips.ts';
import { type AppsContext, isServed, summaryIn } from './context.ts';
import { type LiveGraph, mergeChoiceOf } from './graph.ts';
import { missingOf } from './notes.ts';
import { TILE_PITCH, tilesOf } from './pods.ts';
import { policyProblems } from './problems.ts';
import { type Details, gatewayDetails, routeDetails } from './routes.ts';
import { serviceCard } from './services.ts';
import { WORDS } from './text.ts';
import { usersCard } from './users.ts';
import { workloadCard } from './workloads.ts';

export interface CardContext extends AppsContext {
  readonly live: LiveGraph;
  /** How much a workload's card shows, unless the reader has opened or closed it. */
  readonly detail: 'open' | 'closed' | 'thin';
  /** The most that an open card may take. */
  readonly widest: number;
}

export const SENTENCE_WIDTH = 230;

export function liveCard(context: CardContext, part: Part): Card {
  const { id, type } = part;
  if (type === 'users') return usersCard(context);
  if (part.merged) return mergedCard(context, part, part.merged);
  if (id.startsWith('empty/')) return stack([sentence(part.kind ?? '', SENTENCE_WIDTH)], 0, 4);
  const object = context.state.object(id);
  if (object === undefined)
    return /^(Service|Gateway)\//.test(id)
      ? missingCard(context, part)
      : { ...cardOf(part), aliases: remoteNames(context, part.name) };
  if (object.kind === 'Service') {
    const problems = policyProblems(callsTo(context, part)).map((one) => problemBlock(context, one, SENTENCE_WIDTH));
    return serviceCard(context, object as Service, SENTENCE_WIDTH, problems);
  }
  if (type !== 'workload') return objectCard(context, part, object);
  const app = context.apps.of(id);
  if (app) return workloadCard(context, part, app);
  const says = [part.kind ?? '', WORDS.card.operated];
  return cardOf(part, {
    paint: DASHED,
    body: [...says.map((words) => sentence(words, SENTENCE_WIDTH)), gap(4)],
    behaviour: objectBehaviour(context, id, [WORDS.card.operated]),
  });
}

const callsTo = ({ live }: CardContext, { id }: Part): Call[] => [...live.calls.values()].filter(({ to }) => to === id);

/** What these objects name and does not exist, unless it has a card. */
function missingBlocks(context: CardContext, objects: readonly KubernetesObject[]): Block[] {
  const chips = new Map(
    objects.flatMap((one) => missingOf(context, one, context.apps.of(keyIn(one)))).map((one) => [one.key, one]),
  );
  for (const { id } of context.live.graph.parts) chips.delete(id);
  return [...chips.values()].map((one) => chipBlock(context, one, SENTENCE_WIDTH));
}

function objectCard(context: CardContext, part: Part, object: KubernetesObject): Card {
  const { body, says, problems } = detailsOf(context, part, object);
  const named = { ...part, name: object.metadata.name };
  const lines = [line([note(object.kind)]), ...body];
  const card = cardOf(named, {
    paint: {
      isDashed: isUnattended(context.state, object),
      ...emphasisOf(context, part.id, !secretsIn(context.focus).causes && problems.some(({ isCertain }) => isCertain)),
    },
    body: [
      ...lines,
      ...missingBlocks(context, [object]),
      ...problems.map((one) => problemBlock(context, one, SENTENCE_WIDTH)),
    ],
    behaviour: objectBehaviour(context, part.id, says),
  });
  return { ...card, usual: cardOf(named, { body: lines }) };
}

function detailsOf(context: CardContext, { rows }: Part, object: KubernetesObject): Details {
  if (isGateway(object)) return gatewayDetails(context, object);
  if (isHttpRoute(object)) return routeDetails(context, object);
  const summary = summaryIn(context, object);
  const status = statusText(context, object) ?? (rows.length > 0 ? undefined : summary?.long);
  return {
    body: [
      ...rows.map((one) => rowBlock(one)),
      status && sentence(status, SENTENCE_WIDTH, summary?.isBad ? BAD : SOFT),
    ],
    says: [...new Set([summary?.long, status])],
    problems: [],
  };
}

function statusText({ state }: CardContext, object: KubernetesObject): string | undefined {
  if (isUnattended(state, object)) return WORDS.card.unattended;
  if (object.kind === 'Role') return rulesText(object as Role);
  return object.kind === 'Ingress' && !isServed(object as Ingress) ? WORDS.ingress.waits : undefined;
}

function rulesText({ rules = [] }: Role): string {
  const [first, ...more] = rules;
  if (first === undefined) return WORDS.role.noRules;
  return `${first.verbs.join(', ')}: ${first.resources?.join(', ') ?? ''}${more.length > 0 ? ` +${more.length}` : ''}`;
}

/** Lessons and figures name what lies outside an app by the namespace that calls it. */
const remoteNames = ({ state }: CardContext, name: string): string[] =>
  state.keysOfKind('Namespace').map((key) => `remote/${splitKey(key).name}/${name}`);

/** A Service or a Gateway that is named and does not exist. */
function missingCard(context: CardContext, part: Part): Card {
  const { state, store, map } = context;
  const { kind, namespace, name } = splitKey(part.id);
  const call = map.calls.find(({ service }) => service === part.id);
  const caller = call && state.object(call.from);
  const elsewhere = call && namespaceWith(store, name);
  const isElsewhere = caller && (elsewhere !== undefined || namespace !== caller.metadata.namespace);
  const says = isElsewhere ? WORDS.need.notIn(namespace) : WORDS.need.missing;
  const source = call && (elsewhere ? WORDS.need.namesake(sourceText(call), elsewhere) : sourceText(call));
  const isBad = kind === 'Gateway' || callsTo(context, part).some(({ isBroken }) => isBroken);
  return cardOf(
    { ...part, type: 'absent', name },
    {
      paint: emphasisOf(context, part.id, isBad),
      body: [sentence(`${kind} ${says}`, SENTENCE_WIDTH, isBad ? BAD : SOFT)],
      behaviour: { ...objectBehaviour(context, part.id, [says, source]), aliases: remoteNames(context, name) },
    },
  );
}

const MERGED_TILES = 8;

/** Many workers or routes, which a click shows one by one. */
function mergedCard(context: CardContext, part: Part, keys: readonly string[]): Card {
  const apps = keys.flatMap((key) => context.apps.of(key) ?? []);
  const trouble = apps.map((app) => troubleOf(context, app)).find(Boolean);
  const names = keys.map((key) => splitKey(key).name).join(', ');
  const choice = mergeChoiceOf(context, keys);
  const name = apps.length > 0 ? DIAGRAM.workloads(apps.length) : part.name;
  const label = `${name}: ${names}`;
  const tiles = tilesOf(
    context,
    part.id,
    apps.flatMap(({ pods }) => pods),
    MERGED_TILES,
  );
  const workers = [
    { ...tiles, width: (MERGED_TILES + 1) * TILE_PITCH, height: TILE_PITCH },
    yielding(line([trouble ? note(trouble, BAD) : note(names)])),
  ];
  return cardOf(
    { ...part, shortName: name },
    {
      control: toggle(choice, 'yes', 'down', WORDS.stack.open(keys.length)),
      body: [...(apps.length > 0 ? workers : bodyOf(part)), ...missingBlocks(context, objectsOf(context.state, keys))],
      behaviour: { id: cardIdOf(part), label, tooltip: label, action: { do: 'choose', name: choice, value: 'yes' } },
    },
  );
}
