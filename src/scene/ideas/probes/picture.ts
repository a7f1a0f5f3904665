/** A failing readiness probe stops a container's requests, and a failing liveness probe restarts it. */
import type { Container, Pod } from '../../../model/api/generated/types.ts';
import { SOFT } from '../../colours.ts';
import { point, right } from '../../geometry.ts';
import { doing } from '../kit/acts.ts';
import { button, note, wasTried } from '../kit/controls.ts';
import { GLYPHS } from '../kit/glyphs.ts';
import { shifted } from '../kit/marks.ts';
import { exec, statusOf } from '../kit/opened-pod.ts';
import type { Picture, Sheet } from '../kit/sheet.ts';
import { fittest, podSubject } from '../kit/subjects.ts';
import { text } from '../kit/type.ts';
import { EXAMPLES } from './examples.ts';
import { heart } from './hearts.ts';
import { Lanes } from './lanes.ts';
import { type Past, pastOf } from './past.ts';
import { TEXT } from './text.ts';
import { addWaits } from './waits.ts';

export const picture: Picture = { draw, speed: 2, examples: EXAMPLES };

const HOME_PAGE = '/usr/share/nginx/html/index.html';

const probesOf = ({ readinessProbe, livenessProbe, startupProbe }: Container) =>
  [readinessProbe, livenessProbe, startupProbe].flatMap((probe) => probe ?? []);

const interestOf = (pod: Pod, container: Container): number =>
  1 + probesOf(container).length + ((statusOf(pod, container)?.restartCount ?? 0) > 0 ? 0.5 : 0);

function draw(sheet: Sheet): void {
  const pod = podSubject(sheet, TEXT.lack, (one) =>
    Math.max(...one.spec.containers.map((own) => interestOf(one, own))),
  );
  const container = pod && fittest(pod.spec.containers, (one) => interestOf(pod, one));
  if (pod === undefined || container === undefined) return;
  const past = pastOf(sheet, pod, container);
  if (probesOf(container).length === 0 && past.stretches.some(({ is }) => is === 'waits')) {
    addWaits(sheet, past.waits);
    sheet.say(TEXT.stories.backOff.lead, TEXT.stories.backOff.rest);
    return;
  }
  new Lanes(sheet, past).add(pod, container);
  addLegend(sheet, past);
  addControl(sheet, pod, container, past);
  if (!sheet.offers('break') || probesOf(container).length === 0) {
    const style = { width: sheet.by(540, 464), size: 23, align: 'start', isBold: true } as const;
    sheet.add('title', text(point(10, sheet.by(30, 42)), TEXT.title(probesOf(container).length), style));
  }
  const story = storyOf(pod, container, past);
  sheet.say(TEXT.stories[story].lead, TEXT.stories[story].rest);
}

function addLegend(sheet: Sheet, { checks }: Past): void {
  if (checks.length === 0) return;
  const entries = [true, false].map((isWhole, i) => {
    const at = sheet.by(point(578 + i * 196, 30), point(24 + i * 230, 335));
    const words = isWhole ? TEXT.passed : TEXT.failed;
    return [heart(at, isWhole, 0.8), text(shifted(at, 22), words, { width: 160, align: 'start', colour: SOFT })];
  });
  sheet.add('legend', entries);
}

/** nginx really breaks without its home page, and a restart brings that back. Any other app only has its probes failed. */
function addControl(sheet: Sheet, pod: Pod, container: Container, { details, stretches }: Past): void {
  const probes = probesOf(container);
  if (probes.length === 0 || pod.spec.nodeName === undefined) return;
  const target = `${pod.metadata.namespace}/${pod.metadata.name}/${container.name}`;
  const fault = sheet.state.faults.find(
    (one) => one.fault.kind === 'probe-fail' && `${target}/`.startsWith(`${one.fault.target}/`),
  );
  const [at, options] = [point(6, sheet.by(30, 42)), { align: 'start', width: 250 } as const];
  if (fault !== undefined) {
    button(sheet, 'heal', at, TEXT.heal, doing({ act: 'heal', id: fault.id }), options);
    return;
  }
  if (details?.usage === undefined || !/^(works|restarted)$/.test(stretches.at(-1)?.is ?? '')) return;
  const servesHomePage =
    /^nginx(:|$)/.test(container.image ?? '') &&
    probes.every(({ httpGet }) => httpGet?.path === '/') &&
    !container.volumeMounts?.some(({ mountPath }) => mountPath.includes('nginx'));
  const act = servesHomePage
    ? exec(pod, container, `rm ${HOME_PAGE}`)
    : ({ act: 'inject', fault: { kind: 'probe-fail', target } } as const);
  const caption = servesHomePage ? TEXT.breakApp : TEXT.failChecks;
  const area = button(sheet, 'break', at, caption, doing(act, 'break'), { ...options, glyph: GLYPHS.zap });
  note(sheet, 'break', point(right(area) + 2, at.y), TEXT.tryIt, { side: 'right', width: 200 });
  // Failing only one of the two probes shows why there are two.
  if (!wasTried(sheet, 'break') || !container.readinessProbe || !container.livenessProbe) return;
  const unready = doing({ act: 'inject', fault: { kind: 'probe-fail', target, probe: 'readiness' } });
  button(sheet, 'unready', point(right(area) + 8, at.y), TEXT.failReadiness, unready, { align: 'start', width: 214 });
}

function storyOf(pod: Pod, container: Container, { checks, stretches, details }: Past): keyof typeof TEXT.stories {
  const now = stretches.at(-1)?.is;
  const kill = checks.findLast(({ type, isDecisive }) => isDecisive && type !== 'readiness');
  const wasKilledStarting =
    kill && stretches.some(({ is, from, to }) => is === 'starts' && from < kill.at && kill.at <= to + 1_000);
  if (wasKilledStarting && kill.type === 'liveness' && now !== 'works') return 'tooEarly';
  if (details?.backOff?.of === 'restart' || now === 'crashed') return 'backOff';
  if (probesOf(container).length === 0) return 'none';
  if (checks.some(({ type, hasPassed }) => type === 'startup' && !hasPassed) && !kill) return 'startup';
  if (now === 'broken') return statusOf(pod, container)?.ready ? 'failing' : 'unready';
  return kill && now !== 'starts' ? 'restarted' : 'usual';
}
