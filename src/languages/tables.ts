import type { Language } from '../words/language.ts';
import type { Translated } from '../words/spoken.ts';

/** Every English table of words, by the name that it gives to `spoken`. */
interface English {
  readonly words: Language;
  readonly address: typeof import('../ui/shared/address-text.ts').TEXT;
  readonly acts: typeof import('../ui/acts/text.ts').TEXT;
  readonly app: typeof import('../ui/app/text.ts').TEXT;
  readonly 'app/presenter': typeof import('../ui/app/presenter/text.ts').TEXT;
  readonly bridge: typeof import('../ui/bridge/text.ts').TEXT;
  readonly caption: typeof import('../ui/panels/caption/text.ts').TEXT;
  readonly cloud: typeof import('../ui/cloud/text.ts').TEXT;
  readonly compare: typeof import('../ui/compare/text.ts').TEXT;
  readonly diagram: typeof import('../ui/diagram/text.ts').TEXT;
  readonly editor: typeof import('../ui/panels/editor/text.ts').TEXT;
  readonly embed: typeof import('../ui/embed/text.ts').TEXT;
  readonly events: typeof import('../ui/panels/events/text.ts').TEXT;
  readonly faults: typeof import('../ui/faults/text.ts').TEXT;
  readonly glances: typeof import('../ui/glances/text.ts').TEXT;
  readonly guide: typeof import('../ui/panels/guide/text.ts').TEXT;
  readonly health: typeof import('../ui/panels/health/text.ts').TEXT;
  readonly inspector: typeof import('../ui/panels/inspector/text.ts').TEXT;
  readonly 'inspector/etcd': typeof import('../ui/panels/inspector/etcd-text.ts').ETCD;
  readonly 'inspector/offers': typeof import('../ui/panels/inspector/offers/text.ts').OFFERS;
  readonly 'inspector/preemption': typeof import('../ui/panels/inspector/preemption/text.ts').TEXT;
  readonly 'kinds/extensions': typeof import('../ui/kinds/extensions/text.ts').TEXT;
  readonly 'kinds/storage': typeof import('../ui/kinds/storage/text.ts').TEXT;
  readonly 'kinds/workloads': typeof import('../ui/kinds/workloads/text.ts').WORDS;
  readonly learn: typeof import('../ui/learn/text.ts').TEXT;
  readonly lesson: typeof import('../ui/lesson/text.ts').TEXT;
  readonly lessons: typeof import('../lessons/text.ts').TEXT;
  readonly 'lessons/misconceptions': typeof import('../lessons/misconceptions.ts').MISCONCEPTIONS;
  readonly messages: typeof import('../ui/panels/messages/text.ts').TEXT;
  readonly requests: typeof import('../ui/requests/text.ts').TEXT;
  readonly 'requests/steps': typeof import('../ui/requests/step-text.ts').STEPS;
  readonly rules: typeof import('../ui/panels/rules/text.ts').TEXT;
  readonly 'teach/notes': typeof import('../ui/teach/text.ts').NOTES;
  readonly 'teach/poll': typeof import('../ui/teach/text.ts').POLL;
  readonly 'teach/room': typeof import('../ui/teach/text.ts').ROOM;
  readonly 'teach/student': typeof import('../ui/teach/text.ts').STUDENT;
  readonly terminal: typeof import('../ui/panels/terminal/text.ts').TEXT;
  readonly timeline: typeof import('../ui/panels/timeline/text.ts').TEXT;
  readonly trace: typeof import('../ui/panels/trace/text.ts').TEXT;
}

/** The same in another language. */
export type Tables = Translated<English>;
