import { addCelLibraries } from '../api/kinds/custom/cel.ts';
import { registerLibraries } from '../api/kinds/custom/cel-libraries.ts';
import { completeKinds } from '../api/kinds/on-demand/index.ts';
import { fullApi } from '../components/apiserver/full-api/entry-points.ts';
import { FULL_API } from '../components/apiserver/full-api/index.ts';
// It needs CEL.
import './deferred/custom-resources.ts';

/** Gives the API server what few clusters use: webhooks, admission policies, Kubernetes' CEL libraries and the rarer kinds. */
export function load(): void {
  completeKinds();
  addCelLibraries(registerLibraries);
  Object.assign(fullApi, FULL_API);
}
