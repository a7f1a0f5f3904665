// A long session of free play in the shop, which is measured in Node and in a browser.

export const MINUTES = Number(process.env.MINUTES ?? 100);
export const ACTION_EVERY_MS = 40_000;
export const ACTIONS = (MINUTES * 60_000) / ACTION_EVERY_MS;

const typed = (line) => ({ act: 'type', terminal: '1', text: `${line}\n` });

/** One round of what a reader does. Undefined is Undo. */
const roundOf = (app) => [
  typed(`kubectl create deployment ${app} --image=nginx:1.27 --replicas=3`),
  typed(`kubectl expose deployment ${app} --port=80`),
  typed(`kubectl set image deployment/${app} nginx=nginx:1.28`),
  typed('kubectl get pods -o wide'),
  typed('kubectl rollout restart deployment shop'),
  { act: 'inject', fault: { kind: 'node-reboot', target: 'kind-worker2' } },
  typed(`kubectl scale deployment ${app} --replicas=6`),
  undefined,
  typed(`kubectl delete pod -l app=${app} --wait=false`),
  typed(`kubectl delete deployment,service ${app}`),
];

/**
 * The action with this number, counted from 1.
 * @param {number} number
 * @returns {import('../../src/model/channel/messages.ts').ToWorker}
 */
export function actionOf(number) {
  const input = roundOf(`app-${Math.floor((number - 1) / 10)}`)[(number - 1) % 10];
  return input ? { type: 'input', id: -number, input, joins: false } : { type: 'undo' };
}
