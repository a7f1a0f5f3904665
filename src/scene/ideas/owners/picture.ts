/** Three kinds of workload side by side: what their pods are tied to shows in what comes back after a deletion. */
import type { Act } from '../../../model/act.ts';
import { keyOfObject } from '../../apps.ts';
import { OUTLINE, SOFT, SURFACE } from '../../colours.ts';
import { centre, point, type Rect, rect, right } from '../../geometry.ts';
import { doing, patch, remove } from '../kit/acts.ts';
import { button, note, wasTried } from '../kit/controls.ts';
import { GLYPHS } from '../kit/glyphs.ts';
import { box, line } from '../kit/marks.ts';
import type { Picture, Sheet } from '../kit/sheet.ts';
import { appSubject } from '../kit/subjects.ts';
import { BODY, text } from '../kit/type.ts';
import { isActive } from '../kit/workloads.ts';
import { EXAMPLES } from './examples.ts';
import { addOutcome, remarkOf } from './outcome.ts';
import { addPlaces } from './places.ts';
import { KINDS, type Kind, type Row, rowsOf } from './rows.ts';
import { TEXT } from './text.ts';

export const picture: Picture = { draw, speed: 1, examples: EXAMPLES };

function draw(sheet: Sheet): void {
  const subject = appSubject(sheet, TEXT.lack, ({ object }) => KINDS.includes(object.kind as Kind));
  if (subject === undefined) return;
  const rows = rowsOf(sheet, subject);
  for (const [i, row] of rows.entries())
    addRow(sheet, row, sheet.by(rect(2, 2 + i * 161, 956, 154), rect(2, 2 + i * 200, 476, 194)));
  addControls(sheet, rows);
  const remarked = rows.find(remarkOf);
  if (remarked?.waiting) sheet.say(TEXT.say.order);
  else if (remarked) sheet.say(TEXT.say.excluded);
  else sheet.say(TEXT.say.lead, TEXT.say.rest);
}

function addRow(sheet: Sheet, row: Row, area: Rect): void {
  const { kind, app } = row;
  const { x, y, height } = area;
  const pods = sheet.by(rect(x + 232, y + 2, 448, 150), rect(x + 4, y + 40, 282, 150));
  const outcome = sheet.by(rect(right(pods) + 8, y, 266, height), rect(right(pods), y + 40, 190, 150));
  const meaning = { size: sheet.by(23, BODY), isBold: true, align: 'start', lines: sheet.by(3, 1) } as const;
  sheet.backdrop(
    `row/${kind}`,
    [
      box(area, { radius: 20, fill: SURFACE, stroke: OUTLINE, strokeWidth: 2, isDashed: app === undefined }),
      text(sheet.by(point(x + 18, y + 80), point(x + 14, y + 24)), TEXT.meanings[kind], {
        ...meaning,
        width: sheet.by(212, 322),
        grows: 'up',
      }),
      text(sheet.by(point(x + 18, y + 112), point(right(area) - 14, y + 24)), kind, {
        ...{ width: sheet.by(200, 124), size: BODY, colour: SOFT, align: sheet.by('start', 'end') },
      }),
      app &&
        !sheet.isNarrow &&
        line([point(outcome.x, y + 16), point(outcome.x, y + height - 16)], { stroke: OUTLINE, strokeWidth: 1.5 }),
    ],
    app && {
      label: `${kind} ${app.object.metadata.name}`,
      tooltip: app.object.metadata.name,
      selects: { type: 'object', key: app.key },
    },
  );
  if (row.places.length === 0)
    sheet.add(
      `none/${kind}`,
      text(centre(pods), app ? TEXT.noPods : TEXT.none, { width: pods.width - 20, colour: SOFT, lines: 2 }),
    );
  addPlaces(sheet, row, pods);
  addOutcome(sheet, row, outcome);
}

function addControls(sheet: Sheet, rows: readonly Row[]): void {
  const y = sheet.by(513, 632);
  const deletions = rows.flatMap(({ places }): Act[] => {
    const pods = places.flatMap(({ pod }) => (pod && isActive(pod) ? pod : []));
    const pod = pods[1] ?? pods[0];
    return pod ? [remove(keyOfObject(pod))] : [];
  });
  const hasNote = deletions.length > 0 && !wasTried(sheet, 'delete') && !rows.some(remarkOf);
  if (deletions.length > 0) {
    const options = { glyph: GLYPHS.trash, align: 'end', isPrimary: true, width: 284 } as const;
    const area = button(
      sheet,
      'delete',
      point(sheet.width - 2, y),
      TEXT.deleteEach,
      doing(deletions, 'delete'),
      options,
    );
    if (hasNote) note(sheet, 'delete', point(area.x, y), TEXT.tryIt, { side: 'left', width: 180 });
  }
  const { app, places = [] } = rows.at(-1) ?? {};
  if (app === undefined || (hasNote && sheet.isNarrow)) return;
  const [at, options] = [point(sheet.by(238, 2), y), { align: 'start', width: sheet.by(240, 188) } as const];
  if (places.some(({ exclusion }) => exclusion === 'taint')) {
    const tolerate = patch(app.key, { spec: { template: { spec: { tolerations: [{ operator: 'Exists' }] } } } });
    button(sheet, 'tolerate', at, TEXT.tolerate, doing(tolerate), options);
  } else
    button(sheet, 'add-node', at, TEXT.addNode, doing({ act: 'machine', command: { do: 'add' } }), {
      ...options,
      glyph: GLYPHS.plus,
    });
}
