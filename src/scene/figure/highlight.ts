/** Finds the parts that an author names, and outlines them. */
import { isPartNamed } from '../../model/shown-parts.ts';
import { PAGE_TRANSLATION } from '../../words/catalogue.ts';
import { BAD, BRAND, INK, mix } from '../kit/colours.ts';
import { bottom, centre, inset, overlaps, type Rect, rect, right } from '../kit/geometry.ts';
import type { Box, Colour, Mark, RectMark, TextMark } from '../kit/scene.ts';
import { boundsOf, box, placed } from '../kit/sheet/marks.ts';
import type { FigureScene } from './index.ts';
import { kindNamed, PLAIN_KINDS } from './kinds.ts';

const MOST_OUTLINED = 16;

const COMPONENTS: readonly (readonly [RegExp, string])[] = [
  [/^(kube-)?api ?-?server$/, 'apiserver'],
  [/^(kube-)?(controllers?|controller[ -]manager)$/, 'controller-manager'],
  [/^cloud[ -]controller[ -]manager$/, 'cloud-controller-manager'],
  [/^(kube-)?scheduler$/, 'scheduler'],
  [/^(containerd|(container )?runtimes?)$/, 'containerd'],
  [/^kubelets?$/, 'kubelet'],
  [/^kube-proxy$/, 'kube-proxy'],
  [/^etcd$/, 'etcd'],
  [/^(kubectl|you)$/, 'kubectl'],
];

const TRANSLATED = PAGE_TRANSLATION.catalogues['cluster/names']?.components as Record<string, string> | undefined;

