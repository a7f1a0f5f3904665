/** A pod can only do so much. What it cannot do waits in its queue, and so do its probes. */
import { meanWaitOf, type Strain } from '../../../../model/pictures/load.ts';
import { mainUsers } from '../../../../model/traffic/requests.ts';
import { BAD } from '../../../kit/colours.ts';
import { centre, point, rect } from '../../../kit/geometry.ts';
import { doing, scale } from '../../../kit/sheet/acts.ts';
import { button } from '../../../kit/sheet/controls.ts';
import { addCrowd, type Crowd, crowdOf } from '../../../kit/sheet/crowd.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { addLoadChart, SLOW_MS } from '../../../kit/sheet/load-chart.ts';
import { addQuestion } from '../../../kit/sheet/question.ts';
import { pill } from '../../../kit/sheet/shapes.ts';
import type { Picture, Sheet } from '../../../kit/sheet/sheet.ts';
import { appOf, appSubject } from '../../../kit/sheet/subjects.ts';
import { BODY, text } from '../../../kit/sheet/type.ts';
import { includes } from '../../../kit/staging.ts';
import { EXAMPLES } from './examples.ts';
import { addQueues, QUEUE } from './queues.ts';
import { gaugeOf, type Row, rowsOf } from './rows.ts';
import { addStrain, isExhausted, strainOf } from './shared.ts';
import { TEXT } from './text.ts';

export const picture: Picture = { draw, speed: 2, examples: EXAMPLES };

const SECONDS = 60;

function draw(sheet: Sheet): void {
  const asked = appOf(sheet, mainUsers(sheet.state.users)?.service ?? '');
  const app = appSubject(sheet, TEXT.lack, (one) => (one === asked ? 2 : 1));
  if (app === undefined) return;
  const crowd = crowdOf(sheet, app, SECONDS);
  const { rows, more } = rowsOf(sheet, app, crowd);
  const strain = strainOf(sheet);
  const hasChart = includes(sheet.focus, 'chart');
  // In a lesson the slider may be missing, and its room is given to the pods.
  const top = sheet.offers('rate') ? 176 : 134;
  const [y, end] = sheet.by([strain ? 132 : 84, hasChart ? 360 : 480], [top + (strain ? 78 : 28), 484]);
  const area = rect(sheet.by(188, 8), y, sheet.by(764, 464), end - y);
  addQuestion(sheet, TEXT.question, sheet.width - sheet.by(220, 72));
  const { replicas } = (app.object as { spec?: { replicas?: number } }).spec ?? {};
  if (replicas !== undefined)
    button(sheet, 'add', point(sheet.width - 6, 24), sheet.by(TEXT.add, ''), doing(scale(app.key, replicas + 1)), {
      glyph: GLYPHS.plus,
      label: TEXT.add,
      align: 'end',
      width: 200,
    });
  const senders = sheet.by(rect(8, 52, 180, hasChart ? 300 : 420), rect(8, 44, 464, top - 48));
  const gauge = gaugeOf(sheet, rows);
  // It is not the users who call an API server.
  if (gauge !== 'seats') addCrowd(sheet, crowd, senders);
  else
    sheet.add(
      'clients',
      pill(sheet.by(point(area.x, centre(area).y), point(8, top)), TEXT.clients, {
        width: sheet.by(176, 440),
        lines: sheet.by(4, 1),
        align: sheet.by('end', 'start'),
      }),
    );
  if (strain) addStrain(sheet, strain, sheet.by(rect(272, 54, 680, 48), rect(36, top, 436, 48)));
  const below = addQueues(sheet, app, crowd, rows, gauge, area);
  const name = more > 0 ? TEXT.more(app.object.metadata.name, more) : app.object.metadata.name;
  if (rows.length > 0) sheet.add('name', text(below, name, { width: sheet.by(380, 250), isBold: true, isName: true }));
  if (rows.length === 0)
    sheet.add('none', text(centre(area), TEXT.noPods, { width: area.width, size: BODY, colour: BAD }));
  if (hasChart) addLoadChart(sheet, sheet.by(rect(8, 392, 944, 146), rect(4, 514, 472, 144)), crowd.history, SECONDS);
  const stage =
    gauge === 'seats' && rows.some(({ trouble }) => trouble === 'down') ? 'down' : stageOf(rows, crowd, strain);
  const slowedBy = rows.find(({ load }) => load && load.queued >= QUEUE)?.load?.slowedBy;
  sheet.say(TEXT.lead(stage), stage === 'queueing' && slowedBy ? TEXT.slowedBy[slowedBy] : TEXT.rest(stage));
}

function stageOf(rows: readonly Row[], { latest }: Crowd, strain: Strain | undefined): string {
  const trouble = (['killed', 'outOfMemory', 'ignored'] as const).find((one) =>
    rows.some((row) => row.trouble === one),
  );
  if (trouble) return trouble;
  if (strain && isExhausted(strain) && strain.what !== 'cpu') return strain.what;
  if (rows.some(({ load }) => load?.probe?.failures)) return 'probed';
  if (rows.some(({ load }) => load && load.queued >= QUEUE)) return 'queueing';
  if (latest.unanswered > 0) return 'failing';
  return latest.sent === 0 ? 'idle' : meanWaitOf(latest) > SLOW_MS ? 'slow' : 'fine';
}
