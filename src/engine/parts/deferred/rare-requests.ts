import '../../components/apiserver/admission/pod-security-standards.ts';
import '../../components/apiserver/patch/server-side-apply.ts';
import '../../components/apiserver/reviews.ts';
import '../../components/apiserver/token.ts';
import '../../components/apiserver/port-forward.ts';
import '../../components/runtime/port-forward.ts';

/** The Pod Security Standards, server-side apply, reviews, TokenRequests and port forwarding. They are in place once this has run. */
export function load(): void {}
