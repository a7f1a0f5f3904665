/** A quota limits what one namespace may have, and leaves the others alone. */
import type { Deployment, ResourceQuota } from '../../../../model/api/generated/types.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import { BAD, BRAND, INK, SOFT, TRACK } from '../../../kit/colours.ts';
import { bottom, centre, point, type Rect, rect, right } from '../../../kit/geometry.ts';
import { doing, patch, scale } from '../../../kit/sheet/acts.ts';
import { button, note } from '../../../kit/sheet/controls.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { box } from '../../../kit/sheet/marks.ts';
import { addMore, addPod, grid } from '../../../kit/sheet/pods.ts';
import { refusedOf, tightestUse, type Use } from '../../../kit/sheet/quota-use.ts';
import { cross, grouping } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { ownObjects } from '../../../kit/sheet/subjects.ts';
import { BODY, text } from '../../../kit/sheet/type.ts';
import { TEXT } from './text.ts';

/** Of all that a namespace's quotas limit, what is nearest to its limit. */
function tightestOf(sheet: Sheet, namespace: string): Use | undefined {
  return tightestUse(
    ownObjects<ResourceQuota>(sheet, 'ResourceQuota').filter(({ metadata }) => metadata.namespace === namespace),
  );
}

export function drawQuota(sheet: Sheet, home: string, away: string | undefined): void {
  const areas = sheet.by(
    [rect(12, 8, 540, 524), rect(572, 8, 376, 524)],
    [rect(6, 4, 468, 390), rect(6, 404, 468, 252)],
  );
  const refused = addNamespace(
    sheet,
    home,
    away === undefined ? sheet.by(rect(160, 8, 640, 524), rect(6, 4, 468, 650)) : (areas[0] as Rect),
    true,
  );
  if (away !== undefined) addNamespace(sheet, away, areas[1] as Rect, false);
  const use = tightestOf(sheet, home);
  sheet.say(
    use ? TEXT.leadQuota(home, use.used, use.hard, use.resource) : TEXT.leadIdle,
    refused > 0 ? TEXT.restRefused : TEXT.restQuota,
  );
}

function addNamespace(sheet: Sheet, namespace: string, area: Rect, isHome: boolean): number {
  const key = `Namespace//${namespace}`;
  sheet.backdrop(key, grouping(area, 'Namespace', namespace), {
    label: `Namespace ${namespace}`,
    selects: { type: 'object', key },
  });
  const apps = sheet.apps.all.filter(({ object }) => object.metadata.namespace === namespace);
  const pods = apps.flatMap((app) => app.pods);
  const refused = apps.reduce((sum, app) => sum + refusedOf(app), 0);
  const use = tightestOf(sheet, namespace);
  const bar = rect(area.x + 22, area.y + 86, area.width - 44, 22);
  const isFull = use !== undefined && use.share >= 1;
  const words = use ? TEXT.use(use.used, use.hard, use.resource, isFull) : TEXT.noQuota;
  sheet.add(
    `quota/${namespace}`,
    [
      text(point(bar.x, bar.y - 20), words, {
        width: bar.width,
        size: 23,
        isBold: true,
        isName: true,
        align: 'start',
        colour: refused > 0 ? BAD : use ? INK : SOFT,
      }),
      use && [
        box(bar, { fill: TRACK }),
        box(
          { ...bar, width: Math.max(1, bar.width * Math.min(1, use.share)) },
          { fill: refused > 0 ? BAD : BRAND, isSmooth: true },
        ),
      ],
    ],
    { label: words, selects: use && { type: 'object', key: keyIn(use.quota) } },
  );
  const top = use ? bottom(bar) + 16 : bar.y + 8;
  const room = rect(bar.x, top, bar.width, bottom(area) - top - (isHome ? 116 : 66));
  const shownRefused = Math.min(refused, 3);
  const cells = grid(room, pods.length + shownRefused, { largest: 96, gap: 20 });
  const standing = Math.max(0, cells.places.length - shownRefused);
  for (const [i, at] of cells.places.entries()) {
    const pod = i < standing ? pods[i] : undefined;
    if (pod !== undefined) addPod(sheet, pod, at, cells.size);
    else sheet.add(`refused/${namespace}/${i}`, cross(at, cells.size * 0.3), { label: TEXT.refused(1) });
  }
  addMore(sheet, `more/${namespace}`, cells);
  const y = bottom(area) - 36;
  if (refused > 0 && isHome)
    sheet.add(
      `why/${namespace}`,
      text(point(centre(area).x, y - 54), TEXT.refused(refused), {
        width: bar.width,
        size: BODY,
        isBold: true,
        colour: BAD,
      }),
    );
  const app = apps.find(({ object }) => object.kind === 'Deployment');
  if (app !== undefined) {
    const adding = doing(scale(app.key, ((app.object as Deployment).spec?.replicas ?? 1) + 1), 'add');
    const drawn = button(sheet, `add/${namespace}`, point(bar.x, y), TEXT.add, adding, {
      glyph: GLYPHS.plus,
      align: 'start',
      width: 210,
    });
    if (isHome && refused === 0) note(sheet, 'add', point(right(drawn), y), TEXT.tryAdd, { side: 'right', width: 210 });
  }
  if (isHome && refused > 0 && use?.resource === 'pods') {
    const raising = patch(keyIn(use.quota), { spec: { hard: { pods: String(Number(use.hard) + refused) } } }, 'merge');
    button(sheet, 'raise', point(right(bar), y), TEXT.raise, doing(raising), {
      isPrimary: true,
      align: 'end',
      width: 210,
    });
  }
  return refused;
}
