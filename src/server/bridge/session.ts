import { StringDecoder } from 'node:string_decoder';
import { isFlagSet } from '../../engine/api/strconv.ts';
import type { Piece } from '../../engine/inputs/calls/pieces.ts';
import type { Status } from '../../model/api/generated/types.ts';
import type { RestRequest, RestResponse } from '../../model/api/rest.ts';
import type { Channels, Stream } from './channels.ts';
import { type Copying, copyingOf } from './copying.ts';
import { lineDiscipline } from './line-discipline.ts';
import { messageOf, Refusal, refusalOf } from './refusal.ts';
import { MAX_BODY_BYTES } from './requests.ts';
import type { Exchange, Switchboard } from './switchboard.ts';

/** Input that ends without a pause of this length is a file or a pipe, which a command gets as a whole. */
const PAUSE_MS = 500;

/** One `exec` or `attach`. */
export class Session {
  private readonly channels: Channels;
  /** The streams that the client has turned off. */
  private readonly unwanted: readonly Stream[];
  private readonly open: (stdin?: string) => Exchange;
  private readonly decoder = new StringDecoder();
  private readonly press: ((keys: string) => void) | undefined;
  private readonly copying: Copying | undefined;
  /** What goes into an archive, or has come as one. */
  private readonly copied: Buffer[] = [];
  private exchange: Exchange | undefined;
  /** Lines that wait until the process is there. */
  private early: (string | undefined)[] | undefined = [];
  private input = '';
  private inputBytes = 0;
  private pause: NodeJS.Timeout | undefined;

  constructor(channels: Channels, head: RestRequest, command: readonly string[], board: Switchboard) {
    const { command: _, ...asked } = head.query ?? {};
    const call = { ...head, method: 'POST', query: { ...asked, stdout: 'true' } };
    const isExec = head.path.endsWith('/exec');
    this.channels = channels;
    const outputs = ['stdout', 'stderr'] as const;
    const wanted = outputs.filter((name) => isFlagSet(asked[name]));
    this.unwanted = wanted.length === 0 ? [] : outputs.filter((name) => !wanted.includes(name));
    this.copying = copyingOf(command);
    this.open = (stdin) =>
      board.open({ ...call, body: { command: this.copying?.command ?? command, stdin } }, (piece) => this.hear(piece));
    if (isFlagSet(asked.tty))
      this.press = lineDiscipline({ echo: (text) => this.show(text), line: (text) => this.type(text) });
    if (!isExec || !isFlagSet(asked.stdin) || this.press) this.begin();
    else if (!this.copying?.unpack) this.pause = setTimeout(() => this.begin(), PAUSE_MS);
    if (isExec && !isFlagSet(asked.stdin)) this.type();
    channels.listen({
      input: (data) => this.receive(data),
      inputEnded: () => this.endInput(),
      closed: () => {
        clearTimeout(this.pause);
        this.exchange?.close();
      },
    });
  }

  private begin(stdin?: string): void {
    clearTimeout(this.pause);
    this.exchange = this.open(stdin);
    if (stdin === undefined) this.typeWholeLines();
  }

  private receive(data: Buffer): void {
    this.inputBytes += data.length;
    if (this.inputBytes > MAX_BODY_BYTES)
      this.end(new Refusal(413, `a session takes at most ${MAX_BODY_BYTES} bytes of input`).status);
    else if (this.copying?.unpack) this.copied.push(data);
    else {
      const text = this.decoder.write(data);
      if (this.press) this.press(text);
      else this.input += text;
      if (this.exchange === undefined) this.pause?.refresh();
      else this.typeWholeLines();
    }
  }

  private endInput(): void {
    if (this.exchange !== undefined) {
      if (this.input !== '') this.type(this.input);
      this.type();
      return;
    }
    try {
      this.begin(this.copying?.unpack?.(Buffer.concat(this.copied)) ?? this.input);
    } catch (error) {
      this.end(refusalOf(error).status);
    }
  }

  private typeWholeLines(): void {
    const lines = this.input.split('\n');
    this.input = lines.pop() ?? '';
    for (const line of lines) this.type(line);
  }

  private type(text?: string): void {
    if (this.early === undefined) this.exchange?.type(text);
    else this.early.push(text);
  }

  private hear(piece: Piece): void {
    const pack = this.copying?.pack;
    if (piece.is === 'answer' && pack && this.copied.length > 0) this.send('stdout', pack(this.copied.join('')));
    if (piece.is === 'answer') this.end(outcomeOf(piece.response));
    if (piece.is === 'data' && piece.isError) this.send('stderr', piece.text);
    else if (piece.is === 'data' && pack) this.copied.push(Buffer.from(piece.text));
    else if (piece.is === 'data') this.show(piece.text);
    for (const line of this.early ?? []) this.exchange?.type(line);
    this.early = undefined;
  }

  private show(text: string): void {
    this.send('stdout', this.press ? text.replaceAll('\n', '\r\n') : text);
  }

  private send(stream: Stream, text: string | Buffer): void {
    if (!this.unwanted.includes(stream)) this.channels.send(stream, Buffer.from(text));
  }

  private end(status: Partial<Status>): void {
    clearTimeout(this.pause);
    if (this.channels.hasStatus) this.send('error', JSON.stringify(status));
    else if (status.status !== 'Success') this.send('error', status.message ?? '');
    this.channels.close();
  }
}

/** Source: staging/src/k8s.io/kubelet/pkg/cri/streaming/remotecommand/exec.go */
function outcomeOf({ status, body }: RestResponse): Partial<Status> {
  if (status !== 200) return { metadata: {}, status: 'Failure', message: messageOf(body) };
  const { exitCode = 0 } = body as { exitCode?: number };
  if (exitCode === 0) return { metadata: {}, status: 'Success' };
  const message = `command terminated with non-zero exit code: ${exitCode}`;
  const causes = [{ reason: 'ExitCode', message: String(exitCode) }];
  return { metadata: {}, status: 'Failure', message, reason: 'NonZeroExitCode', details: { causes } };
}
