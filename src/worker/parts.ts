import type { PartName } from '../engine/parts/all.ts';

/** A part of the engine that is loaded on first use. */
export interface Part {
  /**
   * Matches the JSON of every message that may lead to its use: an input, a saved run, a lesson's stop, or what a
   * teacher's page sends. A match too many costs a download, and a match too few a wrong result.
   */
  readonly namedBy: RegExp;
  readonly script: () => Promise<{ load(): void }>;
}

const USES_LAPTOP =
  /"act":"(type|copyFiles)"|"ask":"(terminal|completions)"|"call":"(enter|begin|attempt|draft|grade|cause)"|"succeeds":/;

/** What a command, a lesson or a real client goes on to do cannot be told from the message. */
const HIDES_ITS_INPUT = `${USES_LAPTOP.source}|"type":"visit"|"act":"(request|stream)"|"call":"tryEnter"`;

type DeferredPart = 'shellTools' | 'customResources' | 'rareRequests';

export const PARTS: Readonly<Record<PartName | DeferredPart | 'teaching', Part>> = {
  shellTools: {
    // A container's script, a described image's, or the one with which the provisioner makes a claim's folder.
    namedBy: new RegExp(`${HIDES_ITS_INPUT}|\\b(command|args|entrypoint|cmd)\\b|[cC]laim`),
    script: () => import('../engine/parts/deferred/shell-tools.ts'),
  },
  customResources: {
    namedBy: new RegExp(`${HIDES_ITS_INPUT}|ustom[rR]esource[dD]efinition|xpression\\b|/kubectl\\b|alpine/k8s`),
    script: () => import('../engine/parts/deferred/custom-resources.ts'),
  },
  rareRequests: {
    // A namespace's label or the plugin's configuration; a request that a container sends.
    namedBy: new RegExp(
      `${HIDES_ITS_INPUT}|[pP]od-?[sS]ecurity|(ccess|ules|ubject|oken)[rR]eview|portforward|/(proxy|token)\\b|apply-patch|server-side|/kubectl\\b|alpine/k8s`,
    ),
    script: () => import('../engine/parts/deferred/rare-requests.ts'),
  },
  terminal: {
    // A lesson may type, and a container may use one of the tools that come with the terminal.
    namedBy:
      /"act":"(type|copyFiles)"|"ask":"(terminal|completions)"|"call":"(enter|begin|attempt|draft|grade|cause)"|"(file|can|succeeds)":|etcdctl|jq\b|openssl|\/kubectl\b|alpine\/k8s|Corefile/,
    script: () => import('../engine/parts/terminal.ts'),
  },
  agnhost: {
    // A command may apply a file that no message shows.
    namedBy: new RegExp(`${USES_LAPTOP.source}|agnhost|e2e-test-images`),
    script: () => import('../engine/parts/agnhost.ts'),
  },
  descriptions: { namedBy: /\bexplain\b|openapi/, script: () => import('../engine/parts/descriptions.ts') },
  fullApi: {
    // Its kinds and their paths, the schemas of all kinds, and CEL rules. A command may apply a file that no message shows.
    namedBy: new RegExp(
      `${USES_LAPTOP.source}|openapi|webhook|x-kubernetes-validations|(admissionregistration|events|resource|apiserver)\\.k8s\\.io/v1|ipaddress|servicecidr|csinode|storagecapacit|volumeattributesclass|tokenreview`,
      'i',
    ),
    script: () => import('../engine/parts/full-api.ts'),
  },
  helm: {
    // Not the labels `helm.sh/…`. Real gzip data begins with U+001F, and Tab after the start of its name offers helm.
    namedBy: /helm(?![.\w/-])|gunzip|gzip -|zcat|\\u001f|"line":"h(el?)?"/,
    script: () => import('../engine/parts/helm.ts'),
  },
  administration: {
    // Every way to a node's files, to a tool for certificates, or to other credentials for kubectl.
    namedBy:
      /\b(ssh|scp|docker|debug|vagrant|minikube)\b(?!\.io)|kubeadm|etcdctl|etcdutl|\betcd-|openssl|faketime|hostPath|\/etc\/kubernetes|"(bare|file|succeeds)":|"act":"machine"|set-cluster|set-credentials|\.kube\b|--server|--client-cert|certificate-authority/,
    script: () => import('../engine/parts/administration.ts'),
  },
  installFiles: { namedBy: USES_LAPTOP, script: () => import('../engine/parts/install-files.ts') },
  localClusters: {
    // The word at the start of a command, and not the field of every object.
    namedBy: /(\b|\\n)kind(\s|\\[nt]|;)|minikube/,
    script: () => import('../engine/parts/local-clusters.ts'),
  },
  networkTools: {
    namedBy: new RegExp(`${USES_LAPTOP.source}|(\\b|\\\\[nt])(dig|nc|ncat|netcat|telnet)\\b|/proxy\\b`),
    script: () => import('../engine/parts/network-tools.ts'),
  },
  procfs: {
    namedBy: new RegExp(
      `${USES_LAPTOP.source}|(\\b|\\\\[nt])(proc|sys|sysctl|mount|df|free|netstat|nproc|clear|hexdump|chroot|nsenter)\\b`,
    ),
    script: () => import('../engine/parts/procfs.ts'),
  },
  routing: {
    // A command may install a controller from a file that no message shows.
    namedBy: new RegExp(`${USES_LAPTOP.source}|ingress-nginx|gateway-(controller|fabric)|envoyproxy|metallb`),
    script: () => import('../engine/parts/routing.ts'),
  },
  teaching: { namedBy: /"call":"(draft|grade)"/, script: () => import('./teaching/index.ts') },
};
