import { answerAsProxy, askAsProxy } from '../components/apiserver/http-proxy.ts';
import { httpProxy } from '../components/apiserver/kubelet-proxy.ts';
import { askNode } from '../components/apiserver/node-proxy.ts';
import { ENDPOINTS } from '../components/kubelet/endpoints.ts';
import { kubeletEndpoints } from '../components/kubelet/logs.ts';
import { addTools } from '../os/shell/builtins.ts';
import { diagnosticTools } from '../os/shell/tools/netcat.ts';
import { directly } from '../os/shell/tools/network.ts';

/** Puts into the engine what people examine a network with: dig, netcat, and the API server's proxy to pods and nodes. */
export function load(): void {
  addTools(diagnosticTools(directly));
  httpProxy.ask = askAsProxy;
  httpProxy.askNode = (handling) => askNode(handling, Object.keys(ENDPOINTS));
  Object.assign(kubeletEndpoints, ENDPOINTS);
  httpProxy.answer = answerAsProxy;
}
