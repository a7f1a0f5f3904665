/** Files last as long as the place that they are in: the container, the pod, or a PersistentVolume. */

import type { Node } from '../../../../model/api/generated/types.ts';
import { BAD, BAD_SURFACE, INK, mix, SOFT } from '../../../kit/colours.ts';
import { bottom, centre, point, type Rect, rect, right } from '../../../kit/geometry.ts';
import { doing, remove } from '../../../kit/sheet/acts.ts';
import { MANILA } from '../../../kit/sheet/colours.ts';
import { button, note, wasTried } from '../../../kit/sheet/controls.ts';
import { crate, crateSide } from '../../../kit/sheet/crate.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { box, type Drawing, line, ornament, shifted } from '../../../kit/sheet/marks.ts';
import { workersOf } from '../../../kit/sheet/nodes.ts';
import { addOpenedPod, card, containerName, crash, replacement, statusOf } from '../../../kit/sheet/opened-pod.ts';
import { tileOf } from '../../../kit/sheet/pods.ts';
import { addQuestion } from '../../../kit/sheet/question.ts';
import { pill } from '../../../kit/sheet/shapes.ts';
import type { Picture, Sheet } from '../../../kit/sheet/sheet.ts';
import { isJustCreated, isJustNow } from '../../../kit/sheet/slow-motion.ts';
import { livesOf } from '../../../kit/sheet/subjects.ts';
import { BODY, TITLE, text } from '../../../kit/sheet/type.ts';
import { includes, roomAround } from '../../../kit/staging.ts';
import { addBin, liftOf } from './bin.ts';
import { EXAMPLES } from './examples.ts';
import { addWriting, files, hasOutlived, isRunning } from './files.ts';
import { claimKey, isTiedDown, type Places, type PodPlace, placesOf } from './places.ts';
import { TEXT } from './text.ts';
import { addClaimed, claimArea } from './volume.ts';

/** A container that crashes again waits ten seconds and more for its restart. */
export const picture: Picture = { draw, speed: 3, examples: EXAMPLES };

