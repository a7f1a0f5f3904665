/** What the reader can do to a pod, and what that leaves beside it. */
import type { Act } from '../../../model/act.ts';
import type { Pod, Volume } from '../../../model/api/generated/types.ts';
import { hueOf, OUTLINE, SOFT, SURFACE, TRACK } from '../../colours.ts';
import { bottom, centre, point, type Rect, rect, right } from '../../geometry.ts';
import type { Action } from '../../scene.ts';
import { attemptOf, doing } from '../kit/acts.ts';
import { button, note, wasTried } from '../kit/controls.ts';
import { GLYPHS } from '../kit/glyphs.ts';
import { around, box, glyph, shifted } from '../kit/marks.ts';
import { crash, exec, replacement } from '../kit/opened-pod.ts';
import type { Sheet } from '../kit/sheet.ts';
import { isJustCreated } from '../kit/slow-motion.ts';
import { livesOf } from '../kit/subjects.ts';
import { TEXT as KIT } from '../kit/text.ts';
import { BODY, captioned, TITLE, text } from '../kit/type.ts';
import type { Member } from './containers.ts';
import { TEXT } from './text.ts';

export interface Placed extends Member {
  readonly area: Rect;
}

/** The reader's last crash or replacement, and how the pod was before it. */
interface Memory {
  readonly act: 'crash' | 'replace';
  readonly uid?: string;
  readonly ip?: string;
  readonly files: number;
  readonly container?: string;
}

const choiceOf = ({ metadata }: Pod): string =>
  `before/${metadata.namespace}/${metadata.generateName ?? metadata.name}`;

export const memoryOf = (sheet: Sheet, pod: Pod): Memory | undefined =>
  JSON.parse(sheet.choice(choiceOf(pod)) ?? 'null') ?? undefined;

export function wasCrashed(sheet: Sheet, pod: Pod): boolean {
  const { act, uid } = memoryOf(sheet, pod) ?? {};
  return act === 'crash' && uid === pod.metadata.uid;
}

function remembering(pod: Pod, what: Act, memory: Omit<Memory, 'uid' | 'ip'>): Action {
  const attempt = attemptOf(what, memory.act);
  const before = JSON.stringify({ ...memory, uid: pod.metadata.uid, ip: pod.status?.podIP });
  return { do: 'acts', ...attempt, choices: { ...attempt.choices, [choiceOf(pod)]: before } };
}

export function addCardButtons(
  sheet: Sheet,
  pod: Pod,
  placed: readonly Placed[],
  folder: Volume | undefined,
  files: readonly string[],
): void {
  const running = placed.filter(({ look }) => look === 'runs');
  for (const [i, { container, area }] of running.entries()) {
    const { name, volumeMounts } = container;
    const y = bottom(area) - 32;
    const mount = volumeMounts?.find((one) => one.name === folder?.name && !one.readOnly && !one.subPath);
    const crashing = remembering(pod, crash(pod, container), { act: 'crash', files: files.length, container: name });
    const options = { align: 'end', glyph: GLYPHS.zap, label: `${TEXT.crash}: ${name}` } as const;
    let target = button(sheet, `crash/${name}`, point(right(area) - 10, y), TEXT.crash, crashing, options);
    if (mount) {
      const writing = doing(exec(pod, container, `touch ${mount.mountPath}/${name}-${files.length + 1}`), 'write');
      const own = button(sheet, `write/${name}`, point(area.x + 10, y), TEXT.write, writing, {
        align: 'start',
        label: `${TEXT.write}: ${name}`,
      });
      if (!wasTried(sheet, 'write')) target = own;
    }
    const [step, words] = mount && !wasTried(sheet, 'write') ? ['write', TEXT.tryWrite] : ['crash', TEXT.tryCrash];
    if (i === 0 && running.length === placed.length)
      note(sheet, step, point(centre(target).x, bottom(target)), words, { side: 'below', width: 220 });
  }
}

