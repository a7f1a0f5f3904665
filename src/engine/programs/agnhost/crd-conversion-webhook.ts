import { answerReview, type Reviewer, serveWithTls, TLS_FLAGS } from './reviews.ts';
import type { Subcommand } from './subcommand.ts';

type Fields = Readonly<Record<string, unknown>>;

const V1 = 'stable.example.com/v1';
const V2 = 'stable.example.com/v2';

/** The first version has `hostPort`, and the second has `host` and `port`. A string says why it cannot be converted. */
function convert(object: Fields, apiVersion: unknown): Fields | string {
  const from = object.apiVersion;
  if (from === apiVersion) return `conversion from a version to itself should not call the webhook: ${apiVersion}`;
  const unknown = [from, apiVersion].find((version) => version !== V1 && version !== V2);
  if (unknown !== undefined) return `unexpected conversion version "${unknown}"`;
  if (from === V2) {
    const { host, port, ...rest } = object;
    return { ...rest, apiVersion, ...((host ?? port) !== undefined && { hostPort: `${host ?? ''}:${port ?? ''}` }) };
  }
  const { hostPort, ...rest } = object;
  if (hostPort === undefined) return { ...rest, apiVersion };
  const [host, port, ...more] = String(hostPort).split(':');
  return port === undefined || more.length > 0
    ? `invalid hostPort value \`${hostPort}\``
    : { ...rest, apiVersion, host, port };
}

const convertAll: Reviewer<{ objects?: readonly Fields[]; desiredAPIVersion?: string }> = ({
  objects = [],
  desiredAPIVersion,
}) => {
  const convertedObjects = objects.map((object) => convert(object, desiredAPIVersion));
  const message = convertedObjects.find((one) => typeof one === 'string');
  return {
    response: message
      ? { result: { status: 'Failure', message } }
      : { convertedObjects, result: { status: 'Success' } },
  };
};

export const crdConversionWebhook: Subcommand = {
  summary: 'Serves a conversion webhook for custom resources',
  flags: TLS_FLAGS,
  run: serveWithTls,
  answer: (served) => answerReview(served, 'ConversionReview', { '/crdconvert': convertAll }),
};
