/** Who may do what: one request as the API server checks it, or a table in which whatever is not ticked is forbidden. */
import { type Identity, type Permits, type Resource, VERBS, type Verb } from '../../../../model/pictures/access.ts';
import { SOFT } from '../../../kit/colours.ts';
import { shorten, textWidth } from '../../../kit/drawing/measure.ts';
import { bottom, centre, point, type Rect, right } from '../../../kit/geometry.ts';
import { button, choosing } from '../../../kit/sheet/controls.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import type { Picture, Sheet } from '../../../kit/sheet/sheet.ts';
import { SMALL, text } from '../../../kit/sheet/type.ts';
import { addOutcome, trying } from './attempt.ts';
import { holdsIn } from './bindings.ts';
import { drawCheck } from './check.ts';
import { EXAMPLES } from './examples.ts';
import { addGrid, areaFor, cellId, type Row } from './grid.ts';
import { identityOf, isSystem, keyOfIdentity, namespacesFor } from './identities.ts';
import { drawPowers } from './powers.ts';
import { sentInLesson } from './request.ts';
import { TEXT } from './text.ts';

export const picture: Picture = { draw, speed: 1, examples: EXAMPLES };

/** One row of either table: somebody, a resource, and what they may do to it. */
interface Entry {
  readonly who: Identity;
  readonly resource: Resource;
  readonly permits: Permits;
}

const MOST_ALONE = 2;
const BACK = choosing('mode', 'powers');

const idOf = ({ group, name }: Resource): string => (group === '' ? name : `${name}.${group}`);

function draw(sheet: Sheet): void {
  const who = identityOf(sheet);
  if (who === undefined) return;
  const namespaces = namespacesFor(sheet, who);
  const isOfNamespace = sheet.subject?.startsWith('Namespace/');
  const mode = sheet.choice('mode')?.replace(/ .*/, '') ?? (isOfNamespace ? 'powers' : 'check');
  const last = mode === 'check' ? sentInLesson(sheet, who) : undefined;
  const sent = last && namespaces.includes(last.namespace) ? last : undefined;
  const namespace =
    sent?.namespace ?? namespaces.find((one) => one === sheet.choice('namespace')) ?? (namespaces[0] as string);
  const access = sheet.ask('access', { who, namespace });
  if (access === null) sheet.lacks(TEXT.noServer);
  if (mode === 'check') {
    drawCheck(sheet, who, access ?? undefined, namespaces, namespace, sent);
    return;
  }
  const y = (): number => sheet.height - 29;
  if (mode === 'powers') {
    drawPowers(sheet, namespace);
    if (!sheet.isStill)
      button(sheet, 'mode/all', point(8, y()), TEXT.modes.all, choosing('mode', 'all'), { align: 'start' });
    return;
  }
  const entries = (access?.rows ?? []).map((row) => ({ who, ...row }));
  const table =
    mode === 'all'
      ? drawHolders(sheet, entries, namespace)
      : areaFor(
          sheet,
          entries.map(({ resource }) => resource.name),
        );
  if (mode !== 'all') {
    const roles = access?.roles ?? [];
    addGrid(sheet, {
      area: table,
      title: TEXT.may,
      rows: entries.map((entry) => rowOf(sheet, entry, namespace, entry.resource.name, {})),
    });
    const rest = roles.every((role) => holdsIn(role, namespace)) ? TEXT.rest : TEXT.restElsewhere;
    sheet.say(TEXT.lead(TEXT.kinds[who.kind], who.name, namespace), rest);
  }
  addNamespaces(sheet, sheet.isStill ? [namespace] : namespaces, namespace, table);
  if (sheet.isStill) return;
  const other = mode === 'all' ? 'one' : 'all';
  const back = button(
    sheet,
    'mode/check',
    point(8, y()),
    TEXT.modes.check,
    isOfNamespace ? BACK : choosing('mode', 'check'),
    {
      align: 'start',
    },
  );
  button(sheet, `mode/${other}`, point(right(back) + 8, y()), TEXT.modes[other], choosing('mode', other), {
    align: 'start',
  });
}

