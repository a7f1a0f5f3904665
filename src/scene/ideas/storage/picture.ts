/** Files last as long as the place that they are in: the container, the pod, or a PersistentVolume. */
import type { Act } from '../../../model/act.ts';
import { BAD, INK, SOFT, SURFACE, WARN } from '../../colours.ts';
import { bottom, centre, point, type Rect, rect, right } from '../../geometry.ts';
import { doing, remove } from '../kit/acts.ts';
import { button, note, wasTried } from '../kit/controls.ts';
import { line } from '../kit/marks.ts';
import { addOpenedPod, card, crash, exec, replacement } from '../kit/opened-pod.ts';
import { pill } from '../kit/shapes.ts';
import type { Picture, Sheet } from '../kit/sheet.ts';
import { BODY, text } from '../kit/type.ts';
import { EXAMPLES } from './examples.ts';
import { files } from './files.ts';
import { claimKey, isFresh, isTiedDown, type Place, type Places, placesOf } from './places.ts';
import { TEXT } from './text.ts';
import { addClaimed, claimArea } from './volume.ts';

export const picture: Picture = { draw, speed: 2, examples: EXAMPLES };

/** They differ, so that nobody takes them for one file that is seen three times. */
const FILE_NAMES = ['draft.txt', 'pages.txt', 'orders.txt'];

function draw(sheet: Sheet): void {
  const places = placesOf(sheet);
  if (places === undefined) return;
  const { pod, own, scratch, claimed } = places;
  const shift = claimed === undefined ? sheet.by(210, 0) : 0;
  const frame = sheet.by(rect(6 + shift, 112, 538, 422), rect(4, claimed ? 146 : 220, 472, 236));
  const container = sheet.by(
    rect(26 + shift, 170, scratch ? 236 : 498, 344),
    rect(16, frame.y + 52, scratch ? 216 : 448, 172),
  );
  const folder = sheet.by(rect(288 + shift, 170, 236, 258), rect(248, frame.y + 52, 216, 172));
  const isNew = places.isNewPod && isFresh(scratch ?? own);
  addOpenedPod(sheet, pod, frame, frame.width - (isNew ? 200 : 48));
  if (isNew)
    sheet.add(
      'new',
      pill(point(right(frame) - 22, frame.y + 28), TEXT.newPod, { width: 150, align: 'end', tone: 'warn' }),
    );
  const wire = { stroke: INK, strokeWidth: 5 };
  if (pod.spec.nodeName === undefined) {
    const words = isTiedDown(places) ? TEXT.tiedDown : claimed?.volume || !claimed ? TEXT.noNode : TEXT.waitsForVolume;
    const style = {
      width: frame.width - 60,
      lines: 4,
      size: 25,
      isBold: true,
      colour: isTiedDown(places) ? BAD : SOFT,
    };
    sheet.add('waiting', text(point(centre(frame).x, centre(frame).y + 10), words, style));
  } else {
    addPlace(sheet, 'own', container, own, false);
    if (scratch) {
      addPlace(sheet, 'scratch', folder, scratch, isFresh(own));
      const { y } = centre(folder);
      sheet.lines('mount/scratch', line([point(right(container), y), point(folder.x, y)], wire));
    }
  }
  if (claimed) {
    const claim = claimArea(sheet);
    const isPlaced = pod.spec.nodeName !== undefined;
    const [x, y] = [centre(claim).x, centre(claim).y + 14];
    const way = sheet.by(
      [point(right(isPlaced ? container : frame), y), point(claim.x, y)],
      [point(x, bottom(isPlaced ? container : frame)), point(x, claim.y)],
    );
    sheet.lines('mount/claim', line(way, isPlaced ? wire : { stroke: SOFT, isDashed: true }));
    if (isPlaced && scratch && !sheet.isNarrow)
      sheet.add(
        'path',
        pill(point(centre(folder).x, y), claimed.path, {
          width: 220,
          isMono: true,
          isName: true,
          paint: { fill: SURFACE, stroke: INK },
        }),
      );
    addClaimed(sheet, places, claimed);
  }
  addControls(sheet, places);
  const { lead, rest } = TEXT.stories[storyOf(places)];
  sheet.say(lead, rest);
}

function addPlace(sheet: Sheet, kind: 'own' | 'scratch', area: Rect, place: Place, hasOutlived: boolean): void {
  const { x } = centre(area);
  const width = area.width - 12;
  const { term } = TEXT.places[kind];
  const name = TEXT.places[kind][isFresh(place) ? 'newName' : 'name'];
  sheet.add(
    `place/${kind}`,
    [
      card(area, place.files !== undefined),
      text(point(x, area.y + sheet.by(28, 20)), name, {
        width,
        size: sheet.by(23, BODY),
        isBold: true,
        colour: isFresh(place) ? WARN : INK,
      }),
      text(point(x, area.y + sheet.by(56, 44)), term, { width, colour: SOFT }),
      files(point(x, area.y + sheet.by(146, 98)), place, {
        size: sheet.by(84, 56),
        width,
        hasOutlived,
        loss: sheet.by(TEXT.lostWith[kind], TEXT.lost),
      }),
    ],
    { area, label: `${name}, ${term}` },
  );
}

function addControls(sheet: Sheet, places: Places): void {
  const { pod, container, own, scratch, claimed } = places;
  const runs = own.files !== undefined && pod.metadata.deletionTimestamp === undefined;
  const paths = [own, scratch, claimed].flatMap((one, i) => (one ? `${one.path}/${FILE_NAMES[i]}` : []));
  const key = claimed?.claim?.metadata.deletionTimestamp ? undefined : claimed && claimKey(claimed);
  const closed = isTiedDown(places) && claimed?.node?.spec?.unschedulable ? claimed.node.metadata.name : undefined;
  const acts: readonly (readonly [keyof typeof TEXT.acts, Act | false | undefined])[] = [
    closed
      ? ['open', { act: 'cordon', node: closed, unschedulable: false }]
      : ['write', runs && exec(pod, container, `touch ${paths.join(' ')}`)],
    ['crash', runs && crash(pod, container)],
    ['replace', replacement(pod)],
    // It comes after the first lesson, which is that the disk outlives the pod.
    ['delete', key !== undefined && (places.isNewPod || sheet.subject === key || !replacement(pod)) && remove(key)],
  ];
  const placesOfButtons = sheet.by(
    [point(100, 28), point(340, 28), point(590, 28), point(836, 28)],
    [point(120, 24), point(120, 76), point(360, 76), point(360, 24)],
  );
  const isClaimWaiting = claimed?.claim?.metadata.deletionTimestamp !== undefined;
  const next = wasTried(sheet, 'crash') || wasTried(sheet, 'replace') || isClaimWaiting ? 'replace' : 'crash';
  for (const [i, [name, act]] of acts.entries()) {
    const at = placesOfButtons[i];
    if (!act || at === undefined) continue;
    const options = { width: i === 0 ? sheet.by(190, 232) : 232, isPrimary: name === 'open' };
    const area = button(sheet, name, at, TEXT.acts[name], doing(act, name), options);
    if (name === next && runs && (next === 'replace' || own.files?.length))
      note(sheet, name, point(at.x - sheet.by(name === 'replace' ? 20 : 0, 0), bottom(area) - 3), TEXT.tries[next], {
        side: 'below',
        width: 240,
      });
  }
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
