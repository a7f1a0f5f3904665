/** Source: cmd/kubeadm/app/phases/{certs,kubeconfig} and cmd/certs.go */

import { decodeBase64, encodeBase64 } from '../../api/base64.ts';
import { durationMs } from '../../api/go-duration.ts';
import { type Certificate, certificatePem, certificatesIn, keyPem, newKeyId } from '../../os/node/certificates.ts';
import { StartError } from '../../os/node/flags.ts';
import { PKI } from '../../os/node/manifests.ts';
import {
  CERTIFICATES,
  contentOf,
  issue,
  KUBECONFIGS,
  KUBERNETES_DIRECTORY,
  kubeconfigText,
  pairFiles,
  serviceAccountFiles,
} from '../../os/node/pki.ts';
import { formatDate } from '../../os/shell/date.ts';
import { clockOf } from '../openssl/faketime.ts';
import type { Session, Work } from './session.ts';
import { endpointOf, givenSettings, type Settings, storedSettings } from './settings.ts';

const DAY_MS = 86_400_000;

const certificateAt = (session: Session, file: string): Certificate | undefined =>
  certificatesIn(session.read(`${PKI}/${file}.crt`))[0];

export function authority(session: Session, file = 'ca'): Certificate {
  const ca = certificateAt(session, file);
  if (ca !== undefined && session.read(`${PKI}/${file}.key`) !== undefined) return ca;
  throw new StartError(
    `couldn't load the certificate authority: open ${PKI}/${file}.${ca ? 'key' : 'crt'}: no such file or directory`,
  );
}

/** A certificate with a new key. */
export function issued(
  { io, node }: Session,
  content: Parameters<typeof issue>[0],
  file: string,
  ca?: Certificate,
  validityMs?: number,
): Certificate {
  return issue(content, {
    ca,
    key: newKeyId(`${node.name}/${file}`, io.world.wallNow),
    now: clockOf(io),
    ...(validityMs && { validityMs }),
  });
}

const validityOf = (settings: Settings | undefined, isAuthority = false): number | undefined =>
  durationMs((isAuthority ? settings?.caCertificateValidityPeriod : settings?.certificateValidityPeriod) ?? '');

/** Writes those that are missing; `only` is the name of one, or `all`. */
export function* writeCertificates(session: Session, settings: Settings, only = 'all'): Work {
  yield* session.announce('certs');
  const { node, io } = session;
  const extraNames = [endpointOf(session, settings).replace(/:\d+$/, ''), ...(settings.apiServer?.certSANs ?? [])];
  const { dnsDomain } = settings.networking;
  if (dnsDomain) extraNames.push(`kubernetes.default.svc.${dnsDomain}`);
  const { serverCertSANs = [], peerCertSANs = [] } = settings.etcd?.local ?? {};
  const etcdNames: Record<string, readonly string[]> = { 'etcd/server': serverCertSANs, 'etcd/peer': peerCertSANs };
  const holder = { ...node, serviceSubnet: settings.networking.serviceSubnet, extraNames };
  session.sayOnce(`[certs] Using certificateDir folder "${PKI}"`);
  for (const kind of CERTIFICATES.filter(({ name }) => only === 'all' || only === name)) {
    const { file, ca } = kind;
    if (certificateAt(session, file)) {
      session.say(`[certs] Using existing ${file} certificate ${ca ? 'and key on disk' : 'authority'}`);
      continue;
    }
    const names = () => [...(kind.names?.(holder) ?? []), ...(etcdNames[file] ?? [])];
    const signer = ca ? authority(session, ca) : undefined;
    const certificate = issued(session, contentOf({ ...kind, names }, holder), file, signer, validityOf(settings, !ca));
    session.write(pairFiles(file, certificate));
    session.say(`[certs] Generating "${file}" certificate and key`);
    const named = (type: string): string =>
      certificate.names.flatMap((name) => (name.startsWith(type) ? name.slice(type.length) : [])).join(' ');
    if (kind.names)
      session.say(`[certs] ${file} serving cert is signed for DNS names [${named('DNS:')}] and IPs [${named('IP:')}]`);
  }
  if (!['all', 'sa'].includes(only) || session.read(`${PKI}/sa.key`) !== undefined) return;
  session.write(serviceAccountFiles(newKeyId('sa', io.world.wallNow)));
  session.say('[certs] Generating "sa" key and public key');
}

export function* writeKubeconfigs(session: Session, settings: Settings, only = 'all'): Work {
  yield* session.announce('kubeconfig');
  const ca = authority(session);
  session.sayOnce(`[kubeconfig] Using kubeconfig folder "${KUBERNETES_DIRECTORY}"`);
  for (const { name, subject, isLocal } of KUBECONFIGS.filter((one) => only === 'all' || one.name === `${only}.conf`)) {
    const path = `${KUBERNETES_DIRECTORY}/${name}`;
    const server = `https://${isLocal ? `${session.node.ip}:6443` : endpointOf(session, settings)}`;
    const exists = session.read(path) !== undefined;
    if (!exists)
      session.write({
        [path]: kubeconfigText(
          server,
          ca,
          issued(session, { subject, usages: ['client'] }, name, ca, validityOf(settings)),
        ),
      });
    session.say(
      exists
        ? `[kubeconfig] Using existing kubeconfig file: "${path}"`
        : `[kubeconfig] Writing "${name}" kubeconfig file`,
    );
  }
}

