import { OWN_PREFIX } from '../../os/shell/assumptions.ts';
import { releaseFile } from './examples/downloads.ts';
import { examples, standInFor } from './examples/index.ts';
import { type Invocation, type Run, request } from './program.ts';

/** Where k8s.io has its examples from, on a server that lets web pages read. */
const EXAMPLES_SOURCE = 'https://raw.githubusercontent.com/kubernetes/website/main/content/en/examples/';

/** What a transfer needs of the program that makes it. */
export type Output = Pick<Invocation, 'out' | 'err' | 'now' | 'version'>;

/** An address outside the model; status 0 when it could not be had. */
export function* download(invocation: Output, address: string): Run<{ status: number; text: string }> {
  const url = address
    .replace(/^http:/, 'https:')
    .replace(/^https:\/\/(k8s|kubernetes)\.io\/examples\//, EXAMPLES_SOURCE);
  const standIn = releaseFile(url, invocation.version) ?? standInFor(url);
  if (standIn) invocation.err(`A web page cannot fetch ${url}, so Orrery uses a shorter file of its own.\n`);
  const example = examples().get(url.replace(EXAMPLES_SOURCE, ''));
  if (example) invocation.err(`${OWN_PREFIX}${address} is not fetched; a built-in version stands in for it.\n`);
  const text = standIn ?? example;
  if (text !== undefined) return { status: 200, text };
  const answer = yield* fetchByBrowser(url);
  if (wasTried(answer)) invocation.err(`Your browser fetches ${url.replace(/#.*/, '')}, which is outside the model.\n`);
  return INGRESS_FOR_KIND.test(url) ? { ...answer, text: yield* onMappedNode(invocation, answer.text) } : answer;
}

export function* fetchByBrowser(url: string): Run<{ status: number; text: string; onlyManifests?: boolean }> {
  return (yield { ask: 'download', url }) as { status: number; text: string };
}

const INGRESS_FOR_KIND = /\/kubernetes\/ingress-nginx\/.*\/provider\/kind\/deploy\.yaml$/;
const SELECTOR = /^( +)kubernetes\.io\/os: linux\n(?= +serviceAccountName: ingress-nginx\n)/m;

/**
 * Courses label the node that has the laptop's ports 80 and 443. Until July 2025 this file kept the controller there;
 * today's lets it run on a worker, where no request of such a course reaches it.
 */
function* onMappedNode(invocation: Output, text: string): Run<string> {
  if (text.includes('ingress-ready') || !SELECTOR.test(text)) return text;
  const { body } = yield* request({
    method: 'GET',
    path: '/api/v1/nodes',
    query: { labelSelector: 'ingress-ready=true' },
  });
  if (!(body as { items?: unknown[] } | undefined)?.items?.length) return text;
  invocation.err(
    'This file no longer selects the node with the label ingress-ready=true, as older versions did. Orrery adds that nodeSelector; on a real cluster you have to.\n',
  );
  return text.replace(SELECTOR, '$&$1ingress-ready: "true"\n');
}

/** A download has status 0 if it has failed, and then a text only if nobody has even tried it. */
export const wasTried = ({ status, text }: { status: number; text: string }): boolean => status !== 0 || text === '';

export const whyNotFetched = ({ text }: { text: string }): string => text || NOT_FETCHED;

/** @translate notes */
export const NOT_FETCHED = 'the server cannot be reached, does not let web pages read it, or sent more than 4 MB';