/** It also draws the outcome, if one of its cells is the one that was tried. */
function rowOf(
  sheet: Sheet,
  { who, resource, permits }: Entry,
  namespace: string,
  name: string,
  head: Row['head'],
): Row {
  const id = `${keyOfIdentity(who)}/${idOf(resource)}`;
  const tried = VERBS.find((verb) => sheet.choice('cell') === cellId(id, verb));
  if (tried !== undefined) addOutcome(sheet, { who, verb: tried, resource, namespace }, permits[tried]);
  const cell = (verb: Verb): ReturnType<Row['cell']> => ({
    label: TEXT.cell(who.name, verb, resource.name, permits[verb] !== undefined),
    action: trying(sheet, cellId(id, verb), { who, verb, resource, namespace }),
  });
  return { id, name, permits, head, cell };
}

/** Everybody who may do something to one resource: the one that was last tried, unless the reader has chosen another. */
function drawHolders(sheet: Sheet, entries: readonly Entry[], namespace: string): Rect {
  const resources = entries.map(({ resource }) => resource);
  const isTried = (one: Resource): boolean =>
    VERBS.some((verb) => sheet.choice('cell')?.endsWith(`/${idOf(one)}/${verb}`));
  const resource = resources.find((one) => idOf(one) === sheet.choice('resource')) ??
    resources.find(isTried) ?? { group: '', name: 'pods' };
  const holders = sheet.ask('whoMay', { resource, namespace });
  const all = (holders ?? []).toSorted((one, other) => Number(isSystem(one.who)) - Number(isSystem(other.who)));
  // A few accounts of the reader's would be lost among those that came with the cluster.
  const own = all.filter(({ who }) => !isSystem(who)).length;
  const isFew = own <= MOST_ALONE && own > 0 && own < all.length;
  const isFolded = isFew && !sheet.isStill && sheet.choice('built-in') === undefined;
  const shown = isFolded ? all.slice(0, own) : all;
  const nameOf = ({ name, namespace: home = namespace }: Identity): string =>
    home === namespace ? name : `${home}/${name}`;
  const table = areaFor(
    sheet,
    shown.map(({ who }) => nameOf(who)),
  );
  if (isFolded)
    button(
      sheet,
      'built-in',
      point(table.x + 14, bottom(table) - 38),
      TEXT.builtIn(all.length - own),
      choosing('built-in', 'shown'),
      { align: 'start', width: 420 },
    );
  addGrid(sheet, {
    area: table,
    title: TEXT.whoMay(resource.name),
    rows: shown.map(({ who, permits }) =>
      rowOf(sheet, { who, resource, permits }, namespace, nameOf(who), {
        label: `${TEXT.kinds[who.kind]} ${who.name}`,
      }),
    ),
  });
  if (holders?.length === 0)
    sheet.add('nobody', text(centre(table), TEXT.nobody, { width: 440, lines: 2, colour: SOFT }));
  const next = resources[(resources.indexOf(resource) + 1) % resources.length];
  const place = sheet.by(point(520, table.y + 32), point(table.x + 160, table.y + 76));
  if (next !== undefined && !sheet.isStill)
    button(sheet, 'resource', place, sheet.by(TEXT.nextResource, ''), choosing('resource', idOf(next)), {
      label: TEXT.nextResource,
      glyph: GLYPHS.refreshCw,
    });
  sheet.say(TEXT.leadAll(all.length, resource.name, namespace), TEXT.restAll);
  return table;
}

function addNamespaces(sheet: Sheet, all: readonly string[], namespace: string, table: Rect): void {
  const at = point(right(table) - 10, table.y + 32);
  const width = sheet.by(290, 250);
  const type = { size: SMALL, isBold: true };
  const room = width - 60;
  const words = textWidth(TEXT.in(namespace), type) <= room ? TEXT.in(namespace) : shorten(namespace, type, room);
  const next = all[(all.indexOf(namespace) + 1) % all.length] as string;
  if (all.length > 1)
    button(sheet, 'namespace', at, words, choosing('namespace', next), {
      align: 'end',
      width,
      glyph: GLYPHS.arrowLeftRight,
      label: TEXT.nextNamespace,
    });
  else sheet.add('namespace', text(at, words, { width, align: 'end', colour: SOFT, isName: true }));
}
