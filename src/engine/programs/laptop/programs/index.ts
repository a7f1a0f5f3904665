import type { Program, Programs } from '../program.ts';
import { curl, wget } from './curl.ts';
import { editor } from './editor.ts';
import { jq } from './jq/index.ts';
import { openssl } from './openssl.ts';
import { docker, ssh } from './ssh.ts';
import { CLEAR, watch } from './watch.ts';

const HELP = `A shell on a laptop beside the cluster. Try:
  kubectl get pods -A -o wide
  kubectl create deployment web --image=nginx
  kubectl describe pods    details and events
  kubectl logs deploy/web  what the app says
  kubectl edit deploy/web  change its YAML
  kubectl exec -it deploy/web -- sh
  ls ~/examples     manifests to apply
  vi web.yaml       opens the editor
  ssh kind-worker   crictl, iptables, systemctl
Pipes, loops, curl, jq, grep and watch work.
Tab completes, ↑ recalls a line, Ctrl-C stops.
`;

const says = (text: string, code = 0): Program =>
  // biome-ignore lint/correctness/useYield: every program is a generator, also one that asks for nothing
  function* (invocation) {
    if (code === 0) invocation.out(text);
    else invocation.err(`${invocation.argv[0]}: ${text}\n`);
    return code;
  };

const noClusters = says('not part of this model: clusters are made from the menu of the page.', 127);
const noNames = says("the cluster's names are known only inside pods: try kubectl exec POD -- nslookup NAME.", 1);

/** What is installed on the laptop beside kubectl and what every shell has. */
export const PROGRAMS: Programs = {
  clear: says(`${CLEAR}\x1b[3J`),
  // Tab works without it, also for aliases.
  complete: says(''),
  curl,
  dig: noNames,
  docker,
  emacs: editor,
  helm: says('not part of this model: run helm template elsewhere, and apply what it prints here.', 127),
  help: says(HELP),
  jq,
  kind: noClusters,
  kubeadm: noClusters,
  minikube: noClusters,
  nano: editor,
  nslookup: noNames,
  openssl,
  ssh,
  vi: editor,
  vim: editor,
  watch: Object.assign(watch, { interrupted: 0 }),
  wget,
  yq: says(
    'not part of this model: kubectl prints any file as JSON for jq with create --dry-run=client -o json -f FILE.',
    127,
  ),
};
