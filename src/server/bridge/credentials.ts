import { KeyObject, randomBytes, webcrypto } from 'node:crypto';
import * as x509 from '@peculiar/x509';

/** Made anew at each start. The key of the CA is forgotten once it has signed the server's certificate. */
export interface Credentials {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
  readonly token: string;
}

const ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
const CA_NAME = 'CN=orrery-ca';
const HOUR_MS = 3_600_000;

const newKeys = (): Promise<webcrypto.CryptoKeyPair> =>
  webcrypto.subtle.generateKey(ALGORITHM, true, ['sign', 'verify']);

/** A CA of its own, a certificate for this computer, and a token. */
export async function newCredentials(): Promise<Credentials> {
  const [caKeys, serverKeys] = await Promise.all([newKeys(), newKeys()]);
  const issue = async (subject: string, keys: webcrypto.CryptoKeyPair, uses: x509.Extension[]): Promise<string> => {
    const certificate = await x509.X509CertificateGenerator.create({
      subject,
      issuer: CA_NAME,
      notBefore: new Date(Date.now() - HOUR_MS),
      notAfter: new Date(Date.now() + 365 * 24 * HOUR_MS),
      publicKey: keys.publicKey,
      signingKey: caKeys.privateKey,
      signingAlgorithm: ALGORITHM,
      extensions: [
        ...uses,
        // Strict clients, such as Python from 3.13 on, refuse a chain without these two.
        await x509.SubjectKeyIdentifierExtension.create(keys.publicKey),
        await x509.AuthorityKeyIdentifierExtension.create(caKeys.publicKey),
      ],
    });
    return `${certificate.toString('pem')}\n`;
  };
  return {
    ca: await issue(CA_NAME, caKeys, [
      new x509.BasicConstraintsExtension(true, undefined, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.keyCertSign, true),
    ]),
    cert: await issue('CN=kube-apiserver', serverKeys, [
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
      new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.serverAuth]),
      new x509.SubjectAlternativeNameExtension([
        { type: 'dns', value: 'localhost' },
        { type: 'ip', value: '127.0.0.1' },
      ]),
    ]),
    key: String(KeyObject.from(serverKeys.privateKey).export({ type: 'pkcs8', format: 'pem' })),
    token: randomBytes(32).toString('hex'),
  };
}
