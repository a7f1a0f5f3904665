import { browserRequest, followRequest } from '../inputs/users/following.ts';
import { controllerLoop } from '../observe/controller-loop.ts';
import { nodeDetails, serviceRules } from '../observe/inside/node.ts';
import { podDetails } from '../observe/inside/pod.ts';
import { usersIn } from '../observe/plain-names.ts';
import { requestPath } from '../observe/request-path.ts';
import { viewRules } from '../packets/rules-view.ts';

/** Read-only queries that only some views ask. To add one, list it here and call it as `part('queries').name(…)`. */
export default {
  controllerLoop,
  browserRequest,
  followRequest,
  nodeDetails,
  podDetails,
  requestPath,
  serviceRules,
  usersIn,
  viewRules,
};
