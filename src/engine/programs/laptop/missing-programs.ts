/**
 * What a reader can do instead of running a program that workshops use and the terminal lacks.
 * @translate notes
 */
import { wordsOf } from '../../os/shell/tools/io.ts';

/** Names with blanks between them, and what follows "NAME is not available here." */
const ADVICE: Readonly<Record<string, string>> = {
  'kubeseal sops age': 'Create the Secret itself with kubectl create secret generic NAME --from-literal=KEY=VALUE.',
  vault: 'Keep the values in a Secret: kubectl create secret generic NAME --from-literal=KEY=VALUE.',
  'cfssl cfssljson mkcert keytool step certbot easyrsa cmctl': 'Make keys and certificates with openssl req.',
  oc: 'Use kubectl, which has the same commands except for those of OpenShift.',
  'k9s lens octant kubetui': 'The map shows the cluster, and so does watch kubectl get pods -A.',
  'kubetail kail': 'Use stern NAME, or kubectl logs -f -l LABEL=VALUE.',
  kubecolor: 'Use kubectl.',
  'kubeval kubeconform kube-linter kube-score': 'Check a manifest with kubectl apply --dry-run=server -f FILE.',
  'k3d k3s k0s microk8s colima rke rke2 talosctl crc': 'A cluster is running already. kind create cluster replaces it.',
  'aws az gcloud doctl eksctl kops ibmcloud': 'There is no cloud account, but kubectl already reaches a cluster.',
  'terraform tofu pulumi ansible ansible-playbook': 'A cluster is running already, so go on with the kubectl commands.',
  'argocd argo flux tkn kn kapp skaffold tilt devspace':
    'Deploy the manifests with kubectl apply -f or -k, or with helm.',
  helmfile: 'Install each release with helm upgrade --install.',
  'istioctl linkerd consul':
    'A service mesh is not modelled. An HTTPRoute can split traffic, and a NetworkPolicy restrict it.',
  'cilium hubble calicoctl':
    'Use kubectl with ordinary NetworkPolicies, and look at the routes with ssh NODE ip route.',
  velero: 'Save objects with kubectl get -o yaml, or everything with etcdctl snapshot save on a control-plane node.',
  'trivy grype syft cosign kube-bench kubescape kubesec falco':
    'Images and nodes have no real content to scan, so skip this step.',
  'node npm npx yarn pnpm': 'Node.js runs in containers: write a Dockerfile, then use docker build and docker run.',
  'podman buildah nerdctl kaniko pack ko skopeo crane docker-compose': 'Build, run and push images with docker.',
  'go java mvn gradle dotnet cargo ruby perl php gcc':
    'Your own code cannot run, but the ConfigMap orrery-images can describe its image.',
  'make task just': 'Look up the commands of the target in its file, and type them.',
  'brew choco winget scoop snap yum dnf apk pip pip3 gem asdf arkade': 'Nothing needs installing, so skip this step.',
  'code gedit subl notepad micro pico nvim': 'Edit a file with vi FILE.',
  'http https lynx w3m': 'Request the address with curl.',
  'siege wrk k6 vegeta fortio locust': 'Send load with hey -z 30s URL or ab -n 1000 URL.',
  'tmux screen': 'Open another terminal, or end a command with & to run it in the background.',
  'top htop': 'Use kubectl top nodes or kubectl top pods, which need metrics-server.',
  'lsof fuser': 'ss -ltnp lists the open ports with their processes.',
  'traceroute tracepath mtr tcpdump arp brctl': 'Use ping and ip route. The map shows the path of each request.',
  'lsblk mount findmnt fdisk': 'df -h lists the disks, and kubectl exec POD -- mount lists the mounts of a container.',
  'zip unzip': 'Use tar with a .tar.gz file, or git clone.',
  man: 'Use kubectl help COMMAND or kubectl explain KIND.',
  bc: 'Calculate with echo $((1 + 2)), or with awk.',
  'od strings': 'Use xxd or hexdump -C.',
  'json_pp jless fx jp': 'Use jq.',
  'bat batcat pbcopy xclip': 'Print the text with cat.',
  'rg ag': 'Use grep -r.',
  rsync: 'Use cp -r, or scp for a node.',
  pwgen: 'Use openssl rand -base64 18.',
  mkpasswd: 'Use openssl passwd or htpasswd.',
  gh: 'git clone downloads a public repository from GitHub.',
};

const INSTALLERS = /^(apt|apt-get|apt-key|dpkg|gpg|lsb_release)$/;

/** Undefined for a name that may as well be a typing mistake. `isOnNodes` means that only the nodes have it. */
export function adviceFor(name: string, isOnNodes: boolean): string | undefined {
  if (isOnNodes) {
    return INSTALLERS.test(name)
      ? `The laptop needs nothing installed. ${name} is on the nodes: ssh NODE opens a shell there, and kubectl get nodes lists them.`
      : `${name} is on the nodes: ssh NODE opens a shell there, and kubectl get nodes lists them.`;
  }
  const [, advice] = Object.entries(ADVICE).find(([names]) => wordsOf(names).includes(name)) ?? [];
  return advice && `${name} is not available here. ${advice}`;
}

/**
 * What does the work of a well-known plugin of kubectl.
 * @translate subjects
 */
const PLUGINS: Readonly<Record<string, string>> = {
  krew: 'its own commands instead',
  argo: 'a Deployment and kubectl rollout',
  ctx: 'kubectx',
  ns: 'kubens',
  stern: 'stern',
  neat: "kubectl get -o yaml with yq 'del(.status)'",
  tree: 'the map, or kubectl get all',
  'view-secret': "kubectl get secret NAME -o jsonpath='{.data.KEY}' | base64 -d",
  'who-can': 'kubectl auth can-i VERB RESOURCE --as USER',
  'access-matrix': 'kubectl auth can-i --list',
  'node-shell': 'ssh NODE',
  convert: 'an editor to change the apiVersion, and kubectl explain for the fields',
};

export const adviceForPlugin = (name: string): string | undefined =>
  Object.hasOwn(PLUGINS, name) ? `kubectl has no plugins here. Use ${PLUGINS[name]}.` : undefined;
