import type { Run } from '../laptop/program.ts';
import { apply } from './apply.ts';
import { canI, whoAmI } from './auth.ts';
import { autoscale } from './autoscale.ts';
import { certificate } from './certificate.ts';
import { configGet, configView } from './config.ts';
import { configChange } from './config-set.ts';
import { copy } from './copy.ts';
import { cordon } from './cordon.ts';
import { create, createOne, createToken } from './create.ts';
import { debug } from './debug.ts';
import { remove } from './delete.ts';
import { describe } from './describe/index.ts';
import { diff } from './diff.ts';
import { drain } from './drain.ts';
import { dump } from './dump.ts';
import { edit } from './edit.ts';
import { events } from './events.ts';
import { explain } from './explain.ts';
import { expose } from './expose.ts';
import { portForward, proxy } from './forward.ts';
import { get } from './get.ts';
import { apiResources, apiVersions, clusterInfo, completion, pluginList, version } from './info.ts';
import type { Kubectl } from './kubectl.ts';
import { setKuberc, viewKuberc } from './kuberc.ts';
import { showKustomized } from './kustomize/show.ts';
import { label } from './label.ts';
import { editLastApplied, setLastApplied, viewLastApplied } from './last-applied.ts';
import { logs } from './logs.ts';
import { patch } from './patch.ts';
import { reconcile } from './reconcile.ts';
import { replace } from './replace.ts';
import { rolloutChange, rolloutHistory, rolloutUndo } from './rollout.ts';
import { rolloutStatus } from './rollout-status.ts';
import { run } from './run.ts';
import { scale } from './scale.ts';
import { attach, exec } from './sessions.ts';
import { setImage, setResources } from './set.ts';
import { setEnv } from './set-env.ts';
import { setSelector, setServiceAccount, setSubject } from './set-others.ts';
import { taint } from './taint.ts';
import { top } from './top.ts';
import { wait } from './wait.ts';

/** What each command does, with its exit code. */
export const VERBS: Readonly<Record<string, (kubectl: Kubectl) => Run | number>> = {
  annotate: label,
  'api-resources': apiResources,
  'api-versions': apiVersions,
  apply,
  'apply edit-last-applied': editLastApplied,
  'apply set-last-applied': setLastApplied,
  'apply view-last-applied': viewLastApplied,
  attach,
  'auth can-i': canI,
  'auth reconcile': reconcile,
  'auth whoami': whoAmI,
  autoscale,
  'certificate approve': certificate,
  'certificate deny': certificate,
  'cluster-info': clusterInfo,
  'cluster-info dump': dump,
  completion,
  'plugin list': pluginList,
  'config current-context': configGet,
  'config delete-cluster': configChange,
  'config delete-context': configChange,
  'config delete-user': configChange,
  'config get-clusters': configGet,
  'config get-contexts': configGet,
  'config get-users': configGet,
  'config rename-context': configChange,
  'config set': configChange,
  'config set-cluster': configChange,
  'config set-context': configChange,
  'config set-credentials': configChange,
  'config unset': configChange,
  'config use-context': configChange,
  'config view': configView,
  cordon,
  cp: copy,
  create,
  'create clusterrole': createOne,
  'create clusterrolebinding': createOne,
  'create configmap': createOne,
  'create cronjob': createOne,
  'create deployment': createOne,
  'create ingress': createOne,
  'create job': createOne,
  'create namespace': createOne,
  'create poddisruptionbudget': createOne,
  'create priorityclass': createOne,
  'create quota': createOne,
  'create role': createOne,
  'create rolebinding': createOne,
  'create secret docker-registry': createOne,
  'create secret generic': createOne,
  'create secret tls': createOne,
  'create service clusterip': createOne,
  'create service externalname': createOne,
  'create service loadbalancer': createOne,
  'create service nodeport': createOne,
  'create serviceaccount': createOne,
  'create token': createToken,
  debug,
  delete: remove,
  describe,
  diff,
  drain,
  edit,
  events,
  exec,
  explain,
  expose,
  get,
  'kuberc set': setKuberc,
  'kuberc view': viewKuberc,
  kustomize: showKustomized,
  label,
  logs,
  patch,
  'port-forward': portForward,
  proxy,
  replace,
  'rollout history': rolloutHistory,
  'rollout pause': rolloutChange,
  'rollout restart': rolloutChange,
  'rollout resume': rolloutChange,
  'rollout status': rolloutStatus,
  'rollout undo': rolloutUndo,
  run,
  scale,
  'set env': setEnv,
  'set image': setImage,
  'set resources': setResources,
  'set selector': setSelector,
  'set serviceaccount': setServiceAccount,
  'set subject': setSubject,
  taint,
  'top node': top,
  'top pod': top,
  uncordon: cordon,
  version,
  wait,
};
