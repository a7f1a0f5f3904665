import type { Language } from '../words/language.ts';
import type { Translated } from '../words/spoken.ts';

/** Every English table of words, by the name that it gives to `spoken`. */
interface English {
  readonly words: Language;
  readonly address: typeof import('../ui/kit/address-text.ts').TEXT;
  readonly acts: typeof import('../ui/features/acts/text.ts').TEXT;
  readonly app: typeof import('../ui/pages/full/text.ts').TEXT;
  readonly 'app/presenter': typeof import('../ui/pages/full/presenter/text.ts').TEXT;
  readonly bridge: typeof import('../ui/features/bridge/text.ts').TEXT;
  readonly caption: typeof import('../ui/features/caption/text.ts').TEXT;
  readonly cloud: typeof import('../ui/features/cloud/text.ts').TEXT;
  readonly compare: typeof import('../ui/features/compare/text.ts').TEXT;
  readonly diagram: typeof import('../ui/stage/text.ts').TEXT;
  readonly editor: typeof import('../ui/features/editor/text.ts').TEXT;
  readonly embed: typeof import('../ui/pages/embed/text.ts').TEXT;
  readonly events: typeof import('../ui/features/events/text.ts').TEXT;
  readonly faults: typeof import('../ui/features/faults/text.ts').TEXT;
  readonly glances: typeof import('../ui/features/summaries/text.ts').TEXT;
  readonly guide: typeof import('../ui/features/guide/text.ts').TEXT;
  readonly health: typeof import('../ui/features/health/text.ts').TEXT;
  readonly inspector: typeof import('../ui/features/inspector/text.ts').TEXT;
  readonly 'inspector/etcd': typeof import('../ui/features/inspector/etcd-text.ts').ETCD;
  readonly 'inspector/offers': typeof import('../ui/features/inspector/offers/text.ts').OFFERS;
  readonly 'inspector/preemption': typeof import('../ui/features/inspector/preemption/text.ts').TEXT;
  readonly 'kinds/extensions': typeof import('../ui/features/kinds/extensions/text.ts').TEXT;
  readonly 'kinds/storage': typeof import('../ui/features/kinds/storage/text.ts').TEXT;
  readonly 'kinds/workloads': typeof import('../ui/features/kinds/workloads/text.ts').WORDS;
  readonly learn: typeof import('../ui/pages/learn/text.ts').TEXT;
  readonly lesson: typeof import('../ui/features/lesson/text.ts').TEXT;
  readonly lessons: typeof import('../lessons/text.ts').TEXT;
  readonly 'lessons/misconceptions': typeof import('../lessons/misconceptions.ts').MISCONCEPTIONS;
  readonly messages: typeof import('../ui/features/messages/text.ts').TEXT;
  readonly requests: typeof import('../ui/features/requests/text.ts').TEXT;
  readonly 'requests/steps': typeof import('../ui/features/requests/step-text.ts').STEPS;
  readonly rules: typeof import('../ui/features/rules/text.ts').TEXT;
  readonly 'teach/notes': typeof import('../ui/features/teach/text.ts').NOTES;
  readonly 'teach/poll': typeof import('../ui/features/teach/text.ts').POLL;
  readonly 'teach/room': typeof import('../ui/features/teach/text.ts').ROOM;
  readonly 'teach/student': typeof import('../ui/features/teach/text.ts').STUDENT;
  readonly terminal: typeof import('../ui/features/terminal/text.ts').TEXT;
  readonly timeline: typeof import('../ui/features/timeline/text.ts').TEXT;
}

/** The same in another language. */
export type Tables = Translated<English>;