const plain = (name: string): string => name.toLowerCase().replace(/^(the|an?|each) |['’]s$|`/g, '');

const inEnglish = (name: string): string | undefined => COMPONENTS.find(([words]) => words.test(plain(name)))?.[1];

function inTranslation(name: string): string | undefined {
  const withoutArticle = (id: string): string | undefined => TRANSLATED?.[id]?.replace(/^[a-z]+ /, '').toLowerCase();
  return COMPONENTS.find(([, id]) => withoutArticle(id) === name.toLowerCase())?.[1];
}

/** The component that goes by this name in a sentence, in English or in the figure's language. */
export const componentNamed = (name: string): string | undefined => inEnglish(name) ?? inTranslation(name);

/**
 * The zone that has this name; or else by their ids, as in a lesson; or else by the name or the
 * kind of their objects; or else by words that they show; or else by what people call them, such as "new pods".
 */
export function boxesNamed({ boxes, firstKeys }: Pick<FigureScene, 'boxes' | 'firstKeys'>, written: string): Box[] {
  const name = plain(written);
  const [, age, noun = 'pod'] = /^(new|replacement|old)(?: (pod|replicaset))?s?$/.exec(name) ?? [];
  const ofKind = new RegExp(`^${kindNamed(noun)}(/[^/]+){2}$`);
  const ways = [
    () => boxes.filter(({ id }) => id === `zone/${name.replace(/^zone /, '')}`),
    () => wholeBoxesNamed(boxes, written) ?? [],
    () => boxes.flatMap((one) => partSaying(one, written) ?? []),
    () => boxes.filter(({ id }) => age && ofKind.test(id) && firstKeys?.includes(id) === (age === 'old')),
    () => boxes.filter(({ id, label }) => label !== undefined && isOfKindNamed(keyOfBox(id).split('/')[0] ?? '', name)),
    () => wholeBoxesNamed(boxes, name.replace(/ pods?$/, '')) ?? [],
  ];
  const all = ways.reduce<Box[]>((found, way) => (found.length > 0 ? found : way()), []);
  // Of an app's pods, a sentence means those to which something is happening.
  const active = all.filter(({ id, isActive }) => isActive && id.startsWith('Pod/'));
  return (active.length > 0 && !/^(pods|old\b.*)$/.test(name) ? active : all).slice(0, MOST_OUTLINED);
}

/** An entrance and a Service may be drawn in several rows, and their ids then say in which. */
const keyOfBox = (id: string): string => id.replace(/^entrance\/([^/]+\/[^/]*\/[^/]+).*/, '$1').replace(/#.*/, '');

const isOfKindNamed = (kind: string, name: string): boolean =>
  /^[A-Z]/.test(kind) && (PLAIN_KINDS[kind]?.toLowerCase() === name || kindNamed(name) === kind);

export function wholeBoxesNamed(all: readonly Box[], written: string): Box[] | undefined {
  const boxes = all.filter(({ layer, marks }) => marks.some(({ type }) => layer !== 'card' || type === 'text'));
  const name = componentNamed(written) ?? plain(written);
  const [kind, own = kind] = name.replace(/^(pods?|deploy(ment)?|sts|statefulset)\//, '').split(/[/ ](?=[^/ ]+$)/);
  const isOwn = (one: Box): boolean => {
    const id = keyOfBox(one.id);
    const [first = '', ...rest] = id.toLowerCase().split(/[/@]/);
    const last = rest.at(-1) ?? first;
    const isOfKind = kind === own || kind === first;
    if (id.endsWith('/fails')) return false;
    if (first === name || `${first}s` === name) return true;
    if (first === 'pod') return isOfKind && (last === own || last.startsWith(`${own}-`));
    return isOfKind && /^([A-Z]|node\/|from\/)/.test(id) && [own, `kind-${own}`].includes(last);
  };
  const ways = [(one: Box) => isPartNamed([written], one), isOwn];
  return ways.map((way) => boxes.filter(way)).find(({ length }) => length > 0);
}

export function linesSaying({ marks }: Box, written: string): TextMark[] | undefined {
  const name = (inEnglish(written) ?? plain(written)).replace('/', ' ');
  const words = new RegExp(`(^|\\W)${name.replace(/[^\w ]/g, '\\$&')}(\\W|$)`, 'i');
  const lines = marks.filter((mark) => mark.type === 'text');
  const runs = [1, 2, 3].flatMap((count) => lines.map((_, i) => lines.slice(i, i + count)));
  return runs.find((run) =>
    words.test(
      run
        .map(({ text, wholeName }) => wholeName ?? text)
        .join(' ')
        .replace(/\b- /g, '-'),
    ),
  );
}

/** The smallest card of a box on which these lines stand. */
export function cardBelow({ marks }: Box, lines: readonly TextMark[]): RectMark | undefined {
  const { x, y } = centre(boundsOf(lines));
  return marks
    .filter((mark) => mark.type === 'rect')
    .filter((mark) => mark.x < x && x < right(mark) && mark.y < y && y < bottom(mark))
    .sort((one, other) => one.width * one.height - other.width * other.height)[0];
}

/** The smallest card in a box that has these words on it, or else the words themselves. */
function partSaying(whole: Box, written: string): Box | undefined {
  const own = linesSaying(whole, written);
  if (own === undefined) return undefined;
  const card = cardBelow(whole, own);
  return { ...whole, marks: card ? [card] : own };
}

/** The colour of an app or a component, where a box has one. What has failed stays red when it is pointed out. */
export function tintOf(marks: readonly Mark[]): Colour {
  const [ground] = marks;
  if (ground?.type !== 'rect') return BRAND;
  if (marks.some((mark) => mark.type === 'rect' && mark.width === ground.width && mark.stroke === BAD)) return BAD;
  const colours = [ground.fill, ground.stroke, marks.find((mark) => mark.type === 'glyph')?.colour];
  return (
    /var\(--(app-(?!system)|hue-)[\w-]+\)/.exec(colours.join())?.[0] ??
    /#\w{6}/.exec(`${ground.fill} ${ground.stroke}`)?.[0] ??
    BRAND
  );
}

/** The colours of apps are pale, so their rings lean towards the ink. */
const edgeOf = (tint: Colour): Colour => (/app-|#/.test(tint) ? mix(tint, 62, INK) : tint);

/** A box with the colour of the name that points it out. */
type Named = Box & { readonly tint?: Colour };

/** A ring that leaves a box's own edge uncovered. */
const halo = (area: Rect, radius: number, tint: Colour): Mark =>
  box(inset(area, -2.5), { radius: radius + 2.5, stroke: edgeOf(tint), strokeWidth: 2 });

/** A pod's ring hugs its tile, and passes below its badge. */
function tileRing({ id, marks, x, y, width, height, isFixed, tint = tintOf(marks) }: Named): Box | undefined {
  const [ground] = marks;
  if (!id.startsWith('Pod/') || ground?.type !== 'rect' || ground.width !== ground.height) return undefined;
  const badge = marks.filter((mark) => {
    const at = centre(boundsOf(mark));
    return mark.type !== 'text' && Math.hypot(at.x - right(ground), at.y - ground.y) < ground.width / 5;
  });
  return {
    id: `outline/${id}`,
    layer: 'item',
    x,
    y,
    width,
    height,
    isFixed,
    marks: [halo(boundsOf(ground), ground.radius ?? 0, tint), ...badge],
  };
}

/** One ring around each box, and one around all those whose rings would cross. Bare words are tinted, as a ring would cut their neighbours. */
export function outlinesOf(boxes: readonly Named[]): Box[] {
  const rings: (Rect &
    Pick<Box, 'id' | 'isFixed'> & {
      radius?: number;
      isText: boolean;
      keepsEdge?: boolean;
      stroke: string;
    })[] = [];
  for (const { id, marks, x, y, isFixed, tint: stroke = tintOf(marks) } of boxes.filter(
    (one) => tileRing(one) === undefined,
  )) {
    // A card's ring lies on its own edge, where it needs no room.
    const [ground] = marks;
    const isCard =
      ground?.type === 'rect' &&
      ground.width > 100 &&
      ground.height > 24 &&
      (marks.slice(1).every((mark) => overlaps(ground, { ...centre(boundsOf(mark)), width: 0, height: 0 })) ||
        /^(?!Pod\/)([A-Z]|pods\/|zone\/|[\w-]+@)/.test(id));
    const own = boundsOf(isCard ? ground : marks);
    let area = inset(rect(x + own.x, y + own.y, own.width, own.height), isCard ? 0 : -4);
    let isText = marks.every(({ type }) => type === 'text');
    for (let i = 0; i >= 0; ) {
      i = rings.findIndex(
        (other) =>
          ![id, other.id].some((one) => one.startsWith('Namespace/')) && overlaps(other, inset(area, isCard ? 0 : -5)),
      );
      isText &&= rings[i]?.isText ?? true;
      if (i >= 0) area = boundsOf([area, ...rings.splice(i, 1)].map((one) => box(one, {})));
    }
    // An edge that is dashed or has another colour says something of its own.
    const edge = isCard && {
      radius: ground.radius,
      keepsEdge: ground.isDashed || id.startsWith('Pod/') || stroke !== tintOf(marks),
    };
    rings.push({ ...area, id, isFixed, isText, stroke, ...edge });
  }
  const outlines = rings.map(({ id, isFixed, isText, keepsEdge, stroke, radius = 12, ...area }): Box => {
    // A tint would fade a pod's words, cover all that a namespace holds, and make a failure look worse.
    const fill = /^(Pod|Namespace)\//.test(id) || stroke === BAD ? undefined : mix(stroke, 12, 'transparent');
    const edge = keepsEdge
      ? halo(area, radius, stroke)
      : box(area, { radius, fill, stroke: edgeOf(stroke), strokeWidth: 2.5 });
    const ring = [isText ? box(inset(area, 0, 2), { radius: 6, fill: mix(BRAND, 24, 'transparent') }) : edge];
    return { id: `outline/${id}`, layer: 'item', ...area, marks: ring.map((mark) => placed(mark, area, 1)), isFixed };
  });
  return [
    ...outlines,
    ...[...new Map(boxes.map((one) => [one.id, one])).values()].flatMap((one) => tileRing(one) ?? []),
  ];
}
