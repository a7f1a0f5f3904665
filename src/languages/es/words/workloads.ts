import { blindnessOf } from '../../../words/blindness.ts';
import { by, upper } from '../../../words/en/numbers.ts';
import type { BeatText, Words } from '../../../words/language.ts';
import type { Blindness, WorkloadAppFacts, WorkloadBeatFacts, WorkloadFacts } from '../../../words/workload-facts.ts';
import { instead, resourceName, Some, some, WISH_KEPT } from './common.ts';
import { agree, counted, listed, number, several } from './grammar.ts';

const FAILURES: Readonly<Record<string, string>> = {
  BackoffLimitExceeded: 'Agotó los reintentos de su backoffLimit.',
  DeadlineExceeded: 'Superó su plazo.',
  PodFailurePolicy: 'Su política de fallos dice que no vale la pena reintentar.',
  FailedIndexes: 'Algunos de sus índices fallaron definitivamente.',
  MaxFailedIndexesExceeded: 'Fallaron demasiados índices.',
};
const failure = (reason: string): string => FAILURES[reason] ?? `El motivo es ${reason}.`;

const BLIND: Readonly<Record<Blindness, string>> = {
  'no-server': 'Nada mide los pods: metrics-server no está instalado.',
  'server-down': 'metrics-server no responde.',
  'no-request': 'Su objetivo es un porcentaje de los requests, y un contenedor no los declara.',
  'no-figures': 'Aún no se ha medido ningún pod listo.',
  'no-target': 'No encuentra lo que debe escalar.',
  'no-adapter': 'Su métrica necesita un adaptador, y aquí no hay ninguno.',
  rival: 'Otro autoscaler controla los mismos pods.',
  zero: 'Lo que tiene cero réplicas no se toca.',
};

export const WORKLOADS: Words<WorkloadFacts> = {
  'members-counted': ({ kind, name, ready, wanted }) =>
    `El ${kind} ${name} tiene ${counted(ready, 'pod listo', 'pods listos')} de ${wanted}.`,
  'job-counted': ({ job, succeeded, failed }) =>
    `El controlador de Jobs cuenta los pods de ${job}: ${succeeded} con éxito, ${counted(failed, 'fallido')}.`,
  'job-ended': ({ job, isComplete, reason }) =>
    isComplete ? `El Job ${job} se completó.` : `El Job ${job} falló. ${failure(reason)}`,
  'autoscaler-decided': ({ name, current, desired }) =>
    `El autoscaler ${name} quiere ${counted(desired, 'réplica')} en vez de ${current}.`,
};

export const WORKLOAD_APPS: Words<WorkloadAppFacts> = {
  'job-lost': ({ job }) => `El Job ${job} falló`,
  'job-waits': ({ job }) => `El Job ${job} espera`,
  'job-given-up': ({ reason }) => failure(reason),
  'job-retries': ({ failed }) =>
    `${agree(failed, 'Ha')} fallado ${some(failed)}. La pausa se duplica con cada intento.`,
  'member-held': ({ pod, node }) =>
    `Solo ${node} puede confirmar que ${pod} se detuvo, y no informa. Nunca deben correr dos pods con el mismo nombre: no hay reemplazo hasta que el nodo vuelva o alguien elimine el pod a la fuerza.`,
  'autoscaler-stuck': ({ app }) => `${app} no se autoescala`,
  'autoscaler-cannot': ({ because }) => BLIND[because],
};

const SUSPENDED = 'Está suspendido, así que no arranca nada.';
const measured = ({ name, current, target }: { name: string; current: string; target: string }): string =>
  `El uso de ${resourceName(name)} es ${current}; el objetivo, ${target}.`;

