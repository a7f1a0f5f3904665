import { acceptRequest } from '../components/apiserver/startup/accept-request.ts';
import { admissionPlugins } from '../components/apiserver/startup/admission.ts';
import { openData } from '../components/etcd/startup/data.ts';
import { forgetNewerVersion, syncStaticPods } from '../components/kubelet/startup/manifest-files.ts';
import { fileAt } from '../components/runtime/given-files.ts';
import { writeNetworkConfig } from '../components/runtime/network-config.ts';
import { launch } from '../nodes/launch.ts';
import { changeMachines } from '../nodes/machines.ts';
import { startKubelet } from '../nodes/start-kubelet.ts';
import { delivered } from '../nodes/watch.ts';
import { type Administration, administration } from '../os/node/administration.ts';
import { addTools } from '../os/shell/builtins.ts';
import { kubeadm } from '../programs/kubeadm/index.ts';
import { answerKubeadm } from '../programs/kubeadm/orders.ts';
import { hasLaptop } from '../programs/laptop/part.ts';
import { endMemberCommand } from '../programs/node-tools/etcd-members.ts';
import { ANSWERERS } from '../programs/node-tools/index.ts';
import { packageTools } from '../programs/node-tools/packages.ts';
import { answerScp, scp } from '../programs/node-tools/scp.ts';
import { systemTools } from '../programs/node-tools/system.ts';
import { RUN_ON_NODE, restartMachine, runTool } from '../programs/node-tools/tools.ts';
import { answerShareKubeconfig, vagrant } from '../programs/node-tools/vagrant.ts';
import { faketime } from '../programs/openssl/faketime.ts';
import { openssl } from '../programs/openssl/index.ts';
import * as terminal from './terminal.ts';

/** Gives the nodes their files and their tools, and lets their processes read those files. */
export function load(): void {
  if (!hasLaptop()) terminal.load();
  Object.assign(administration, {
    ...{ acceptRequest, admissionPlugins, changeMachines, fileAt, forgetNewerVersion, launch, openData },
    ...{ startKubelet, syncStaticPods, writeNetworkConfig },
    delivered: (site, message) => {
      delivered(site, message);
      if (!message.to.startsWith('machine@')) return;
      if (message.body.type === 'reboot') restartMachine(site.kernel, message);
      else if (message.body.type === 'etcdctlTimeout' || message.from.startsWith('etcd@'))
        endMemberCommand(site, message);
    },
  } satisfies Administration);
  Object.assign(ANSWERERS, {
    tool: runTool,
    scp: answerScp,
    kubeadm: answerKubeadm,
    shareKubeconfig: answerShareKubeconfig,
  });
  addTools({ openssl });
  terminal.addPrograms({
    laptop: { faketime, kubeadm, scp, vagrant },
    node: { ...RUN_ON_NODE, ...packageTools, ...systemTools, faketime, kubeadm, scp },
  });
}
