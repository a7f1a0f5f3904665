/** You say how many you want, and a controller keeps comparing that with what exists. */
import type { Pod } from '../../../../model/api/generated/types.ts';
import { keyIn, splitKey } from '../../../../model/objects/keys.ts';
import { podState } from '../../../../model/pods/pod-status.ts';
import { aroundName } from '../../../../words/around-name.ts';
import { textWidth } from '../../../kit/drawing/measure.ts';
import { point, rect } from '../../../kit/geometry.ts';
import { doing } from '../../../kit/sheet/acts.ts';
import { button, note } from '../../../kit/sheet/controls.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { addQuestion } from '../../../kit/sheet/question.ts';
import { addLoosePods, releasedBy } from '../../../kit/sheet/released-pods.ts';
import { grouping, pill } from '../../../kit/sheet/shapes.ts';
import type { Picture, Sheet } from '../../../kit/sheet/sheet.ts';
import { BODY, SMALL } from '../../../kit/sheet/type.ts';
import { crash } from '../../../kit/sheet/workloads.ts';
import { addController, addDesired, addNoController } from './controller.ts';
import { EXAMPLES } from './examples.ts';
import { findSubject, isOperated, type Loop, loopOf, TOLD_MS } from './loop.ts';
import { drawOperator } from './operator.ts';
import { drawGoneParent } from './operator-gone.ts';
import { TEXT } from './text.ts';
import { addEmptyPlace, addGone, addThings, groupOf } from './things.ts';

export const picture: Picture = { draw, drawGone: drawGoneParent, speed: 1, examples: EXAMPLES };

function draw(sheet: Sheet): void {
  if (drawLostPod(sheet)) return;
  const object = findSubject(sheet);
  if (object === undefined) return;
  if (isOperated(sheet, object)) {
    drawOperator(sheet, object);
    return;
  }
  const loop = loopOf(sheet, object);
  const key = keyIn(object);
  // A Service does not contain what its controller counts.
  const { of = 'pods', actual = 0 } = loop.comparison ?? {};
  const owner = object.kind === 'Deployment' ? aroundName(TEXT.ofDeployment) : object.kind;
  const [kind, name] = loop.app ? [owner, object.metadata.name] : [TEXT.actual, TEXT.units[of](actual)];
  sheet.backdrop(`group/${key}`, grouping(groupOf(sheet), kind, name), {
    label: `${object.kind} ${object.metadata.name}`,
    selects: { type: 'object', key },
  });
  if (!sheet.isNarrow && loop.app) addQuestion(sheet, TEXT.question, 390);
  const target = addThings(sheet, loop);
  addGone(sheet, loop);
  if (!sheet.isNarrow && loop.app)
    addLoosePods(sheet, releasedBy(sheet, loop.app), rect(822, 48, 136, 72), TEXT.noOwner);
  if (loop.controller === undefined) {
    addNoController(sheet);
    if (loop.things.length === 0) addEmptyPlace(sheet);
  } else {
    addDesired(sheet, loop);
    addController(sheet, loop);
  }
  const clearOfTitle =
    278 +
    textWidth(`${kind} ${name}`, { size: BODY, isBold: true }) +
    textWidth(TEXT.tryDelete, { size: SMALL, isBold: true }) / 2;
  if (target !== undefined && loop.restarted === undefined)
    note(
      sheet,
      'delete',
      sheet.by(target.x > clearOfTitle ? target : point(640, 60), point(Math.max(240, target.x), 530)),
      TEXT.tryDelete,
      {
        side: sheet.by('above', 'below'),
        width: 330,
      },
    );
  const running = (loop.things as Pod[]).find((one) => one.kind === 'Pod' && podState(one).look === 'running');
  const at = sheet.by(point(956, 506), point(476, 630));
  if (loop.restarted !== undefined)
    sheet.add(
      'restart',
      pill(sheet.by(point(954, 24), point(476, 618)), TEXT.byKubelet, {
        tone: 'warn',
        width: sheet.by(540, 330),
        lines: sheet.by(1, 3),
        align: 'end',
      }),
      { layer: 'control' },
    );
  if (running !== undefined && (loop.restarted === undefined || !sheet.isNarrow))
    button(sheet, 'crash', at, TEXT.crash, doing(crash(running), 'delete'), {
      glyph: GLYPHS.zap,
      align: 'end',
      width: 270,
    });
  describe(sheet, loop);
}

/** A bare pod that the reader has deleted is no object any more, but its absence is the point. */
function drawLostPod(sheet: Sheet): boolean {
  const key = sheet.choice('bare');
  if (key === undefined || sheet.state.object(key) !== undefined) return false;
  const { namespace, name } = splitKey(key);
  const lives = (sheet.ask('podLives', { namespace, prefix: name }) ?? []).filter((one) => one.key === key);
  const isOld = lives.every(({ goneAt = sheet.state.now }) => sheet.state.now - goneAt > TOLD_MS);
  if (isOld && sheet.apps.all.some(({ isSystem }) => !isSystem)) return false;
  sheet.backdrop('group', grouping(groupOf(sheet), 'Pod', name));
  addEmptyPlace(sheet);
  addGone(sheet, { lives, things: [] }, true);
  addNoController(sheet);
  sheet.say(TEXT.say.lost, TEXT.say.bareRest);
  return true;
}

function describe(sheet: Sheet, { controller, isDown, comparison, correction, restarted, isUpdating }: Loop): void {
  const { say } = TEXT;
  if (controller === undefined) sheet.say(say.bare, say.bareRest);
  else if (isDown) sheet.say(say.down, say.downRest);
  else if (comparison === undefined) sheet.say(say.loop);
  else if (restarted !== undefined) sheet.say(say.restarted, say.restartedRest);
  else if (correction !== undefined)
    sheet.say(say[correction.did](correction.counted, comparison.desired, correction.pods.length), say.loop);
  else sheet.say(say.compared(comparison.desired, comparison.actual), isUpdating ? say.updating : say.loop);
}
