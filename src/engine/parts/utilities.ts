import type { Parts } from '../kernel/parts.ts';
import { openssl } from '../programs/openssl/index.ts';
import { checksumTools } from '../programs/utilities/checksums.ts';
import { kubectx, kubens } from '../programs/utilities/contexts.ts';
import { htpasswd } from '../programs/utilities/htpasswd.ts';
import { ifconfig, route } from '../programs/utilities/ifconfig.ts';
import { ip } from '../programs/utilities/ip.ts';
import { jsonTool } from '../programs/utilities/json-tool.ts';
import { laptopDf } from '../programs/utilities/laptop-disk.ts';
import { python } from '../programs/utilities/python.ts';
import { uuidgen } from '../programs/utilities/random.ts';
import { netstat, ss } from '../programs/utilities/sockets.ts';
import { treeTool } from '../programs/utilities/tree.ts';
import { xxd } from '../programs/utilities/xxd.ts';
import { yq } from '../programs/utilities/yq/index.ts';

/** Small tools that workshops use, on the laptop, on nodes and in the containers whose images have them. */
export default {
  jsonTool,
  tools: { ...checksumTools, htpasswd, ifconfig, ip, netstat, openssl, route, ss, tree: treeTool, uuidgen, xxd, yq },
  programs: { df: laptopDf, kubectx, kubens, python, python3: python },
} satisfies Parts['utilities'];
