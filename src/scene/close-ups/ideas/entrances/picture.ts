/** The type of a Service decides who can reach it: each type opens one more way in. */

import type { Service } from '../../../../model/api/generated/types.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import type { Act } from '../../../../model/protocol/act.ts';
import { SOFT } from '../../../kit/colours.ts';
import { point, rect } from '../../../kit/geometry.ts';
import { attemptOf, doing, patch } from '../../../kit/sheet/acts.ts';
import { button, choosing, note, segments, wasTried } from '../../../kit/sheet/controls.ts';
import type { Picture, Sheet } from '../../../kit/sheet/sheet.ts';
import { serviceSubject } from '../../../kit/sheet/subjects.ts';
import { captioned, named, TITLE, text } from '../../../kit/sheet/type.ts';
import { isFar } from '../../../kit/staging.ts';
import { EXAMPLES } from './examples.ts';
import { addGates } from './gates.ts';
import { addNodes, nodesToShow } from './nodes.ts';
import { addOrder } from './order.ts';
import { TEXT } from './text.ts';
import { hasCloud, isHeadless, tryingAll, usersOf, type Way, waysOf } from './ways.ts';

export const picture: Picture = { draw, speed: 5, examples: EXAMPLES };

const TYPES = ['ClusterIP', 'NodePort', 'LoadBalancer'] as const;
const POLICIES = ['Cluster', 'Local'] as const;

function draw(sheet: Sheet): void {
  const service = serviceSubject(sheet, TEXT.lack, ({ spec }) =>
    spec?.type === 'ExternalName' ? 0 : spec?.type === 'ClusterIP' ? 1 : 1.2,
  );
  if (service === undefined) return;
  const { externalTrafficPolicy: policy, ports } = service.spec ?? {};
  const arrangement = sheet.choice('arrangement') ?? (policy === 'Local' ? 'nodes' : 'gates');
  if (arrangement === 'nodes' && ports?.[0]?.nodePort !== undefined) drawNodes(sheet, service);
  else drawGates(sheet, service);
}

const stripOf = (sheet: Sheet) => sheet.by(rect(270, 16, 420, 56), rect(4, 4, 472, 50));

function drawGates(sheet: Sheet, service: Service): void {
  const { name } = service.metadata;
  const type = service.spec?.type ?? 'ClusterIP';
  const ways = waysOf(sheet, service);
  if (ways[2] && sheet.focus.only?.includes('cloud') && hasCloud(sheet) && !sheet.isNarrow)
    addOrder(sheet, service, ways[2]);
  else {
    addGates(sheet, service, ways);
    addTypes(sheet, service, ways);
  }
  if (isHeadless(service)) sheet.say(TEXT.leadHeadless(name), TEXT.restHeadless);
  else if (ways[2]?.isPending)
    sheet.say(TEXT.leadPending(name), hasCloud(sheet) ? TEXT.restCreating : TEXT.restPending);
  else sheet.say(TEXT.lead(name, type), type === 'LoadBalancer' ? TEXT.restBalancer : TEXT.rest);
}

function addTypes(sheet: Sheet, service: Service, ways: readonly Way[]): void {
  const key = keyIn(service);
  const type = service.spec?.type ?? 'ClusterIP';
  const strip = stripOf(sheet);
  const next = TYPES[TYPES.indexOf(type as 'NodePort') + 1];
  if (isHeadless(service))
    sheet.add(
      'headless',
      named(point(12, sheet.by(44, 30)), 'clusterIP:', 'None', { width: 400, size: TITLE, align: 'start' }),
    );
  else {
    if (!sheet.isNarrow)
      sheet.add(
        'type-name',
        captioned(point(12, 44), TEXT.question, TEXT.type, { width: 250, size: 28, align: 'start' }),
      );
    const choices = TYPES.map((one) => ({
      id: one,
      caption: one,
      isChosen: one === type,
      action: doing(patch(key, { spec: { type: one } }, 'merge'), one),
    }));
    segments(sheet, 'type', strip, choices);
  }
  const corner = sheet.by(point(948, 44), point(474, 82));
  if (usersOf(sheet, service).length === 0)
    button(sheet, 'send', corner, TEXT.send, doing(tryingAll(sheet, service)), { isPrimary: true, align: 'end' });
  else if (next !== undefined && !isHeadless(service) && !wasTried(sheet, next)) {
    const x = strip.x + strip.width * (next === 'NodePort' ? 0.45 : 0.8);
    note(sheet, next, point(x, strip.y + strip.height - 6), TEXT.tryType(next), { side: 'below', width: 280 });
  } else if (ways[1]?.address !== undefined && !isFar(sheet.focus))
    button(sheet, 'nodes', corner, TEXT.showNodes, choosing('arrangement', 'nodes'), { align: 'end' });
}

function drawNodes(sheet: Sheet, service: Service): void {
  const key = keyIn(service);
  const policy = service.spec?.externalTrafficPolicy;
  addNodes(sheet, service);
  const strip = sheet.by(rect(270, 16, 440, 56), rect(4, 4, 472, 50));
  sheet.add(
    'policy-name',
    text(sheet.by(point(12, 44), point(8, 72)), 'externalTrafficPolicy', {
      width: 250,
      isMono: true,
      colour: SOFT,
      align: 'start',
    }),
  );
  const choices = POLICIES.map((one) => {
    const attempt = attemptOf(patch(key, { spec: { externalTrafficPolicy: one } }, 'merge'), 'policy');
    const action = { do: 'acts', ...attempt, choices: { ...attempt.choices, arrangement: 'nodes' } } as const;
    return { id: one, caption: TEXT.policy[one], isChosen: one === policy, action };
  });
  segments(sheet, 'policy', strip, choices);
  const asking = usersOf(sheet, service).map(({ spec }) => spec.via);
  const missing = nodesToShow(sheet, service).filter((node) => !asking.includes(node));
  const acts = missing.map(
    (via): Act => ({ act: 'ask', users: { name: via, to: key, via, perSecond: 0.4, patienceMs: 1_000 } }),
  );
  const corner = sheet.by(point(948, 44), point(474, 110));
  if (acts.length > 0 && sheet.canAct)
    button(sheet, 'send', corner, TEXT.send, doing(acts), { isPrimary: true, align: 'end', width: 230 });
  else if (sheet.canAct && !wasTried(sheet, 'policy'))
    note(sheet, 'policy', sheet.by(point(712, 44), point(380, 54)), TEXT.tryPolicy, {
      side: sheet.by('right', 'below'),
      width: 190,
      lines: 2,
    });
  else button(sheet, 'gates', corner, TEXT.showTypes, choosing('arrangement', 'gates'), { align: 'end', width: 230 });
  sheet.say(
    policy === 'Local' ? TEXT.leadLocal : TEXT.leadCluster,
    policy === 'Local' ? TEXT.restLocal : TEXT.restCluster,
  );
}
