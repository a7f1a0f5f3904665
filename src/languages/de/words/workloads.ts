import { blindnessOf } from '../../../words/blindness.ts';
import type { BeatText, Words } from '../../../words/language.ts';
import type { Blindness, WorkloadAppFacts, WorkloadBeatFacts, WorkloadFacts } from '../../../words/workload-facts.ts';
import { NOTED } from './beats-of-wishes.ts';
import { beat, by, count, listed, number, several, upper } from './grammar.ts';

const FAILURES: Readonly<Record<string, string>> = {
  BackoffLimitExceeded: 'Die Versuche, die sein backoffLimit erlaubt, sind verbraucht.',
  DeadlineExceeded: 'Er hat seine Frist überschritten.',
  PodFailurePolicy: 'Laut seiner Failure-Policy lohnt kein neuer Versuch.',
  FailedIndexes: 'Einige seiner Indizes sind endgültig gescheitert.',
  MaxFailedIndexesExceeded: 'Zu viele seiner Indizes sind gescheitert.',
};

const BLIND: Readonly<Record<Blindness, string>> = {
  'no-server': 'Niemand misst die Pods: metrics-server ist nicht installiert.',
  'server-down': 'metrics-server antwortet nicht.',
  'no-request': 'Sein Ziel ist ein Anteil der Requests, und ein Container hat keinen Request.',
  'no-figures': 'Noch wurde kein bereiter Pod gemessen.',
  'no-target': 'Er findet den Workload nicht, den er skalieren soll.',
  'no-adapter': 'Seine Metrik braucht einen Adapter, und hier läuft keiner.',
  rival: 'Ein anderer Autoscaler steuert dieselben Pods.',
  zero: 'Ein Workload mit null Replicas bleibt unberührt.',
};

const SUSPENDED = 'Er ist ausgesetzt, also startet nichts.';

const failure = (reason: string): string => FAILURES[reason] ?? `Der Grund ist ${reason}.`;
const podsAre = (pods: number): string => upper(several(pods, 'ein Pod ist', 'Pods sind'));
const load = ({ name, current, target }: Readonly<Record<'name' | 'current' | 'target', string>>): string =>
  `${name === 'cpu' ? 'CPU' : upper(name)} liegt bei ${current}; das Ziel ist ${target}.`;

export const WORKLOADS: Words<WorkloadFacts> = {
  'members-counted': ({ kind, name, ready, wanted }) =>
    `${kind} ${name} hat ${ready} von ${count(wanted, 'Pod')} bereit.`,
  'job-counted': ({ job, succeeded, failed }) =>
    `Der Job-Controller zählt die Pods von ${job}: ${succeeded} erfolgreich, ${failed} gescheitert.`,
  'job-ended': ({ job, isComplete, reason }) =>
    isComplete ? `Job ${job} ist fertig.` : `Job ${job} ist gescheitert. ${failure(reason)}`,
  'autoscaler-decided': ({ name, current, desired }) =>
    `Autoscaler ${name} will ${count(desired, 'Replica')} statt ${current}.`,
};

export const WORKLOAD_APPS: Words<WorkloadAppFacts> = {
  'job-lost': ({ job }) => `Job ${job} gescheitert`,
  'job-waits': ({ job }) => `Job ${job} wartet`,
  'job-given-up': ({ reason }) => failure(reason),
  'job-retries': ({ failed }) =>
    `${podsAre(failed)} gescheitert. Die Pause vor dem nächsten Versuch verdoppelt sich jedes Mal.`,
  'member-held': ({ pod, node }) =>
    `Nur ${node} kann bestätigen, dass ${pod} gestoppt ist, meldet sich aber nicht. Zwei Pods gleichen Namens dürfen nie laufen. Ersatz gibt es erst, wenn der Node zurückkommt oder jemand das Löschen erzwingt.`,
  'autoscaler-stuck': ({ app }) => `${app} wird nicht skaliert`,
  'autoscaler-cannot': ({ because }) => BLIND[because],
};

