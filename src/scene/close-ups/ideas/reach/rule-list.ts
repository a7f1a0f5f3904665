/** The policies that make a wall, each as a card that says whom it lets in. */

import type { NetworkPolicy, NetworkPolicyPeer, Pod } from '../../../../model/api/generated/types.ts';
import { selectorOf, selectorText } from '../../../../model/api/selectors.ts';
import { type PolicyRule, rulesOf } from '../../../../model/network/network-policies.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import { listed } from '../../../../words/lists.ts';
import { byAge } from '../../../kit/apps.ts';
import { GOOD, INK, SOFT } from '../../../kit/colours.ts';
import { bottom, centre, point, type Rect, rect, right } from '../../../kit/geometry.ts';
import { doing, remove } from '../../../kit/sheet/acts.ts';
import { GOOD_SURFACE, TRAY } from '../../../kit/sheet/colours.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { around, box, glyph } from '../../../kit/sheet/marks.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { text } from '../../../kit/sheet/type.ts';
import { TEXT } from './text.ts';

const HEAD = 31;
const LINE = 24;

const wordsOf = (selector: Parameters<typeof selectorText>[0]): string =>
  selectorText(selector)
    .replace('kubernetes.io/metadata.name=', '')
    .replace(/[\w.-]+\.\w+\//g, '…/');

function conditionsOf(
  { podSelector, namespaceSelector, ipBlock }: NetworkPolicyPeer,
  { ports }: PolicyRule,
  hasStrangers: boolean,
): string[] {
  const pods = (podSelector ? (selectorOf(podSelector) ?? []) : []).map((one) => wordsOf([one]));
  const namespaces = namespaceSelector && wordsOf(selectorOf(namespaceSelector));
  const who = [ipBlock?.cidr, ...pods, namespaces && TEXT.namespace(namespaces)].filter(Boolean) as string[];
  if (hasStrangers && pods.length > 0 && namespaceSelector === undefined) who.push(TEXT.here);
  const everybody = namespaceSelector ? TEXT.anyNamespace : podSelector ? TEXT.ownPods : TEXT.anybody;
  const where = listed(
    ports.map(({ port, protocol, endPort }) => `${port ?? protocol}${endPort ? `-${endPort}` : ''}`),
  );
  return [...(who.length === 0 || namespaces === '' ? [...who, everybody] : who), ...(where ? [TEXT.port(where)] : [])];
}

/** The pod's labels that the rules ask about. */
export function labelsAskedOf(policies: readonly NetworkPolicy[], { metadata: { labels = {} } }: Pod): string[] {
  const peers = policies.flatMap((one) => rulesOf(one, 'Ingress')).flatMap(({ peers }) => peers);
  const keys = peers.flatMap(({ podSelector }) => selectorOf(podSelector) ?? []).map(({ key }) => key);
  return [...new Set(keys)].flatMap((key) => (key in labels ? `${key.replace(/.*\//, '…/')}=${labels[key]}` : []));
}

/** One line for each condition. Those of an entry must all hold, and any of the entries is enough. */
function linesOf(policy: NetworkPolicy, hasStrangers: boolean): string[] {
  return rulesOf(policy, 'Ingress')
    .flatMap((rule) =>
      (rule.peers.length === 0 ? [{}] : rule.peers).map((peer) => conditionsOf(peer, rule, hasStrangers)),
    )
    .flatMap((conditions, i) =>
      conditions.map((words, j) =>
        j > 0 ? `${TEXT.and} ${words}` : i > 0 ? `${TEXT.or} ${words}` : TEXT.letsIn(words),
      ),
    );
}

/** `hasStrangers`: pods of other namespaces call too, so a card says where its labels count. */
export function addRuleList(sheet: Sheet, area: Rect, policies: readonly NetworkPolicy[], hasStrangers: boolean): void {
  let { y } = area;
  for (const [i, policy] of policies.toSorted(byAge).entries()) {
    const room = Math.floor((bottom(area) - y - HEAD - (i < policies.length - 1 ? LINE : 0)) / LINE);
    if (room < 1) {
      const at = point(centre(area).x, y + 10);
      sheet.add('rules/more', text(at, TEXT.moreRules(policies.length - i), { width: area.width, colour: SOFT }));
      return;
    }
    const all = linesOf(policy, hasStrangers);
    const lines =
      all.length === 0 ? [TEXT.nobody] : all.length > room ? [...all.slice(0, room - 1), `${all[room - 1]} …`] : all;
    const card = rect(area.x, y, area.width, HEAD + lines.length * LINE);
    const key = keyIn(policy);
    const { name } = policy.metadata;
    const style = { width: card.width - 20, align: 'start', isName: true } as const;
    const paint = all.length === 0 ? { fill: TRAY, stroke: INK } : { fill: GOOD_SURFACE, stroke: GOOD };
    sheet.add(
      key,
      [
        box(card, { radius: 10, strokeWidth: 2, ...paint }),
        text(point(card.x + 10, y + 16), name, { ...style, width: card.width - 54, colour: SOFT }),
        lines.map((words, j) =>
          text(point(card.x + 10, y + 40 + j * LINE), words, { ...style, isBold: true, colour: paint.stroke }),
        ),
      ],
      { label: `NetworkPolicy ${name}: ${lines.join(' ')}`, tooltip: all.join(' '), selects: { type: 'object', key } },
    );
    const corner = point(right(card) - 18, y + 16);
    const label = TEXT.remove(name);
    if (sheet.canAct)
      sheet.add(`remove/${name}`, glyph(corner, GLYPHS.trash, 22, INK), {
        layer: 'control',
        area: around(corner, 36),
        label,
        tooltip: label,
        action: doing(remove(key)),
      });
    y = bottom(card) + 6;
  }
}
