import { acceptRequest } from '../administration/accept-request.ts';
import { admissionPlugins } from '../administration/admission.ts';
import { openData } from '../administration/etcd-data.ts';
import { fileAt } from '../administration/files.ts';
import { answerKubeadm } from '../administration/kubeadm-orders.ts';
import { launch } from '../administration/launch/index.ts';
import { changeMachines } from '../administration/machines.ts';
import { writeNetworkConfig } from '../administration/network-config.ts';
import { startKubelet } from '../administration/start-kubelet.ts';
import { forgetNewerVersion, syncStaticPods } from '../administration/static-pods.ts';
import { delivered } from '../administration/watch.ts';
import { kubeadm } from '../programs/kubeadm/index.ts';
import { type Administration, administration } from '../programs/laptop/administration.ts';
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
import { addTools } from '../programs/shell/builtins.ts';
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