export const WORKLOAD_BEATS: Words<WorkloadBeatFacts, BeatText> = {
  'members-wanted': ({ app, copies, isOrdered }) =>
    beat(
      NOTED,
      `Du willst das StatefulSet ${app}: ${several(copies, 'einen Pod mit festem', 'Pods mit festen')} Namen.`,
      copies < 2 ? '' : isOrdered ? 'Sie starten nacheinander.' : 'Sie dürfen alle zugleich starten.',
    ),
  'members-made': ({ pods, after, isAgain, hasClaims }) =>
    isAgain
      ? beat(
          `Wieder ${listed(pods)}`,
          `Der StatefulSet-Controller erstellt ${listed(pods)} erneut.`,
          hasClaims ? 'Name und Speicher bleiben gleich.' : 'Der Name bleibt gleich.',
        )
      : beat(
          `${listed(pods)} ${by(pods.length, 'entsteht', 'entstehen')}`,
          `${after ? `${after} ist bereit: ` : ''}Der StatefulSet-Controller erstellt ${listed(pods)}.`,
          hasClaims ? `${by(pods.length, 'Er', 'Jeder')} hat einen eigenen Claim für Speicher.` : '',
        ),
  'members-leave': ({ pods, isUpdate, keepsClaims }) =>
    beat(
      `${listed(pods)} ${by(pods.length, 'geht', 'gehen')}`,
      `Der StatefulSet-Controller löscht ${listed(pods)}.`,
      isUpdate
        ? 'Ein Update beginnt bei der höchsten Nummer.'
        : `Die höchsten Nummern gehen zuerst.${keepsClaims ? ' Ihre Claims bleiben, samt Daten.' : ''}`,
    ),
  'members-stranded': ({ pods }) =>
    beat(
      'Kein Ersatz',
      `${listed(pods, 2)} ${by(pods.length, 'soll', 'sollen')} gehen, aber der stumme Node bestätigt es nicht.`,
      'Das StatefulSet wartet: Kein Name darf doppelt laufen.',
    ),
  'members-ready': ({ app, copies }) =>
    beat(
      `${app} ist vollständig`,
      `Das StatefulSet ${app} ist wie gewünscht:`,
      `${several(copies, 'ein Pod', 'Pods')}, bereit und aktuell.`,
    ),
  'job-wanted': ({ job, completions, parallelism, isSuspended }) =>
    beat(
      NOTED,
      `Du willst den Job ${job}: ${completions === undefined ? `${several(parallelism, 'einen Pod', 'Pods')} für eine Warteschlange` : `${upper(several(completions, 'ein Pod muss', 'Pods müssen'))} Erfolg haben`}.`,
      isSuspended
        ? SUSPENDED
        : parallelism < (completions ?? 0)
          ? `Jeweils ${several(parallelism, 'einer darf', 'dürfen')} laufen.`
          : '',
    ),
  'job-pods-made': ({ job, pods, isRetry }) =>
    beat(
      isRetry ? 'Noch ein Versuch' : 'Die Arbeit beginnt',
      `Der Job-Controller erstellt ${several(pods, 'einen Pod', 'Pods')} für ${job}.`,
      isRetry
        ? 'Die Pause nach dem Fehlschlag ist um.'
        : `${by(pods, 'Er soll', 'Sie sollen')} fertig werden, nicht weiterlaufen.`,
    ),
  'job-advances': ({ job, succeeded, completions, made }) =>
    beat(
      `${upper(number(succeeded))} fertig`,
      `${job}: ${podsAre(succeeded)} fertig${completions ? `; der Job braucht ${number(completions, 'einen')}` : ''}.`,
      made > 0 ? `Der Job-Controller erstellt noch ${number(made, 'einen')}.` : '',
    ),
  'job-pod-failed': ({ job, failed, limit }) =>
    beat(
      `Fehlschlag ${failed}`,
      `${job}: ${podsAre(failed)} gescheitert.`,
      limit === undefined
        ? 'Jeder Index zählt seine eigenen Fehlschläge.'
        : `Der Job erlaubt ${several(limit, 'eine Wiederholung', 'Wiederholungen')}; die Pause verdoppelt sich ab zehn Sekunden.`,
    ),
  'job-suspended': ({ job }) =>
    beat(
      'Ausgesetzt',
      `Job ${job} ist ausgesetzt: Seine laufenden Pods werden gelöscht.`,
      'Was fertig ist, bleibt gezählt.',
    ),
  'job-over': ({ job, isComplete, reason, succeeded }) =>
    isComplete
      ? beat(
          'Der Job ist fertig',
          `${job} ist erledigt: ${podsAre(succeeded)} fertig.`,
          'Fertige Pods bleiben wegen ihrer Logs und brauchen weder CPU noch RAM.',
        )
      : beat('Der Job ist gescheitert', `Der Job-Controller gibt ${job} auf.`, failure(reason)),
  'job-expired': ({ job }) =>
    beat('Abgeräumt', `Die Lebensdauer von ${job} ist um:`, 'Der Job wird gelöscht, samt Pods und Logs.'),
  'schedule-wanted': ({ cron, schedule, isSuspended }) =>
    beat(
      NOTED,
      `Du willst den CronJob ${cron} mit dem Zeitplan „${schedule}“.`,
      isSuspended ? SUSPENDED : 'Nichts läuft, bis es so weit ist.',
    ),
  'schedule-due': ({ cron }) =>
    beat(
      'Es ist so weit',
      `${cron} ist fällig: Der CronJob-Controller erstellt einen Job.`,
      'Das tut er zu jedem Termin des Zeitplans.',
    ),
  'schedule-held': ({ cron }) =>
    beat(
      'Nicht zwei zugleich',
      `${cron} ist wieder fällig, aber der letzte Job läuft noch.`,
      'Seine Policy verbietet zwei zugleich.',
    ),
  'autoscaler-wanted': ({ app, min, max }) =>
    beat(
      'Ein Autoscaler',
      `Ein Autoscaler darf ${app} ${min} bis ${count(max, 'Pod')} geben.`,
      'Er prüft ihre Last alle 15 Sekunden.',
    ),
  'autoscaler-scales': ({ app, before, now, use }) =>
    beat(
      `${now} statt ${before}`,
      `Der Autoscaler bringt ${app} von ${before} auf ${count(now, 'Pod')}.`,
      use ? load(use) : `Das ist sein ${now > before ? 'Minimum' : 'Maximum'}.`,
    ),
  'autoscaler-measures': (fact) => beat('Gemessen', `Der Autoscaler hat Messwerte für ${fact.app}.`, load(fact)),
  'autoscaler-holds': ({ app }) =>
    beat(
      'Der Autoscaler wartet',
      `${app} käme mit weniger Pods aus, aber der Autoscaler wartet:`,
      'Die Last kann wiederkommen.',
    ),
  'autoscaler-capped': ({ app, max }) =>
    beat('Am Maximum', `${app} braucht mehr Pods,`, `aber der Autoscaler darf nicht über ${max} gehen.`),
  'autoscaler-blind': ({ app, conditions }) =>
    beat(
      'Kein Autoscaling',
      `Der Autoscaler von ${app} kann nicht rechnen.`,
      BLIND[blindnessOf(conditions) ?? 'no-figures'],
    ),
};
