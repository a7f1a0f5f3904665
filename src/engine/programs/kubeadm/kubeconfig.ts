import { StartError } from '../../os/node/flags.ts';
import { kubeconfigText } from '../../os/node/pki.ts';
import { authority, issued } from './certs.ts';
import type { Session, Work } from './session.ts';
import { endpointOf, givenSettings, storedSettings } from './settings.ts';

/** `kubeadm kubeconfig user` prints a kubeconfig for any identity. Source: cmd/kubeadm/app/cmd/kubeconfig.go */
export function* userKubeconfig(session: Session): Work {
  const { flags, io } = session;
  const name = flags.text('client-name');
  if (name === undefined) throw new StartError('required flag(s) "client-name" not set');
  const isStored = flags.text('config') === undefined;
  if (isStored) session.connect();
  const settings = isStored ? yield* storedSettings(session) : givenSettings(session);
  const ca = authority(session);
  const subject = [...flags.list('org').map((group) => `O=${group}`), `CN=${name}`].join(',');
  const client = issued(session, { subject, usages: ['client'] }, subject, ca, flags.ms('validity-period'));
  const text = kubeconfigText(`https://${endpointOf(session, settings)}`, ca, client);
  const token = flags.text('token');
  io.out(token ? text.replace(/client-certificate-data.*\n.*/, () => `token: ${token}`) : text);
}
