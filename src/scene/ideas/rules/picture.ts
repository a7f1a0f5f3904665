/** A Service is no proxy: it is a few rules on the caller's own node, which pick a pod for each new connection. */
import type { Deployment } from '../../../model/api/generated/types.ts';
import { shortHost } from '../../../model/short-host.ts';
import { keyOfObject } from '../../apps.ts';
import { point, right } from '../../geometry.ts';
import { doing, scale } from '../kit/acts.ts';
import { SERVICE } from '../kit/colours.ts';
import { button, note, toggle } from '../kit/controls.ts';
import { GLYPHS } from '../kit/glyphs.ts';
import { shifted } from '../kit/marks.ts';
import { addNode } from '../kit/nodes.ts';
import { pill } from '../kit/shapes.ts';
import type { Picture, Sheet } from '../kit/sheet.ts';
import { addSender } from '../kit/traffic.ts';
import { BODY, SMALL, text } from '../kit/type.ts';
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
  addSender(sheet, sender, places.sender, sheet.by(76, 64));
  addHeading(sheet, table);
  addRows(sheet, table);
  addControls(sheet, table);
  const [name, host] = [service.metadata.name, shortHost(node)];
  if (tree === undefined) sheet.say(TEXT.leadNone(name, host), TEXT.restNone);
  else if (kept !== undefined) sheet.say(TEXT.leadKept, TEXT.restKept);
  else if (total === 0) sheet.say(TEXT.leadEmpty(name), TEXT.restEmpty);
  else
    sheet.say(
      TEXT.lead(name, host),
      tree.stickySeconds > 0 ? TEXT.restSticky : isNftables ? TEXT.restNftables : TEXT.restIptables,
    );
}

function addHeading(sheet: Sheet, { service, kept, isFresh, isNftables, total, tree }: RuleTable): void {
  const { sender, tray } = layoutOf(sheet);
  const at = shifted(sender, sheet.by(54, 42), sheet.by(-28, -24));
  const style = { width: right(tray) - at.x - 8, align: 'start', size: BODY } as const;
  sheet.add(
    keyOfObject(service),
    [
      text(at, TEXT.calls(service.metadata.name), { ...style, isBold: true, isName: true, colour: SERVICE }),
      text(shifted(at, 0, 26), sheet.isNarrow ? TEXT.onlyRules : TEXT.noProxy, {
        ...style,
        size: sheet.by(BODY, SMALL),
      }),
    ],
    {
      label: `Service ${service.metadata.name}`,
      tooltip: service.spec?.clusterIP,
      selects: { type: 'object', key: keyOfObject(service) },
    },
  );
  const place = sheet.by(point(136, 128), point(84, 182));
  const room = { width: sheet.by(390, 390), align: 'start' } as const;
  if (kept !== undefined)
    sheet.add(
      'remark',
      pill(sheet.by(point(140, 112), point(76, 170)), TEXT.remembered, { ...room, width: sheet.by(420, 262) }),
    );
  else if (isFresh)
    sheet.add('remark', pill(shifted(place, 0, sheet.by(-18, -10)), TEXT.rewritten, { ...room, tone: 'good' }));
  else if (tree?.stickySeconds) sheet.add('remark', pill(shifted(place, 0, sheet.by(-18, -10)), TEXT.sticky, room));
  else if (isNftables && total > 0)
    sheet.add('remark', pill(shifted(place, 0, sheet.by(-18, -10)), TEXT.draws(total - 1), room));
}

function addControls(sheet: Sheet, { service, users, sender, requests, total }: RuleTable): void {
  if (!sheet.canAct) return;
  const key = keyOfObject(service);
  const app = sheet.apps.of(key);
  const replicas = (app?.object as Deployment | undefined)?.spec?.replicas;
  if (app !== undefined && replicas !== undefined) {
    const [y, x] = [sheet.by(34, 28), sheet.width - 38];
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
  const at = sheet.by(point(560, 506), point(12, 632));
  if (users?.isAsking && !users.isScript) {
    const keepAlive = !users.spec.keepAlive;
    toggle(
      sheet,
      'keep',
      at,
      !keepAlive,
      TEXT.keep,
      doing({ act: 'ask', users: { ...users.spec, keepAlive } }),
      sheet.by(390, 460),
    );
  } else if (requests.length === 0 || !users?.isAsking)
    button(sheet, 'send', at, TEXT.send, doing({ act: 'ask', users: { from: sender, to: key, perSecond: 4 } }), {
      isPrimary: true,
      align: 'start',
    });
}
