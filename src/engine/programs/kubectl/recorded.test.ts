// @module-tag slow

import { expect, it } from 'vitest';
import { agreement } from '../../testing/agreement.ts';
import { difference, play, recordedCommands } from '../../testing/recorded-commands.ts';

const recorded = recordedCommands();
const agrees = agreement('commands typed into a shell', recorded.length);

/** Commands that may print other lines than the record has, by their number, with what they have to print all the same. */
const OTHERWISE: Readonly<Record<number, RegExp>> = {
  // The recorded cluster has a volume provisioner from the start, its nodes' certificate requests, and more kinds.
  4: /^kube-system +etcd-kind-control-plane +1\/1 +Running/m,
  7: /^kube-node-lease +Active/m,
  128: /^ +4 registry.k8s.io\/kube-proxy:v1.35.6$/m,
  142: /^namespace\/kube-system labeled \(server dry run\)$/m,
  193: /^dev +\w+ +kubernetes.io\/kube-apiserver-client +kubernetes-admin +<none> +Pending$/m,
  208: /^nodes +no +v1 +false +Node$/m,
  251: /^\/registry\/deployments\/default\/web\n$/m,
  // Which pods a node has, and when they got there.
  12: /^Non-terminated Pods:.*^Allocated resources:.*^Events:/ms,
  230: /cordoned.*evicting pod default\/.* evicted\nnode\/kind-worker3 drained\n$/s,
  240: /^\w{13} +\w{13} +\d+ minutes ago +Running +kube-proxy +0 +\w{13} +kube-proxy-\w+ +kube-system$/m,
  241: /^\w{13} +\d+ minutes ago +Ready +kube-proxy-\w+ +kube-system +0 +\(default\)$/m,
  246: /^default via 172.18.0.1 dev eth0 \n10.244.0.0\/24 via 172.18.0.2 dev eth0 .* dev veth\w{8} scope host/s,
  // A matter of the moment: two real recordings differ too.
  43: /^started|^unable to retrieve container logs for containerd:/,
  47: /^Waiting for deployment "web".*successfully rolled out\n$/s,
  80: /^Waiting for deployment "web".*successfully rolled out\n$/s,
  162: /partitioned roll out complete: 2 new pods have been updated/,
  // What is in an image, and what the cluster's own programs log.
  20: /^KUBERNETES_SERVICE_HOST=10.96.0.1$/m,
  75: /^ +1 root .*sleep 36000$/m,
  183: /Defaulting debug container name to debugger-\w{5}\..* 1 root .*ps/s,
  234: /^CoreDNS-/m,
  237: /^● kubelet.service - .*Active: active \(running\)/s,
  239: /^(.* kind-worker (kubelet|systemd)\[\d+\]: .*\n){5}$/,
  242: /^registry.k8s.io\/kube-proxy +v1.35.6 +\w{13} +[\d.]+MB$/m,
  243: /"Using iptables Proxier"/,
  // The project's own words: descriptions of fields, and the line before a download.
  207: /^KIND: {7}Pod\nVERSION: {4}v1\n\nFIELD: livenessProbe <Probe>\n\n\nDESCRIPTION:.*\n {2}exec\t<ExecAction>/s,
  219: /\nerror: unable to read URL "https:\/\/example.com\/web.yaml", server reported 404 Not Found, status code=404\n$/,
};

it('says what a real shell said to 252 commands that people type', { timeout: 300_000 }, () => {
  play(recorded, (played) => {
    const { n, cmd, text, status, exit, isSame } = played;
    if (isSame) return agrees();
    const pattern = OTHERWISE[n];
    expect.soft(status, `${n}: ${cmd}`).toBe(exit ?? status);
    if (pattern) expect.soft(text, `${n}: ${cmd}`).toMatch(pattern);
    else expect.soft(difference(text, played), `${n}: ${cmd}`).toBe('');
  });
});
