/** A Service is no proxy: it is a few rules on the caller's own node, which pick a pod for each new connection. */

import type { Deployment } from '../../../../model/api/generated/types.ts';
import { shortHost } from '../../../../model/machines/short-host.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import { BRAND, SOFT } from '../../../kit/colours.ts';
import { bottom, centre, point, rect, right } from '../../../kit/geometry.ts';
import { doing, scale } from '../../../kit/sheet/acts.ts';
import { ON_NODE_BAR, TRAY } from '../../../kit/sheet/colours.ts';
import { button, note, toggle, wasTried } from '../../../kit/sheet/controls.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { arrow, box, shifted } from '../../../kit/sheet/marks.ts';
import { addNode, BAR_HEIGHT, nodeName } from '../../../kit/sheet/nodes.ts';
import { addQuestion } from '../../../kit/sheet/question.ts';
import { addLoosePods, releasedBy } from '../../../kit/sheet/released-pods.ts';
import { part } from '../../../kit/sheet/shapes.ts';
import type { Picture, Sheet } from '../../../kit/sheet/sheet.ts';
import { addSender } from '../../../kit/sheet/traffic.ts';
import { BODY, text } from '../../../kit/sheet/type.ts';
import { isFar } from '../../../kit/staging.ts';
import { EXAMPLES } from './examples.ts';
import { addRows, layoutOf } from './rows.ts';
import { type RuleTable, tableOf } from './table.ts';
import { TEXT } from './text.ts';

export const picture: Picture = { draw, speed: 1, examples: EXAMPLES };

function draw(sheet: Sheet): void {
  const table = tableOf(sheet);
  if (table === undefined) return;
  const { node, sender, service, total, kept, isNftables, tree } = table;
  const places = layoutOf(sheet);
  addNode(sheet, node, places.tray);
  if (!sheet.isNarrow && total > 0 && shortHost(node).length < 14 && sheet.state.machine(node)?.powered) {
    const corner = point(right(places.tray) - 76, bottom(places.tray) - BAR_HEIGHT / 2);
    sheet.add('copies', text(corner, TEXT.copies, { width: 280, align: 'end', isBold: true, colour: ON_NODE_BAR }));
  }
  addSender(sheet, sender, places.sender, sheet.by(76, 64));
  if (!sheet.isNarrow)
    sheet.add('caller', text(shifted(places.sender, 0, 58), TEXT.caller, { width: 110, isBold: true }));
  addQuestion(sheet, TEXT.question, sheet.by(500, 464));
  addList(sheet, table);
  addRows(sheet, table);
  addReleased(sheet, table);
  addControls(sheet, table);
  const name = service.metadata.name;
  const host = nodeName(sheet, node);
  if (tree === undefined) sheet.say(TEXT.leadNone(name, host), TEXT.restNone);
  else if (kept !== undefined) sheet.say(TEXT.leadKept, TEXT.restKept);
  else if (total === 0) sheet.say(TEXT.leadEmpty(name), TEXT.restEmpty);
  else
    sheet.say(
      TEXT.lead(name, host),
      tree.stickySeconds > 0 ? TEXT.restSticky : isNftables ? TEXT.restNftables : TEXT.restIptables,
    );
}