export const WORKLOAD_BEATS: Words<WorkloadBeatFacts, BeatText> = {
  'members-wanted': ({ app, copies, isOrdered }) => ({
    title: WISH_KEPT,
    lead: `Pides el StatefulSet ${app}: ${some(copies)} con nombre fijo.`,
    rest: copies < 2 ? '' : isOrdered ? 'Arrancarán uno tras otro.' : 'Pueden arrancar todos a la vez.',
  }),
  'members-made': ({ pods, after, isAgain, hasClaims }) =>
    isAgain
      ? {
          title: `Otra vez ${listed(pods)}`,
          lead: `El controlador de StatefulSets vuelve a crear ${listed(pods)}.`,
          rest: `Con el mismo nombre${hasClaims ? ' y almacenamiento' : ''} que antes.`,
        }
      : {
          title: `Se ${agree(pods.length, 'crea')} ${listed(pods)}`,
          lead: `${after ? `${after} está listo, así que el` : 'El'} controlador de StatefulSets crea ${listed(pods)}.`,
          rest: hasClaims ? `${by(pods.length, 'Tiene', 'Cada uno tiene')} su propio claim.` : '',
        },
  'members-leave': ({ pods, isUpdate, keepsClaims }) => ({
    title: `${listed(pods)} se ${agree(pods.length, 'va')}`,
    lead: `El controlador de StatefulSets elimina ${listed(pods)}.`,
    rest: isUpdate
      ? 'La actualización empieza por el número más alto.'
      : `Primero los números más altos.${keepsClaims ? ' Sus claims se quedan, con los datos.' : ''}`,
  }),
  'members-stranded': ({ pods }) => ({
    title: 'Sin reemplazo',
    lead: `${listed(pods, 2)} ${agree(pods.length, 'debe')} irse, pero el nodo calla y no lo confirma.`,
    rest: 'El StatefulSet espera: un nombre nunca debe correr duplicado.',
  }),
  'members-ready': ({ app, copies }) => ({
    title: `${app} está completo`,
    lead: `El StatefulSet ${app} está como pediste:`,
    rest: `${several(copies, 'un pod listo', 'pods listos')} y al día.`,
  }),

  'job-wanted': ({ job, completions, parallelism, isSuspended }) => ({
    title: WISH_KEPT,
    lead: `Pides el Job ${job}: ${completions === undefined ? `${some(parallelism)} para una cola de tareas` : `${some(completions)} ${agree(completions, 'debe')} terminar bien`}.`,
    rest: isSuspended
      ? SUSPENDED
      : parallelism < (completions ?? 0)
        ? `${agree(parallelism, 'Puede')} correr ${number(parallelism)} a la vez.`
        : '',
  }),
  'job-pods-made': ({ job, pods, isRetry }) => ({
    title: isRetry ? 'Otro intento' : 'Empieza el trabajo',
    lead: `El controlador de Jobs crea ${some(pods)}${isRetry ? ' más' : ''} para ${job}.`,
    rest: isRetry ? 'Acabó la pausa tras el fallo.' : `${agree(pods, 'Debe')} terminar, no seguir corriendo.`,
  }),
  'job-advances': ({ job, succeeded, completions, made }) => ({
    title: upper(several(succeeded, 'uno hecho', 'hechos')),
    lead: `${Some(succeeded)} de ${job} ${agree(succeeded, 'ha')} terminado bien${completions ? `; el Job necesita ${number(completions)}` : ''}.`,
    rest: made > 0 ? `El controlador de Jobs crea ${number(made)} más.` : '',
  }),
  'job-pod-failed': ({ job, failed, limit }) => ({
    title: `Fallo ${failed}`,
    lead: `${agree(failed, 'Ha')} fallado ${some(failed)} de ${job}.`,
    rest:
      limit === undefined
        ? 'Cada índice cuenta sus propios fallos.'
        : `El Job permite ${several(limit, 'un reintento')}, con una pausa de diez segundos que se va duplicando.`,
  }),
  'job-suspended': ({ job }) => ({
    title: 'Suspendido',
    lead: `El Job ${job} se suspende: sus pods activos se eliminan.`,
    rest: 'Lo ya logrado sigue contando.',
  }),
  'job-over': ({ job, isComplete, reason, succeeded }) =>
    isComplete
      ? {
          title: 'Job completado',
          lead: `${job} se completó: ${some(succeeded)} con éxito.`,
          rest: 'Los pods terminados se quedan por sus logs, sin usar CPU ni memoria.',
        }
      : { title: 'El Job falló', lead: `El controlador de Jobs se rinde con ${job}.`, rest: failure(reason) },
  'job-expired': ({ job }) => ({
    title: 'Retirado',
    lead: `Venció el tiempo de vida de ${job}:`,
    rest: 'el Job se elimina, con sus pods y sus logs.',
  }),

  'schedule-wanted': ({ cron, schedule, isSuspended }) => ({
    title: WISH_KEPT,
    lead: `Pides el CronJob ${cron}, con el horario “${schedule}”.`,
    rest: isSuspended ? SUSPENDED : 'Nada corre hasta que llegue su hora.',
  }),
  'schedule-due': ({ cron }) => ({
    title: 'Es la hora',
    lead: `Es la hora de ${cron}: el controlador de CronJobs crea un Job.`,
    rest: 'Lo hace cada vez que lo marca el horario.',
  }),
  'schedule-held': ({ cron }) => ({
    title: 'Nunca dos a la vez',
    lead: `Le toca otra vez a ${cron}, pero su último Job aún corre.`,
    rest: 'Su política prohíbe dos a la vez.',
  }),

  'autoscaler-wanted': ({ app, min, max }) => ({
    title: 'Un autoscaler',
    lead: `Un autoscaler puede dar a ${app} entre ${number(min)} y ${some(max)}.`,
    rest: 'Revisa su carga cada 15 segundos.',
  }),
  'autoscaler-scales': ({ app, before, now, use }) => ({
    title: upper(instead(now, before)),
    lead: `El autoscaler lleva ${app} de ${some(before)} a ${number(now)}.`,
    rest: use ? measured(use) : `Es su ${now > before ? 'mínimo' : 'máximo'}.`,
  }),
  'autoscaler-measures': ({ app, ...use }) => ({
    title: 'Medido',
    lead: `El autoscaler ya tiene cifras de ${app}.`,
    rest: measured(use),
  }),
  'autoscaler-holds': ({ app }) => ({
    title: 'El autoscaler espera',
    lead: `A ${app} le bastarían menos pods, pero el autoscaler espera:`,
    rest: 'la carga puede volver.',
  }),
  'autoscaler-capped': ({ app, max }) => ({
    title: 'Al máximo',
    lead: `${app} necesita más pods,`,
    rest: `pero su autoscaler no puede pasar de ${number(max)}.`,
  }),
  'autoscaler-blind': ({ app, conditions }) => ({
    title: 'Sin autoescalado',
    lead: `El autoscaler de ${app} no puede calcular.`,
    rest: BLIND[blindnessOf(conditions) ?? 'no-figures'],
  }),
};
