/** What a command is for, as far as a lab has to treat it differently. */
import { programLines } from './shell-text.ts';

/** Containers have these too, so they count only with `sudo` or with the name of a tool. */
const SYSTEM_PACKAGES = /^(apt|apt-get|apt-key|apt-mark|yum|dnf|zypper|pacman|apk|dpkg|rpm) /;
const INSTALLERS = /^(brew|choco|winget|scoop|snap|port|asdf|arkade|nix-env|go install) /;
const TOOL = /\b(kubectl|kubernetes-cli|kind|minikube|helm|docker|kustomize|kubeadm)\b/;
const TOOL_DOWNLOAD =
  /^(curl|wget|Invoke-WebRequest) .*(dl\.k8s\.io|pkgs\.k8s\.io|kind\.sigs\.k8s\.io\/dl|get\.helm\.sh|get[-_]helm|install_kustomize|get\.docker\.com|download\.docker\.com|kubernetes-release\/release|minikube\/releases|(kind|kustomize)\/releases)/;
const TOOL_SET_UP = /^((install|mv|cp) .* \/usr\/(local\/)?bin\b|systemctl .*\bdocker\b|usermod .*\bdocker\b)/;

/** Whether it installs a program on the reader's computer. */
export function installs(command: string): boolean {
  return programLines(command).some((line) => {
    if (SYSTEM_PACKAGES.test(line)) return /\bsudo /.test(command) || TOOL.test(line);
    if (TOOL_SET_UP.test(line)) return TOOL.test(line);
    return INSTALLERS.test(line) || TOOL_DOWNLOAD.test(line);
  });
}

const MAIN_TOOL = /^(kubectl|k|docker|helm|kind|minikube|kubeadm|kustomize|stern|kubens|kubectx)( |$)/;

const LAPTOP_TOOL = /^((kubectl|k|helm|kind|minikube|kustomize|stern)( |$)|docker (?!ps|images))/;
const NODE_TOOL = /^(kubeadm|crictl|ctr|systemctl|journalctl|iptables(-save)?|nft)( |$)/;

/** Whether it runs one of the tools that are on the laptop, and hardly ever in a container or on a node. */
export const usesLaptopTool = (command: string): boolean =>
  programLines(command).some((line) => LAPTOP_TOOL.test(line));

/** Whether it runs one of the tools that only a node has. */
export const usesNodeTool = (command: string): boolean => programLines(command).some((line) => NODE_TOOL.test(line));

/** Whether it does more with Docker or the tools for clusters than see that they are there. */
export const usesClusterOrDocker = (command: string): boolean =>
  programLines(command).some((line) => MAIN_TOOL.test(line) && !/^\S+ (version|--version|completion)\b/.test(line));

const WATCHING = [
  /^(watch|stern) /,
  /^(kubectl|k) (.* )?(get|events) (.* )?(-[A]?w|--watch(-only|=true)?)( |$)/,
  /^((kubectl|k|docker|crictl) (.* )?logs|tail|journalctl) (.* )?(-f|--follow(=true)?)( |$)/,
];
const ENDLESS = [
  ...WATCHING,
  /^(kubectl|k) (.* )?(port-forward|proxy)\b/,
  /^minikube (tunnel|dashboard|service|mount)\b/,
  // A server in the foreground. With a terminal or in the background, the container is not waited for anyway.
  /^docker (container )?run(?!.* (-[itP]*d[itP]*|--detach|-it|-ti)( |$)).* (-[pP]|--publish)/,
  /^docker (events|stats)(?!.* --(no-stream|until))/,
  /^sleep inf/,
  /^(top|htop|k9s)$/,
  /^ping (?!.*-c)/,
];
const ENDLESS_LOOP = /\bwhile\s+(true|:|sleep\b|\[ 1 \])(?!.*\bbreak\b)/s;

/** Whether it runs until somebody stops it. */
export function isEndless(command: string): boolean {
  if (/[^&]&\s*(#.*)?$/.test(command)) return false;
  return ENDLESS_LOOP.test(command) || programLines(command).some((line) => ENDLESS.some((form) => form.test(line)));
}

/** Whether it goes on showing what happens, and does nothing else. */
export const onlyWatches = (command: string): boolean =>
  programLines(command).some((line) => WATCHING.some((form) => form.test(line)));

/** The ports of the laptop that its `kubectl port-forward` listens on. */
export const forwardedPorts = (command: string): string[] =>
  programLines(command).flatMap((line) => / port-forward (.*)/.exec(line)?.[1]?.match(/(?<=^| )\d+(?=[: ]|$)/g) ?? []);

const OPENING = [
  /^(kubectl|k|docker) (?:(?!-- ).)*(?<= )(-it|-ti|-i|--stdin(=true)?)( |$)/,
  /^ssh( -[iolpF] \S+| -\S+)* \S+$/,
  /^minikube (.* )?ssh( -[np] \S+| --\S+)*$/,
];

/** Whether it opens a nested shell, or another program in a container that then reads what is typed. */
export const opensSession = (command: string): boolean =>
  programLines(command).some((line) => OPENING.some((form) => form.test(line)));

/** Whether it asks for root's shell. Everybody may do everything here, so no further shell begins. */
export const becomesRoot = (command: string): boolean => /^(sudo (-[is]|su( -l?)?( root)?)|su( -)?)$/.test(command);

/** The pod of a `kubectl run --rm`, which lasts as long as its shell. */
export const temporaryPodOf = (command: string): string | undefined =>
  / --rm\b/.test(command) ? /^(?:kubectl|k) (?:.* )?run (?:-n \S+ |-\S+ )*(\w\S*)/.exec(command)?.[1] : undefined;

/** Whether it fails, or gets an empty address, while the pods that it is about are still starting. */
export const needsRunningPod = (command: string): boolean =>
  /\bpodIP\b/.test(command) ||
  programLines(command).some((line) =>
    /^((kubectl|k) (.* )?(exec|logs|port-forward|cp|attach|debug)|minikube service|(curl|wget) (?!.*https:))/.test(
      line,
    ),
  );

/** Whether it may send a request to an app: itself, from a pod, or in a script. */
export const maySendRequest = (command: string): boolean =>
  needsRunningPod(command) ||
  programLines(command).some((line) => /^((kubectl|k) (.* )?run .*(-it?|--rm)\b|(curl|ssh|bash|sh) |\.\/)/.test(line));

/** Whether it may change where requests go, or whether they are let through. */
export const mayChangeRoutes = (command: string): boolean =>
  programLines(command).some((line) =>
    /^(kubectl|k|helm) (.* )?(apply|create|replace|patch|set|label|annotate|expose|scale|delete|install|upgrade) /.test(
      line,
    ),
  );

export const createsCluster = (command: string): boolean =>
  programLines(command).some((line) => /^(kind create cluster|minikube start)\b/.test(line));

/** Whether it starts a further program in a container that runs anyway. */
export const visitsContainer = (command: string): boolean =>
  programLines(command).some((line) => /^(kubectl|k|docker) (?:(?!-- ).)*\bexec /.test(line));
