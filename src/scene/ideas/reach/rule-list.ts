/** Whom a wall lets in: each entry of its rules is a card, and the conditions on one card must all hold. */
import type { LabelSelector, NetworkPolicy, NetworkPolicyPeer, Pod } from '../../../model/api/generated/types.ts';
import { selectorOf, selectorText } from '../../../model/api/selectors.ts';
import { type PolicyRule, rulesOf } from '../../../model/network-policies.ts';
import { BAD, GOOD, INK, SOFT } from '../../colours.ts';
import { bottom, centre, point, type Rect, rect } from '../../geometry.ts';
import { GOOD_SURFACE } from '../kit/colours.ts';
import { box } from '../kit/marks.ts';
import type { Sheet } from '../kit/sheet.ts';
import { text } from '../kit/type.ts';
import { TEXT } from './text.ts';

const LINE = 25;
const GAP = 25;

const wordsOf = (selector: LabelSelector): string =>
  selectorText(selectorOf(selector))
    .replace('kubernetes.io/metadata.name=', '')
    .replace(/[\w.-]+\.\w+\//g, '…/');

function conditionsOf(
  { podSelector, namespaceSelector, ipBlock }: NetworkPolicyPeer,
  { ports }: PolicyRule,
  hasStrangers: boolean,
): string[] {
  const [pods, namespaces] = [podSelector && wordsOf(podSelector), namespaceSelector && wordsOf(namespaceSelector)];
  const who = [ipBlock?.cidr, pods, namespaces && TEXT.namespace(namespaces)].filter(Boolean) as string[];
  if (hasStrangers && pods && namespaceSelector === undefined) who.push(TEXT.here);
  const everybody = namespaceSelector ? TEXT.anyNamespace : podSelector ? TEXT.ownPods : TEXT.anybody;
  const where = ports
    .map(({ port, protocol, endPort }) => `${port ?? protocol}${endPort ? `-${endPort}` : ''}`)
    .join(', ');
  return [...(who.length === 0 || namespaces === '' ? [...who, everybody] : who), ...(where ? [TEXT.port(where)] : [])];
}

/** The pod's value for the first label that the rules ask about. */
export function labelAskedOf(policies: readonly NetworkPolicy[], { metadata }: Pod): string | undefined {
  const peers = policies.flatMap((one) => rulesOf(one, 'Ingress')).flatMap(({ peers }) => peers);
  const keys = peers.flatMap(({ podSelector }) => selectorOf(podSelector) ?? []).map(({ key }) => key);
  const key = keys.find((one) => metadata.labels?.[one] !== undefined);
  return key && `${key.replace(/.*\//, '…/')}=${metadata.labels?.[key]}`;
}

/** `hasStrangers`: pods of other namespaces call too, so a card says where its labels count. */
export function addRuleList(sheet: Sheet, area: Rect, policies: readonly NetworkPolicy[], hasStrangers: boolean): void {
  const entries = policies
    .flatMap((one) => rulesOf(one, 'Ingress'))
    .flatMap((rule) =>
      (rule.peers.length === 0 ? [{}] : rule.peers).map((peer) => conditionsOf(peer, rule, hasStrangers)),
    );
  const { x } = centre(area);
  const { width } = area;
  const heading =
    entries.length === 0
      ? TEXT.nobody
      : entries.every(([first]) => /^\S+=/.test(first ?? ''))
        ? TEXT.letsIn
        : TEXT.letsInOthers;
  const style = { width, isBold: true, lines: 2, grows: 'down', colour: entries.length === 0 ? BAD : INK } as const;
  sheet.add('rules', text(point(x, area.y + 12), heading, style));
  let y = area.y + 30;
  for (const [i, conditions] of entries.entries()) {
    const card = rect(area.x, y, width, conditions.length * LINE + 10);
    if (i > 0 && bottom(card) + (i < entries.length - 1 ? GAP : 0) > bottom(area)) {
      sheet.add(
        'rules/more',
        text(point(x, y - GAP / 2 + 2), TEXT.moreRules(entries.length - i), { width, colour: SOFT }),
      );
      return;
    }
    const lines = conditions.map((words, j) => (j === 0 ? words : `${TEXT.and} ${words}`));
    sheet.add(
      `rules/${i}`,
      [
        i > 0 && text(point(x, y - GAP / 2), TEXT.or, { width, isBold: true }),
        box(card, { radius: 10, fill: GOOD_SURFACE, stroke: GOOD, strokeWidth: 2 }),
        lines.map((words, j) =>
          text(point(x, y + 17 + j * LINE), words, { width: width - 10, isName: true, isBold: true, colour: GOOD }),
        ),
      ],
      { label: lines.join(' '), tooltip: lines.join(' ') },
    );
    y = bottom(card) + GAP;
  }
}