function draw(sheet: Sheet): void {
  const places = placesOf(sheet);
  if (places === undefined) return;
  const { pod, own, scratch, claimed } = places;
  addQuestion(sheet, TEXT.question, sheet.by(400, 464));
  const left = claimed === undefined ? sheet.by(120, 0) : 6;
  const frame = sheet.by(rect(left, 56, 540, 344), rect(4, 44, 472, 236));
  const container = sheet.by(rect(left + 18, 114, scratch ? 240 : 504, 268), rect(16, 96, scratch ? 216 : 448, 172));
  const folder = sheet.by(rect(left + 278, 114, 244, 218), rect(248, 96, 216, 172));
  const app = sheet.apps.ofPod(pod);
  const isGap = places.formerPod !== undefined && app !== undefined && isJustCreated(sheet, pod, livesOf(sheet, app));
  const end = sheet.ask('containerRuns', containerName(pod, places.container))?.findLast((run) => run.end)?.end;
  const hasCrashed = !isGap && end !== undefined && end.exitCode !== 0 && isJustNow(sheet, end.at, 1.2);
  sheet.isSlowed = isGap || hasCrashed;
  if (!isGap) addOpenedPod(sheet, pod, frame, frame.width - (places.isNewPod ? 200 : 48));
  if (places.isNewPod && !isGap)
    sheet.add('new', pill(point(right(frame) - 22, frame.y + 28), TEXT.newPod, { width: 150, align: 'end' }));
  const wire = { stroke: INK, strokeWidth: 5 };
  const isPlaced = pod.spec.nodeName !== undefined && !isGap;
  if (isGap)
    sheet.add('gap', [
      box(frame, { radius: 34, stroke: SOFT, isDashed: true }),
      text(centre(frame), TEXT.gone, { width: frame.width - 40, size: TITLE, isBold: true }),
    ]);
  else if (!isPlaced) {
    const lacksNode = !claimed || claimed.volume !== undefined || closedNodeOf(sheet, places) !== undefined;
    const words = isTiedDown(places) ? TEXT.tiedDown : lacksNode ? TEXT.noNode : TEXT.waitsForVolume;
    const colour = isTiedDown(places) ? BAD : SOFT;
    const style = { width: frame.width - 60, lines: 4, size: 25, isBold: true, colour };
    sheet.add('waiting', text(point(centre(frame).x, centre(frame).y + 10), words, style));
  } else {
    if (hasCrashed)
      sheet.add('crashed', [
        box(container, { radius: 16, fill: BAD_SURFACE, stroke: BAD }),
        crate(shifted(centre(container), 0, -32), 104, 'dead', GLYPHS.x),
        text(shifted(centre(container), 0, 36), TEXT.crashed, {
          width: container.width - 12,
          size: BODY,
          isBold: true,
          colour: BAD,
        }),
      ]);
    else addPlace(sheet, places, 'own', container, own);
    if (scratch) {
      addPlace(sheet, places, 'scratch', folder, scratch);
      const { y } = centre(folder);
      sheet.lines('mount/scratch', line([point(right(container), y), point(folder.x, y)], wire));
    }
  }
  if (claimed) {
    const claim = claimArea(sheet);
    const { x } = centre(claim);
    const y = 358;
    const way = sheet.by(
      [point(right(isPlaced ? container : frame), y), point(claim.x, y)],
      [point(x, bottom(isPlaced ? container : frame)), point(x, claim.y)],
    );
    sheet.lines('mount/claim', line(way, isPlaced ? wire : { stroke: SOFT, isDashed: true }));
    addClaimed(sheet, places, claimed);
  }
  addBin(sheet, places, left);
  addControls(sheet, places, frame);
  const story = storyOf(places);
  const { lead, rest } = TEXT.stories[story];
  const tellsOfScratch = scratch && (story === 'replaced' || story === 'noClaim');
  sheet.say(lead, tellsOfScratch ? `${rest} ${TEXT.scratchGoes}` : rest);
}

const folderShape = (area: Rect): Drawing => [
  ornament(box(rect(area.x, area.y - 10, 84, 30), { radius: 8, fill: MANILA, stroke: INK })),
  box(area, { radius: 8, fill: mix(MANILA, 20), stroke: INK }),
];

function addPlace(sheet: Sheet, places: Places, kind: 'own' | 'scratch', area: Rect, place: PodPlace): void {
  const { x } = centre(area);
  const width = area.width - 12;
  const restarts = statusOf(places.pod, places.container)?.restartCount ?? 0;
  const { term } = TEXT.places[kind];
  const name = TEXT.places[kind][place.isSuccessor ? 'newName' : 'name'];
  const at = point(x, area.y + sheet.by(124, 94));
  sheet.add(
    place.id,
    [
      place.files === undefined ? card(area, false) : kind === 'own' ? crateSide(area) : folderShape(area),
      text(point(x, area.y + sheet.by(28, 20)), name, { width, size: sheet.by(23, BODY), isBold: true }),
      text(point(x, area.y + sheet.by(56, 44)), term, { width, colour: SOFT }),
      kind === 'own' &&
        place.files !== undefined &&
        !sheet.isNarrow &&
        !roomAround(sheet.focus).isCompact &&
        (area.width > 400 || restarts === 0) &&
        crate(
          area.width > 400 ? shifted(area, 84, 70) : point(x, bottom(area) - 40),
          area.width > 400 ? 116 : 76,
          'runs',
          tileOf(sheet, places.pod).glyph,
        ),
      files(
        sheet,
        at,
        place,
        width,
        kind === 'scratch' && hasOutlived(places, place),
        kind === 'own' ? TEXT.onlyImage : undefined,
      ),
      kind === 'own' &&
        restarts > 0 &&
        !sheet.isNarrow &&
        text(point(x, bottom(area) - 36), TEXT.unlikeDocker, {
          width,
          lines: 2,
        }),
      place.files === undefined && kind === 'own' && text(at, TEXT.waits, { width, lines: 2, colour: SOFT }),
    ],
    { area, glides: true, label: `${name}, ${term}` },
  );
  addWriting(sheet, places, kind, at, place);
}

