/** The module fs: each function of files.ts in its three styles, and the streams. */
import { convert } from '../core/host.ts';
import { checkCallback, events } from '../core/loop.ts';
import { stopIfEnded, withLacking } from '../core/output.ts';
import { ServerResponse } from '../http/response.ts';
import { bytesOf } from './buffer.ts';
import { contentOf, Dirent, files, type Options, optionsOf, Stats } from './files.ts';
import { Readable, Writable } from './stream.ts';

type Done = (error: Error | null, result?: unknown) => void;

/** The work is done at once, and its result is told in a later turn of the loop. */
function later(work: () => unknown, done: Done): void {
  try {
    const result = work();
    events.add(() => (result === undefined ? done(null) : done(null, result)));
  } catch (error) {
    stopIfEnded();
    if ((error as NodeJS.ErrnoException).syscall === undefined) throw error;
    events.add(() => done(error as Error));
  }
}

class ReadStream extends Readable {
  readonly path: unknown;
  #text = '';
  #feedsResponse = false;
  readonly #range: { start?: number; end?: number };

  constructor(path: unknown, options?: Options) {
    super({ encoding: optionsOf(options).encoding as BufferEncoding });
    this.path = path;
    this.#range = optionsOf(options) as object;
  }

  override _construct(done: (error?: Error | null) => void): void {
    later(
      () => contentOf(this.path),
      (error, text) => {
        const { start = 0, end = Infinity } = this.#range;
        if (!error) {
          this.#text = convert('sliceBytes', text as string, String(start), String(end + 1));
          this.emit('open');
          this.emit('ready');
        }
        done(error);
      },
    );
  }

  override pipe<To extends NodeJS.WritableStream>(to: To, options?: { end?: boolean }): To {
    this.#feedsResponse = to instanceof ServerResponse && !Object.hasOwn(to, 'write');
    return super.pipe(to, options);
  }

  override _read(): void {
    // Turning a picture into bytes and back would take most of the time of its request.
    const staysText = this.#feedsResponse && !this.readableEncoding && this.listenerCount('data') === 1;
    if (staysText) this.setEncoding('utf8');
    if (this.#text !== '') this.push(staysText ? this.#text : bytesOf(this.#text), 'utf8');
    this.push(null);
  }

  close(): void {
    this.destroy();
  }
}

class WriteStream extends Writable {
  readonly path: unknown;
  readonly #flag: string;

  constructor(path: unknown, options?: { flags?: string }) {
    super({ decodeStrings: false });
    this.path = path;
    this.#flag = options?.flags ?? 'w';
  }

  override _construct(done: (error?: Error | null) => void): void {
    later(
      () => files.writeFile(this.path, '', { flag: this.#flag }),
      (error) => {
        if (!error) this.emit('open');
        if (!error) this.emit('ready');
        done(error);
      },
    );
  }

  override _write(chunk: unknown, encoding: string, done: Done): void {
    later(() => files.appendFile(this.path, chunk, encoding), done);
  }

  close(done?: () => void): void {
    this.end(done);
  }
}

const constants = { F_OK: 0, X_OK: 1, W_OK: 2, R_OK: 4 };
const LACKING = 'chmod chown link open opendir readlink statfs symlink truncate utimes';
const BY_DESCRIPTOR = 'close fstat fsync ftruncate read write';

export const promises: Record<string, unknown> = withLacking({ constants }, 'fs.promises.', `${LACKING} glob watch`);

export const fs: Record<string, unknown> = {
  ...constants,
  constants,
  promises,
  Dirent,
  Stats,
  ReadStream,
  WriteStream,
  createReadStream: (path: unknown, options?: Options) => new ReadStream(path, options),
  createWriteStream: (path: unknown, options?: object) => new WriteStream(path, options),
};

for (const [name, work] of Object.entries(files) as [string, (...args: unknown[]) => unknown][]) {
  fs[`${name}Sync`] = work;
  fs[name] = (...args: unknown[]): void => {
    const done = args.pop();
    checkCallback(done, 'cb');
    later(() => work(...args), name === 'exists' ? (_error, result) => done(result) : done);
  };
  if (name === 'exists') continue;
  promises[name] = (...args: unknown[]): Promise<unknown> =>
    new Promise((resolve, reject) =>
      later(
        () => work(...args),
        (error, result) => (error ? reject(error) : resolve(result)),
      ),
    );
}

withLacking(fs, 'fs.', `${`${LACKING} ${BY_DESCRIPTOR}`.replace(/\w+/g, '$& $&Sync')} watch watchFile unwatchFile`);
