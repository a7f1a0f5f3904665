import type * as model from '../model/cluster.ts';
import { NO_TRANSLATION } from '../words/catalogue.ts';
import type { Fact, FaultName, FaultValues, RuleFact } from '../words/facts.ts';
import { languageOf } from '../words/language.ts';

/**
 * What the engine says in facts, with the English sentence beside each: for programs. A sentence is made when it is read.
 */

export interface Caption extends model.Caption {
  readonly text: string;
}

export interface Mark extends model.Mark {
  readonly text: string;
}

export interface ActiveFault extends model.ActiveFault {
  /** What is broken. */
  readonly sentence: string;
}

export interface Cause extends model.Cause {
  readonly sentence: string;
}

export interface Consequence extends model.Consequence {
  readonly sentence: string;
}

export interface Consequences extends model.Consequences {
  readonly list: readonly Consequence[];
}

export interface Span extends model.Span {
  readonly name: string;
}

export interface Trace extends model.Trace {
  readonly title: string;
  readonly spans: readonly Span[];
}

export interface FaultKind extends Omit<model.FaultKind, 'on'> {
  /** What its target is. Programs switch over this, so the list never grows: see `narrowedTo`. */
  readonly on: 'machine' | 'component' | 'etcd' | 'sides' | 'pod' | 'image' | 'cluster';
  /** A fault on the `cluster` that also takes a target of this kind. */
  readonly narrowedTo?: 'balancer' | 'zone';
  /** What it does, as on a button. */
  readonly title: string;
  /** What it is expected to show, in one or two plain sentences. */
  readonly expect: string;
}

export interface HealthLine extends model.HealthLine {
  readonly title: string;
  readonly text: string;
}

export interface Frame extends model.Frame {
  readonly captions: readonly Caption[];
  readonly marks: readonly Mark[];
  readonly faults: readonly ActiveFault[];
  readonly planned: readonly ActiveFault[];
  readonly health?: readonly HealthLine[];
}

const ENGLISH = languageOf(NO_TRANSLATION);
const say = ENGLISH.sentence;

/** What a rule of a packet filter means. */
export const ruleSentence = (fact: RuleFact): string => say(fact);

const faultSentence = (fault: FaultValues): string => ENGLISH.faults[fault.kind as FaultName].begun(fault);

function withText<T extends { readonly fact: Fact }>(told: T): T & { readonly text: string } {
  return {
    ...told,
    get text() {
      return say(told.fact);
    },
  };
}

export function withSentence<T extends { readonly fact: Fact }>(told: T): T & { readonly sentence: string } {
  return {
    ...told,
    get sentence() {
      return say(told.fact);
    },
  };
}

export function activeFault(active: model.ActiveFault): ActiveFault {
  return {
    ...active,
    get sentence() {
      return faultSentence(active.fault);
    },
  };
}

export const consequences = ({ list, more }: model.Consequences): Consequences => ({
  list: list.map(withSentence),
  more,
});

export function trace(of: model.Trace): Trace {
  return {
    ...of,
    spans: of.spans.map((span) => ({
      ...span,
      get name() {
        return span.fact === undefined ? (span.name ?? '') : say(span.fact);
      },
    })),
    get title() {
      return say(of.fact);
    },
  };
}

export const healthLine = (line: model.HealthLine): HealthLine =>
  withText({ ...line, title: ENGLISH.health[line.id].title });

export const frame = ({ health, ...of }: model.Frame): Frame => ({
  ...of,
  captions: of.captions.map(withText),
  marks: of.marks.map(withText),
  faults: of.faults.map(activeFault),
  planned: of.planned.map(activeFault),
  ...(health && { health: health.map(healthLine) }),
});

export function faultKind(name: string, kind: model.FaultKind): FaultKind {
  const { title = '', expect = '' } = ENGLISH.faults[name as FaultName] ?? {};
  const { on } = kind;
  return {
    ...kind,
    ...(on === 'balancer' || on === 'zone' ? { on: 'cluster', narrowedTo: on } : { on }),
    title,
    expect,
  };
}