/** The Service is nothing but this list, and kube-proxy keeps it in step with the pods. */
function addList(sheet: Sheet, { service, isFresh, isStopped, tree, total }: RuleTable): void {
  const { panel, proxy, pod } = layoutOf(sheet);
  const key = keyIn(service);
  const { name } = service.metadata;
  const at = shifted(panel, sheet.by(18, 70), sheet.by(24, 20));
  const style = { width: right(panel) - at.x - 8, size: BODY, align: 'start', isBold: true, isName: true } as const;
  const address = { width: 190, align: 'start', isMono: true, isName: true, isBold: true } as const;
  sheet.backdrop(
    key,
    [
      box(panel, { radius: 24, fill: TRAY, stroke: SOFT }),
      text(at, sheet.isNarrow ? `Service ${name}` : TEXT.list(name), { ...style, colour: SOFT }),
      !sheet.isNarrow && text(shifted(at, 0, 27), service.spec?.clusterIP ?? '', address),
    ],
    { label: `Service ${name}`, tooltip: service.spec?.clusterIP, selects: { type: 'object', key } },
  );
  const { x } = centre(proxy);
  if (isStopped) {
    sheet.add('kube-proxy', part(proxy, 'kube-proxy', { job: TEXT.stopped, mode: 'down' }));
    return;
  }
  const job = isFresh && tree !== undefined ? TEXT.rewritten : TEXT.writes;
  sheet.add('kube-proxy', part(proxy, 'kube-proxy', { job, mode: isFresh ? 'acting' : 'idle' }));
  sheet.lines(
    'writes',
    arrow([point(x, proxy.y), point(x, bottom(panel) + 2)], isFresh ? BRAND : SOFT, isFresh ? 6 : 3.5),
  );
  if (!sheet.isNarrow && isFresh && total > 0 && !isFar(sheet.focus))
    sheet.add(
      'recount',
      text(point(pod + 54, 88), TEXT.recount, { width: 200, align: 'start', colour: BRAND, isBold: true }),
    );
}

/** On the wall, the place of the controls is free for pods that still run, but have left the Service. */
function addReleased(sheet: Sheet, { service, rows }: RuleTable): void {
  const app = sheet.apps.of(keyIn(service));
  if (app === undefined || sheet.isNarrow || !isFar(sheet.focus)) return;
  const unlisted = releasedBy(sheet, app).filter((pod) => !rows.some((row) => row.pod === keyIn(pod)));
  addLoosePods(sheet, unlisted, rect(630, 420, 140, 76), TEXT.noRule);
}

function addControls(sheet: Sheet, { service, users, sender, requests, total }: RuleTable): void {
  if (!sheet.canAct) return;
  const key = keyIn(service);
  const app = sheet.apps.of(key);
  const replicas = (app?.object as Deployment | undefined)?.spec?.replicas;
  if (app !== undefined && replicas !== undefined) {
    const y = sheet.by(26, 68);
    const x = sheet.width - 38;
    const fewer = point(x - 166, y);
    if (replicas > 0)
      button(sheet, 'fewer', fewer, '', doing(scale(app.key, replicas - 1), 'scale'), {
        glyph: GLYPHS.minus,
        label: TEXT.fewer,
      });
    sheet.add('replicas', text(point(x - 83, y), TEXT.pods(replicas), { width: 108, size: BODY, isBold: true }));
    button(sheet, 'add', point(x, y), '', doing(scale(app.key, replicas + 1), 'scale'), {
      glyph: GLYPHS.plus,
      label: TEXT.add,
    });
    if (replicas === 0) note(sheet, 'scale', point(x - 140, y), TEXT.tryAdd, { side: 'left', width: 230 });
    else if (total > 1)
      note(sheet, 'scale', shifted(fewer, -28), TEXT.tryFewer, { side: 'left', width: sheet.by(184, 230) });
  }
  const at = sheet.by(point(640, 508), point(12, 632));
  if (users?.isAsking && !users.isScript) {
    const keepAlive = !users.spec.keepAlive;
    // It is a second idea, so it comes after the first has been tried.
    if (keepAlive && replicas !== undefined && !wasTried(sheet, 'scale') && !wasTried(sheet, 'keep')) return;
    if (keepAlive && !sheet.isNarrow)
      note(sheet, 'keep', shifted(at, 200, -26), TEXT.tryKeep, { side: 'above', width: 200 });
    toggle(
      sheet,
      'keep',
      at,
      !keepAlive,
      TEXT.keep,
      doing({ act: 'ask', users: { ...users.spec, keepAlive } }, 'keep'),
      sheet.by(316, 460),
    );
  } else if (requests.length === 0 || !users?.isAsking)
    button(sheet, 'send', at, TEXT.send, doing({ act: 'ask', users: { from: sender, to: key, perSecond: 4 } }), {
      isPrimary: true,
      align: 'start',
    });
}
