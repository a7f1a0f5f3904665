import type { HorizontalPodAutoscaler } from '../../../../model/api/generated/types.ts';
import { hasFeature } from '../../../../model/versions/features.ts';
import { objectKey } from '../../../api/client/informer.ts';
import type { Answer } from '../../../api/client/messages.ts';
import { defineTable, type Table } from '../../../kernel/table.ts';
import { type Controller, DONE } from '../controller.ts';
import { AUTOSCALER } from '../on-demand.ts';
import type { Memory } from './behavior.ts';
import { PERIOD_MS } from './periods.ts';
import { proceed, type Round, reconcile } from './reconcile.ts';

const newMemories = defineTable<Memory>('autoscaler/memories');
const MAX_SHOWN = 100;

/** Syncs each autoscaler every 15 s. Source: pkg/controller/podautoscaler/horizontal.go */
export const autoscalerController: Controller<{ readonly memories: Table<Memory> }> = {
  ...AUTOSCALER,
  serviceAccount: 'horizontal-pod-autoscaler',
  eventSource: 'horizontal-pod-autoscaler',
  workers: 5,
  create: () => ({ memories: newMemories() }),
  observe({ memories }, { type, object, old }, context) {
    const key = objectKey(object);
    const isUpdate = type === 'update' && old?.metadata.uid === object.metadata.uid;
    if (!isUpdate) memories.delete(key);
    if (type === 'delete' || (isUpdate && old?.metadata.generation === object.metadata.generation)) return;
    if (hasFeature(context.version, 'HPAImmediateSync')) context.enqueue(key);
    else if (!isUpdate) context.enqueueAfter(key, context.config.autoscalerPeriodMs ?? PERIOD_MS);
  },
  sync(_state, key, context) {
    const scaler = context.store<HorizontalPodAutoscaler>('horizontalpodautoscalers').get(key);
    return scaler ? reconcile(scaler, context) : DONE;
  },
  resume: ({ memories }, key, progress, [answer], context) =>
    proceed(memories, key, progress as unknown as Round, answer as Answer, context),
  view: ({ memories }) => ({
    scalings: Object.fromEntries([...memories.entries()].slice(0, MAX_SHOWN).map(([key, { last }]) => [key, last])),
  }),
};
