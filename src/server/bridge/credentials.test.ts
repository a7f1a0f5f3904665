import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { AuthorityKeyIdentifierExtension, SubjectKeyIdentifierExtension, X509Certificate } from '@peculiar/x509';
import { expect, it, onTestFinished } from 'vitest';
import { newCredentials } from './credentials.ts';

it("the server's certificate names the key of its CA", async () => {
  const { ca, cert } = await newCredentials();
  const keyId = new X509Certificate(ca).getExtension(SubjectKeyIdentifierExtension)?.keyId;
  expect(keyId).toMatch(/^[\da-f]{40}$/);
  expect(new X509Certificate(cert).getExtension(AuthorityKeyIdentifierExtension)?.keyId).toBe(keyId);
});

it.runIf(spawnSync('openssl', ['version']).status === 0)('OpenSSL accepts the chain in its strict mode', async () => {
  const { ca, cert } = await newCredentials();
  const cwd = mkdtempSync(join(tmpdir(), 'orrery-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  writeFileSync(join(cwd, 'ca.crt'), ca);
  writeFileSync(join(cwd, 'server.crt'), cert);
  const args = ['verify', '-x509_strict', '-purpose', 'sslserver', '-CAfile', 'ca.crt', 'server.crt'];
  const { stdout, stderr } = spawnSync('openssl', args, { cwd, encoding: 'utf8' });
  expect((stdout + stderr).trim()).toBe('server.crt: OK');
});
