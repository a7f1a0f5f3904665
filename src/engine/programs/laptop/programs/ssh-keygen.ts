import { encodeBase64 } from '../../../api/base64.ts';
import { NO_KEY, pem } from '../../../os/node/credentials.ts';
import { warn } from '../../../os/shell/assumptions.ts';
import { Failure } from '../../../os/shell/failure.ts';
import { print, write } from '../../../os/shell/tools/io.ts';
import { readCommandLine, type Usage } from '../../../os/shell/tools/usage.ts';
import type { Io } from '../../../os/shell/world.ts';
import { nextOrLine, type Run } from '../program.ts';

export const SSH_KEYGEN: Usage = { options: 't= f= N|P= C= q', ignored: 'b= m=' };

/** Makes the two files of a key pair, which people put into Secrets. They hold no key. */
export function* sshKeygen(argv: readonly string[], io: Io): Run {
  const { value, has } = readCommandLine(argv, io, SSH_KEYGEN);
  if (value('N')) warn(io, 'a passphrase', 'it has no effect');
  const say = (...lines: string[]): number => print(io, has('q') ? [] : lines);
  function* ask(question: string): Run<string> {
    if (io.isPiped || !io.world.hasOpenInput) return '';
    io.out(question);
    const event = yield* nextOrLine();
    return event.type === 'line' ? (event.text ?? '').trim() : '';
  }
  const type = value('t') ?? 'ed25519';
  if (!/^(rsa|dsa|ecdsa|ed25519|ssh-)/i.test(type)) throw new Failure(`unknown key type ${type}`, 255);
  const usual = `${io.get('HOME')}/.ssh/id_${type}`;
  say(`Generating public/private ${type} key pair.`);
  const file = value('f') ?? ((yield* ask(`Enter file in which to save the key (${usual}): `)) || usual);
  if (file === usual) io.world.makeDirectory(io.path(`${file}/..`));
  write(io, file, pem('OPENSSH PRIVATE KEY', NO_KEY));
  io.world.change(io.path(file), { mode: 0o600 });
  const comment = value('C') ?? `${io.get('USER') ?? 'root'}@${io.world.hostname}`;
  write(io, `${file}.pub`, `ssh-${type} ${encodeBase64(NO_KEY)} ${comment}\n`);
  return say(`Your identification has been saved in ${file}`, `Your public key has been saved in ${file}.pub`);
}
