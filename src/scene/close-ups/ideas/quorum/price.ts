import { keyOf } from '../../../../model/objects/keys.ts';
import type { Act } from '../../../../model/protocol/act.ts';
import { sh } from '../../../../model/text/shell-word.ts';
import { BAD, GOOD, WARN } from '../../../kit/colours.ts';
import { bottom, point, right } from '../../../kit/geometry.ts';
import { attemptOf, typed } from '../../../kit/sheet/acts.ts';
import { button, note, wasTried } from '../../../kit/sheet/controls.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { momentsSinceAct } from '../../../kit/sheet/slow-motion.ts';
import { HUGE, TITLE, text } from '../../../kit/sheet/type.ts';
import { isFar } from '../../../kit/staging.ts';
import type { Group } from './members.ts';
import { TEXT } from './text.ts';

const PLACE = { namespace: 'default', name: 'orrery-price' };

export const PRICE_KEY = keyOf('ConfigMap', PLACE.namespace, PLACE.name);

export const prices = (price: number): object => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: PLACE,
  data: { price: String(price) },
});

/** By then the command below has given up. */
const TRYING_MS = 7_000;

/** For a few seconds after a cut, the load balancer still sends some requests to API servers without a majority. */
function saving(price: number, exists: boolean): Act {
  const change = exists
    ? ['patch', 'configmap', PLACE.name, '-p', JSON.stringify({ data: { price: String(price) } })]
    : ['create', 'configmap', PLACE.name, `--from-literal=price=${price}`];
  return typed(
    sh`for try in 1 2 3 4 5 6; do kubectl -n ${PLACE.namespace} ${change} --request-timeout=1s && break; done`,
  );
}

export interface Price {
  /** By the members' addresses. */
  readonly copies: Readonly<Record<string, number | undefined>>;
  /** Each saved price is higher than the one before. It is 0 before the first. */
  readonly newest: number;
  /** A save that has just succeeded is shown step by step: the leader has the value first, and then the others. */
  readonly step?: 'sends' | 'counts';
}

export function priceOf(sheet: Sheet, { members, sides }: Group): Price {
  const stored = sheet.ask('storedValues', { ...PLACE, key: 'price', members: members.map(({ address }) => address) });
  const entries = Object.entries(stored ?? {}).map(
    ([address, value]) => [address, Number(value) || undefined] as const,
  );
  const newest = Math.max(0, ...entries.map(([, value]) => value ?? 0));
  const isLastAct = Math.abs(Number(sheet.choice('askedAt')) - Number(sheet.choice('actedAt'))) < 1_500;
  const moments =
    isLastAct && sheet.choice('price') === String(newest) ? momentsSinceAct(sheet) : Number.POSITIVE_INFINITY;
  const step = members.length === 1 || moments >= 1.8 ? undefined : moments < 0.9 ? 'sends' : 'counts';
  const isAwaited = (address: string): boolean =>
    step === 'sends' && !sides.some(({ leader }) => leader?.address === address);
  const shown = entries.map(([address, value]) => [
    address,
    value === newest && isAwaited(address) ? Number(sheet.choice('before')) || undefined : value,
  ]);
  return { copies: Object.fromEntries(shown), newest, step };
}

/** The button that saves the next price, and what has come of the last one. */
export function addSaving(sheet: Sheet, { sides, members, needed }: Group, { copies, newest, step }: Price): void {
  sheet.isSlowed = step !== undefined;
  const asked = Number(sheet.choice('price') ?? 0);
  const next = Math.max(newest, 9) + 1;
  const attempt = attemptOf(saving(next, newest > 0), 'save');
  const isCut = sides.length > 1;
  const action = {
    do: 'acts',
    ...attempt,
    choices: {
      ...attempt.choices,
      price: String(next),
      before: String(newest),
      askedAt: String(Math.ceil(sheet.state.now / 1000) * 1000),
      ...(isCut && { 'tried/again': 'yes' }),
    },
  } as const;
  const area = button(sheet, 'save', point(sheet.by(20, 6), 80), TEXT.save(next), action, {
    isPrimary: true,
    align: 'start',
  });
  const [at, side] = sheet.by([point(right(area), 80), 'right'] as const, [point(110, bottom(area)), 'below'] as const);
  note(sheet, 'save', at, TEXT.trySave, { side, width: 470 });
  const count = Object.values(copies).filter((one) => one === newest).length;
  // A lecture saves with a command, and stops at the moment at which only a majority has the value.
  if (asked === 0 && isFar(sheet.focus) && count >= needed && count < members.length)
    sheet.add(
      'saving',
      text(point(sheet.width / 2, 92), TEXT.saved(newest, count), {
        width: sheet.width - 12,
        size: HUGE,
        isBold: true,
        colour: GOOD,
      }),
    );
  if (asked === 0) return;
  if (isCut && !wasTried(sheet, 'again')) {
    note(sheet, 'again', at, TEXT.tryAgain, { side, width: 470 });
    return;
  }
  const isStuck = sides.every(({ is }) => is === 'stuck');
  const [words, colour] = step
    ? [step === 'sends' ? TEXT.sends : TEXT.confirms(count, needed), WARN]
    : newest >= asked
      ? [count < needed ? TEXT.savedEarlier(newest) : TEXT.saved(newest, count), GOOD]
      : isStuck
        ? [TEXT.refused(asked), BAD]
        : sheet.state.now - Number(sheet.choice('askedAt')) > TRYING_MS
          ? [TEXT.dropped(asked), BAD]
          : [TEXT.saving(asked), WARN];
  const style = { width: sheet.by(930 - right(area), 468), size: TITLE, isBold: true, align: 'start', colour } as const;
  sheet.add('saving', text(sheet.by(point(right(area) + 20, 80), point(6, 134)), words, style));
  if (!sheet.isNarrow && (wasTried(sheet, 'cut') || members.some(({ view }) => !view) || members.length === 1))
    note(sheet, 'stop', point(880, 118), TEXT.tryStop, { side: 'above', width: 230, lines: 3 });
}
