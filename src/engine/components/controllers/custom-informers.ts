import type { CustomResourceDefinition } from '../../../model/api/generated/types.ts';
import { newInformer, type StopWatch, startInformers } from '../../api/client/index.ts';
import type { ClientState, Delta } from '../../api/client/state.ts';
import { customResources } from '../../api/kinds/custom/resources.ts';
import { collectionPath, type Resource } from '../../api/resources.ts';
import { type Effect, type Env, send } from '../../kernel/types.ts';
import type { ControllerContext } from './controller.ts';
import { workloads } from './informers.ts';

/** The informer of a custom resource has the name of its definition, `backups.example.com`. */
export const isCustomInformer = (name: string): boolean => name.includes('.');

/** The custom resources that a controller knows of; it has to read their definitions. */
export function customResourcesIn(context: ControllerContext): Resource[] {
  return customResources(context.store<CustomResourceDefinition>('customresourcedefinitions').values());
}

/** Watches the objects of a definition for as long as they are served. Source: pkg/controller/garbagecollector/graph_builder.go (syncMonitors) */
export function followDefinition(client: ClientState, { type, object }: Delta, env: Env): Effect[] {
  const { name } = object.metadata;
  const [resource] = type === 'delete' ? [] : customResources([object as CustomResourceDefinition]);
  const path = resource && collectionPath(resource);
  const before = client.informers[name];
  if (before?.path === path) return [];
  const stop: StopWatch[] = before?.phase === 'watching' ? [{ type: 'stopWatch', watchId: before.requestId }] : [];
  if (path === undefined) delete client.informers[name];
  else client.informers[name] = newInformer({ path, table: workloads });
  return [...stop.map((body) => send(client.server, body)), ...startInformers(client, env)];
}
