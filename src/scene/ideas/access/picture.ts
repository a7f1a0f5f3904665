/** Who may do what: one request as the API server checks it, or a table in which whatever is not ticked is forbidden. */
import type { Identity, Permits, Resource, Verb } from '../../../model/pictures/access.ts';
import { VERBS } from '../../../model/pictures/access.ts';
import { SOFT } from '../../colours.ts';
import { shorten, textWidth } from '../../drawing/measure.ts';
import { bottom, centre, point, type Rect, rect, right } from '../../geometry.ts';
import { button, choosing } from '../kit/controls.ts';
import { GLYPHS } from '../kit/glyphs.ts';
import type { Picture, Sheet } from '../kit/sheet.ts';
import { SMALL, text } from '../kit/type.ts';
import { addOutcome, trying } from './attempt.ts';
import { holdsIn } from './bindings.ts';
import { drawCheck } from './check.ts';
import { EXAMPLES } from './examples.ts';
import { addGrid, cellId, type Row } from './grid.ts';
import { identityOf, isSystem, keyOfIdentity, namespacesFor } from './identities.ts';
import { TEXT } from './text.ts';

export const picture: Picture = { draw, speed: 1, examples: EXAMPLES };

/** One row of either table: somebody, a resource, and what they may do to it. */
interface Entry {
  readonly who: Identity;
  readonly resource: Resource;
  readonly permits: Permits;
}

const MOST_ALONE = 2;

const idOf = ({ group, name }: Resource): string => (group === '' ? name : `${name}.${group}`);

function draw(sheet: Sheet): void {
  const who = identityOf(sheet);
  if (who === undefined) return;
  const namespaces = namespacesFor(sheet, who);
  const namespace = namespaces.find((one) => one === sheet.choice('namespace')) ?? (namespaces[0] as string);
  const mode = sheet.choice('mode') ?? (sheet.subject?.startsWith('Namespace/') ? 'all' : 'check');
  const access = sheet.ask('access', { who, namespace });
  if (access === null) sheet.lacks(TEXT.noServer);
  if (mode === 'check') {
    drawCheck(sheet, who, access ?? undefined, namespaces);
    return;
  }
  const entries = (access?.rows ?? []).map((row) => ({ who, ...row }));
  const table = sheet.by(rect(8, 8, 944, 436), rect(4, 4, 472, 508));
  if (mode === 'all') drawHolders(sheet, entries, namespace, table);
  else {
    const roles = access?.roles ?? [];
    addGrid(sheet, {
      ...{ area: table, title: TEXT.may, mostRows: 6 },
      rows: entries.map((entry) => rowOf(sheet, entry, namespace, entry.resource.name, {})),
    });
    const rest = roles.every((role) => holdsIn(role, namespace)) ? TEXT.rest : TEXT.restElsewhere;
    sheet.say(TEXT.lead(TEXT.kinds[who.kind], who.name, namespace), rest);
  }
  addNamespaces(sheet, namespaces, namespace, table);
  const y = sheet.height - 29;
  const other = mode === 'all' ? 'one' : 'all';
  const back = button(sheet, 'mode/check', point(8, y), TEXT.modes.check, choosing('mode', 'check'), {
    align: 'start',
  });
  button(sheet, `mode/${other}`, point(right(back) + 8, y), TEXT.modes[other], choosing('mode', other), {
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
function drawHolders(sheet: Sheet, entries: readonly Entry[], namespace: string, table: Rect): void {
  const resources = entries.map(({ resource }) => resource);
  const isTried = (one: Resource): boolean =>
    VERBS.some((verb) => sheet.choice('cell')?.endsWith(`/${idOf(one)}/${verb}`));
  const resource = resources.find((one) => idOf(one) === sheet.choice('resource')) ??
    resources.find(isTried) ?? { group: '', name: 'pods' };
  const holders = sheet.ask('whoMay', { resource, namespace });
  const rows = (holders ?? [])
    .toSorted((one, other) => Number(isSystem(one.who)) - Number(isSystem(other.who)))
    .map(({ who, permits }) =>
      rowOf(sheet, { who, resource, permits }, namespace, who.name, { label: `${TEXT.kinds[who.kind]} ${who.name}` }),
    );
  // A few accounts of the reader's would be lost among those that came with the cluster.
  const own = holders?.filter(({ who }) => !isSystem(who)).length ?? 0;
  const isFolded = own > 0 && own <= MOST_ALONE && own < rows.length && sheet.choice('built-in') === undefined;
  if (isFolded)
    button(
      sheet,
      'built-in',
      point(table.x + 14, bottom(table) - 38),
      TEXT.builtIn(rows.length - own),
      choosing('built-in', 'shown'),
      { align: 'start', width: 420 },
    );
  addGrid(sheet, {
    area: table,
    title: TEXT.whoMay(resource.name),
    rows: isFolded ? rows.slice(0, own) : rows,
    mostRows: sheet.by(6, 8),
  });
  if (holders?.length === 0)
    sheet.add('nobody', text(centre(table), TEXT.nobody, { width: 440, lines: 2, colour: SOFT }));
  const next = resources[(resources.indexOf(resource) + 1) % resources.length];
  const place = sheet.by(point(520, table.y + 32), point(table.x + 160, table.y + 76));
  if (next !== undefined)
    button(sheet, 'resource', place, sheet.by(TEXT.nextResource, ''), choosing('resource', idOf(next)), {
      label: TEXT.nextResource,
      glyph: GLYPHS.refreshCw,
    });
  sheet.say(TEXT.leadAll(rows.length, resource.name, namespace), TEXT.restAll);
}

function addNamespaces(sheet: Sheet, all: readonly string[], namespace: string, table: Rect): void {
  const at = point(right(table) - 10, table.y + 32);
  const width = sheet.by(290, 250);
  const [type, room] = [{ size: SMALL, isBold: true }, width - 60];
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
