/** The bars of Services on the stage. */
import type { Service } from '../../../model/api/generated/types.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { countEndpoints } from '../../../model/traffic/requests.ts';
import type { App } from '../../kit/apps.ts';
import { INK, SYSTEM_COLOUR } from '../../kit/colours.ts';
import { optional } from '../../kit/drawing/row.ts';
import { centre } from '../../kit/geometry.ts';
import { TEXT } from '../../kit/text.ts';
import { isStarting } from '../../kit/trouble.ts';
import {
  type Behaviour,
  type Block,
  type Blocks,
  beside,
  boxed,
  gap,
  LINE_HEIGHT,
  line,
  note,
  sentence,
  strong,
} from '../drawing/blocks.ts';
import type { Card } from '../drawing/cards.ts';
import { serviceBar, signOf } from '../drawing/signs.ts';
import { nodePortText, portsOf } from '../reading/ports.ts';
import { isSilent } from './calls.ts';
import { changeBlock } from './changes.ts';
import { emphasisOf, objectBehaviour } from './chips.ts';
import { type AppsContext, isWanted } from './context.ts';
import { WORDS } from './text.ts';

const typeOf = ({ spec }: Service): string => (spec.clusterIP === 'None' ? TEXT.lists.headless : (spec.type ?? ''));

export const isOpenToOutside = ({ spec }: Service): boolean => spec.type === 'LoadBalancer' || spec.type === 'NodePort';

const selectorOf = ({ spec }: Service): string =>
  Object.entries(spec.selector ?? {})
    .map(([name, value]) => `${name.replace(/^.*\//, '…/')}=${value}`)
    .join(', ');

function endpointsText({ state }: AppsContext, service: Service): string {
  const { ready, all } = countEndpoints(state, keyIn(service));
  return all === 0 ? TEXT.lists.noEndpoints : TEXT.lists.endpoints(ready, all);
}

function barOf(
  context: AppsContext,
  service: Service,
  app: App | undefined,
  lines: Blocks,
): Card & { readonly behaviour: Behaviour } {
  const key = keyIn(service);
  const isBad = isSilent(context, service, app) && !isStarting(context, app);
  const paint = { ...emphasisOf(context, key, isBad), isDashed: service.spec.clusterIP === 'None' };
  const behaviour = {
    ...objectBehaviour(context, key, [typeOf(service), endpointsText(context, service)]),
    aliases: app ? [`port/${app.key}`] : [],
    opens: context.hasControls ? `idea/request/${key}` : undefined,
  };
  return { ...serviceBar(app?.colour ?? SYSTEM_COLOUR, lines, paint), behaviour };
}

function portsText({ map }: AppsContext, service: Service): string {
  if (service.spec.type === 'NodePort') return nodePortText(service, 1);
  const key = keyIn(service);
  const called = [...map.calls, ...map.entrances].flatMap((one) => (one.service === key ? one.port : []));
  return [isOpenToOutside(service) && typeOf(service), portsOf(service, called, 1)].filter(Boolean).join(' ');
}

const headOf = (context: AppsContext, service: Service): Block =>
  line([optional(1, note('Service', INK)), strong(service.metadata.name)], [note(portsText(context, service), INK)]);

const MOST_STUBS = 5;
const WIDEST_BAR = 230;

/** The first Service has the bar, and each of the others a stub beside it. A name that the card has too is left out. */
export function closedBars(context: AppsContext, [first, ...others]: readonly Service[], app: App): Block[] {
  if (first === undefined) return [];
  const ports = portsText(context, first);
  const brief = isOpenToOutside(first) ? line([note(ports, INK)]) : line([note('Service', INK)], [note(ports, INK)]);
  const named = headOf(context, first);
  const hasName = first.metadata.name !== app.object.metadata.name && (named.width <= WIDEST_BAR || !context.isLarge);
  const stub: Block = {
    width: 6,
    height: LINE_HEIGHT,
    draw: (area) => signOf('service').draw(area.x - 4.5, centre(area).y),
  };
  const bars = [
    barOf(context, first, app, [hasName ? { ...named, width: Math.min(named.width, WIDEST_BAR) } : brief]),
    ...others
      .filter((one, i) => i < MOST_STUBS || isWanted(context, keyIn(one)))
      .map((one) => barOf(context, one, app, [stub])),
  ];
  return [
    beside(
      bars.map((bar) => boxed(bar.behaviour, bar)),
      1,
      0,
    ),
  ];
}

/** The first Service also shows its selector and its endpoints. */
export function openBars(context: AppsContext, services: readonly Service[], app: App, width: number): Block[] {
  return services.map((service, i) => {
    const key = keyIn(service);
    const address = service.spec.clusterIP === 'None' ? typeOf(service) : service.spec.clusterIP;
    const bar = barOf(context, service, app, [
      gap(2),
      headOf(context, service),
      i === 0 && sentence(`${WORDS.service.selects} ${selectorOf(service)}`, width, INK),
      i === 0 &&
        (changeBlock(context.changes.get(key), key) ??
          line([note(endpointsText(context, service), INK)], [address && optional(1, note(address, INK))])),
      gap(2),
    ]);
    return boxed(bar.behaviour, bar);
  });
}

/** A Service that selects no workload, or whose namespace is folded. */
export function serviceCard(context: AppsContext, service: Service, width: number, problems: Blocks): Card {
  const app = context.apps.of(keyIn(service));
  const why = app ? WORDS.service.elsewhere(service.metadata.namespace ?? '') : whyAlone(context, service);
  const head = headOf(context, service);
  return barOf(context, service, app, [
    gap(3),
    { ...head, width: Math.min(head.width, width) },
    sentence(why, width, INK),
    ...problems,
    gap(3),
  ]);
}

function whyAlone(context: AppsContext, service: Service): string {
  // A lesson's stop may leave its workload out.
  if (countEndpoints(context.state, keyIn(service)).all > 0) return endpointsText(context, service);
  if (service.spec.externalName) return WORDS.service.alias(service.spec.externalName);
  return selectorOf(service) ? WORDS.service.noMatch(selectorOf(service)) : WORDS.service.noSelector;
}