interface Renewable {
  readonly name: string;
  readonly description: string;
  readonly ca: string;
  readonly certificate: Certificate | undefined;
  files(renewed: Certificate): Record<string, string>;
}

const EMBEDDED = /(client-certificate-data: )(\S+)/;

function renewables(session: Session): Renewable[] {
  const inFiles = CERTIFICATES.flatMap(({ name, description, ca, file }) =>
    ca
      ? {
          name,
          description,
          ca,
          certificate: certificateAt(session, file),
          files: (one: Certificate) => pairFiles(file, one),
        }
      : [],
  );
  const embedded = KUBECONFIGS.map(({ name, description }): Renewable => {
    const path = `${KUBERNETES_DIRECTORY}/${name}`;
    const text = session.read(path) ?? '';
    const files = (one: Certificate) => ({
      [path]: text
        .replace(EMBEDDED, `$1${encodeBase64(certificatePem(one))}`)
        .replace(/(client-key-data: )\S+/, `$1${encodeBase64(keyPem(one.key ?? ''))}`),
    });
    return {
      name,
      description,
      ca: 'ca',
      files,
      certificate: certificatesIn(decodeBase64(EMBEDDED.exec(text)?.[2] ?? ''))[0],
    };
  });
  return [...inFiles, ...embedded].sort((one, other) => (one.name < other.name ? -1 : 1));
}

/** Gives a line for each. */
export function renew(session: Session, which: string, settings: Settings | undefined): string[] {
  const chosen = renewables(session).filter(({ name }) => which === 'all' || which === name);
  if (chosen.length === 0) throw new StartError(`invalid subcommand ${JSON.stringify(which)}`);
  return chosen.map(({ name, description, ca, certificate, files }) => {
    if (certificate === undefined) return `MISSING! ${description}`;
    session.write(files(issued(session, certificate, name, authority(session, ca), validityOf(settings))));
    return `${description} renewed`;
  });
}

/** Certificates are often renewed because the cluster cannot be reached, and then they get the default lifetime. */
function* reachableSettings(session: Session): Work<Settings | undefined> {
  if (session.documents.ClusterConfiguration) return givenSettings(session);
  try {
    session.connect();
    return yield* storedSettings(session);
  } catch (error) {
    if (!(error instanceof StartError)) throw error;
    session.say('[renew] Error reading configuration from the Cluster. Falling back to default configuration');
    return undefined;
  }
}

export function* renewCommand(session: Session): Work {
  const [which = ''] = session.operands;
  const settings = yield* reachableSettings(session);
  yield* session.announce('renew');
  session.say(renew(session, which, settings).join('\n'));
  if (which === 'all')
    session.say(
      '\nDone renewing certificates. You must restart the kube-apiserver, kube-controller-manager, kube-scheduler and etcd, so that they can use the new certificates.',
    );
}

export function checkExpiration(session: Session): void {
  const row = (name: string, certificate: Certificate | undefined, ...more: string[]): string[] => {
    if (certificate === undefined) return [`!MISSING! ${name}`];
    return [
      name,
      formatDate(certificate.until, '%b %d, %Y %R %Z'),
      residual(certificate.until - clockOf(session.io)),
      ...more,
      'no',
    ];
  };
  const leaves = renewables(session).map(({ name, certificate, ca }) => row(name, certificate, ca.replace('/', '-')));
  const roots = CERTIFICATES.flatMap(({ name, file, ca }) =>
    ca ? [] : [row(name, certificateAt(session, file))],
  ).sort();
  session.say(
    columns([['CERTIFICATE', 'EXPIRES', 'RESIDUAL TIME', 'CERTIFICATE AUTHORITY', 'EXTERNALLY MANAGED'], ...leaves]),
  );
  session.say(`\n${columns([['CERTIFICATE AUTHORITY', 'EXPIRES', 'RESIDUAL TIME', 'EXTERNALLY MANAGED'], ...roots])}`);
}

/** Source: k8s.io/apimachinery/pkg/util/duration (ShortHumanDuration) */
export function residual(ms: number): string {
  const units = [
    [365 * DAY_MS, 'y'],
    [DAY_MS, 'd'],
    [3_600_000, 'h'],
    [60_000, 'm'],
  ] as const;
  const [size, unit] = units.find(([one]) => ms >= one) ?? [1_000, 's'];
  return ms < 0 ? '<invalid>' : `${Math.floor(ms / size)}${unit}`;
}

export function columns(rows: readonly (readonly string[])[]): string {
  const width = (at: number): number => Math.max(...rows.map((row) => row[at]?.length ?? 0)) + 3;
  return rows
    .map((row) =>
      row
        .map((cell, at) => cell.padEnd(width(at)))
        .join('')
        .trimEnd(),
    )
    .join('\n');
}
