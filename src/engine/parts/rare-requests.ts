import { violations } from '../components/apiserver/admission/pod-security-standards.ts';
import { answerAsProxy, askAsProxy } from '../components/apiserver/http-proxy.ts';
import { askNode } from '../components/apiserver/node-proxy.ts';
import { applyConfiguration } from '../components/apiserver/patch/server-side-apply.ts';
import { forwardPort } from '../components/apiserver/port-forward.ts';
import { review } from '../components/apiserver/reviews.ts';
import { createToken } from '../components/apiserver/token.ts';
import { ENDPOINTS } from '../components/kubelet/endpoints.ts';
import type { Parts } from '../kernel/parts.ts';

/** The Pod Security Standards, server-side apply, reviews, TokenRequests, port forwarding and the API server's proxy. */
export default {
  violations,
  applyConfiguration,
  review,
  createToken,
  forwardPort,
  askAsProxy,
  answerAsProxy,
  askNode: (handling) => askNode(handling, Object.keys(ENDPOINTS)),
} satisfies Parts['rare-requests'];