/** The cordoned node that keeps the pod waiting: that of its volume, or the first if all are cordoned. */
function closedNodeOf(sheet: Sheet, places: Places): string | undefined {
  const nodes = isTiedDown(places) ? [places.claimed?.node?.metadata.name] : workersOf(sheet);
  const areClosed = nodes.every((name) => sheet.state.object<Node>(`Node//${name}`)?.spec.unschedulable);
  return areClosed && places.pod.spec.nodeName === undefined ? nodes[0] : undefined;
}

function addControls(sheet: Sheet, places: Places, frame: Rect): void {
  const { pod, container, claimed } = places;
  const closed = closedNodeOf(sheet, places);
  // A lesson's picture has no heading, so the buttons can stand beside the pod, unless a claim does.
  const isBeside = roomAround(sheet.focus).isShared && !includes(sheet.focus, 'hints') && !claimed;
  const low = 634 - liftOf(sheet, places) - (isBeside ? 30 : 0);
  const [first, second] =
    isBeside && !sheet.isNarrow
      ? [point(right(frame) + 140, centre(frame).y - 34), point(right(frame) + 140, centre(frame).y + 34)]
      : [sheet.by(point(836, 446), point(120, low)), sheet.by(point(836, 504), point(360, low))];
  if (closed !== undefined) {
    const action = doing({ act: 'cordon', node: closed, unschedulable: false });
    button(sheet, 'open', first, TEXT.acts.open, action, { width: 232, isPrimary: true });
  }
  const isClaimWaiting = claimed?.claim?.metadata.deletionTimestamp !== undefined;
  const next = wasTried(sheet, 'crash') || isClaimWaiting ? 'replace' : 'crash';
  for (const [name, at, act] of [
    ['crash', first, isRunning(places) && crash(pod, container)],
    ['replace', second, replacement(pod)],
  ] as const) {
    if (!act && (name === 'replace' || closed !== undefined)) continue;
    const area = button(sheet, name, at, TEXT.acts[name], doing(act || [], name), { width: 232, isDisabled: !act });
    if (name === next && isRunning(places))
      note(sheet, name, sheet.by(point(area.x - 2, at.y), point(at.x, area.y + 4)), TEXT.tries[name], {
        side: sheet.by('left', 'above'),
        width: sheet.by(150, 220),
        lines: sheet.by(2, 1),
      });
  }
  // Deleting the claim is another lesson, so it is offered only where the claim is the subject.
  const key = claimed && claimKey(claimed);
  if (
    key !== undefined &&
    !isClaimWaiting &&
    sheet.subject === key &&
    !(sheet.isNarrow && (claimed?.kept || claimed?.isSuccessor))
  )
    button(sheet, 'delete', sheet.by(point(836, 24), point(116, 472)), TEXT.acts.delete, doing(remove(key)), {
      width: 224,
    });
}

function storyOf(places: Places): keyof typeof TEXT.stories {
  const { own, claimed, isNewPod } = places;
  if (claimed === undefined) return 'noClaim';
  if (claimed.claim?.metadata.deletionTimestamp) return 'inUse';
  if (claimed.claim === undefined) return 'missing';
  if (claimed.volume === undefined) return 'pending';
  if (isTiedDown(places)) return 'tied';
  if (claimed.kept) return 'retained';
  if (claimed.isSuccessor && claimed.files?.length === 0) return 'deleted';
  if (!own.isSuccessor || own.files?.length) return 'usual';
  return isNewPod ? 'replaced' : 'restarted';
}