export function addReplace(sheet: Sheet, pod: Pod, files: readonly string[], hasNote: boolean): void {
  const act = replacement(pod);
  if (act === undefined) return;
  const y = sheet.by(512, 634);
  const action = remembering(pod, act, { act: 'replace', files: files.length });
  const area = button(sheet, 'replace', point(6, y), TEXT.replace, action, { align: 'start' });
  const words = pod.spec.initContainers && !sheet.isNarrow ? TEXT.tryOrder : TEXT.tryReplace;
  if (hasNote && (wasTried(sheet, 'crash') || pod.spec.initContainers))
    note(sheet, 'replace', point(right(area) + 2, y), words, { side: 'right', width: sheet.by(400, 240) });
}

/** The kubelet, which restarts containers, and what is left of the pod that was replaced. */
export function addOutside(sheet: Sheet, pod: Pod, placed: readonly Placed[], frame: Rect): void {
  const before = memoryOf(sheet, pod);
  const [x, width] = [right(frame) + 26, sheet.width - right(frame) - 30];
  const style = { width: width - 12 };
  const crashed = wasCrashed(sheet, pod)
    ? placed.find(({ container }) => container.name === before?.container)
    : undefined;
  if (pod.spec.nodeName !== undefined && pod.spec.restartPolicy === 'Always') {
    const [area, hue] = [rect(x, 174, width, 140), hueOf('kubelet')];
    const words = crashed
      ? TEXT.restarts(crashed.container.name, crashed.look === 'runs' && crashed.restarts > 0)
      : placed.some(({ failure }) => failure)
        ? TEXT.retries
        : TEXT.watches;
    sheet.add(
      'kubelet',
      [
        box(area, { radius: 16, fill: SURFACE, stroke: hue, strokeWidth: crashed ? 5 : 2.5 }),
        captioned(point(centre(area).x, area.y + 40), TEXT.agent, 'kubelet', style),
        text(point(centre(area).x, area.y + 102), words, {
          ...style,
          lines: 2,
          isBold: true,
          isName: true,
          colour: hue,
        }),
      ],
      { label: `kubelet: ${words}`, term: 'kubelet' },
    );
  }
  addOldPod(sheet, pod, rect(x, 334, width, 146));
}

/** The pod that the reader has replaced stands in its empty place for a moment, before the new one is drawn. */
export function addGap(sheet: Sheet, pod: Pod, frame: Rect): boolean {
  const [before, app] = [memoryOf(sheet, pod), sheet.apps.ofPod(pod)];
  if (before?.act !== 'replace' || before.uid === pod.metadata.uid || !app || pod.spec.initContainers) return false;
  if (!isJustCreated(sheet, pod, livesOf(sheet, app))) return false;
  const middle = centre(frame);
  sheet.backdrop('gap', [
    box(frame, { radius: 34, stroke: SOFT, isDashed: true }),
    captioned(shifted(middle, 0, -130), TEXT.gone, KIT.slowMotion, { width: frame.width - 24, size: TITLE }),
  ]);
  addOldPod(sheet, pod, around(shifted(middle, 0, 20), 184, 146));
  sheet.say(TEXT.gone);
  return true;
}

function addOldPod(sheet: Sheet, pod: Pod, area: Rect): void {
  const [before, { width }] = [memoryOf(sheet, pod), area];
  if (before?.act !== 'replace' || before.uid === pod.metadata.uid) return;
  const row = (i: number, sign: string, words: string) => [
    glyph(shifted(area, 24, 76 + i * 38), sign, 24, SOFT),
    text(shifted(area, 42, 76 + i * 38), words, { width: width - 48, align: 'start', colour: SOFT, isName: true }),
  ];
  sheet.add(
    'old-pod',
    [
      box(area, { radius: 26, fill: TRACK, stroke: OUTLINE }),
      text(point(centre(area).x, area.y + 30), TEXT.oldPod, {
        width: width - 12,
        size: BODY,
        isBold: true,
        colour: SOFT,
      }),
      before.ip !== undefined && row(0, GLYPHS.globe, before.ip),
      before.files > 0 && row(1, GLYPHS.trash, TEXT.files(before.files)),
    ],
    { label: TEXT.oldPod, glides: true },
  );
}
