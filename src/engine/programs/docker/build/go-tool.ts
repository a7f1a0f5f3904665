/** `go build`, `go install`, `go mod`, `go get` and `go env -w`. Nothing is compiled: the binary carries the sources, for the reader. */
import type { Image } from '../../../components/runtime/image.ts';
import {
  asBinary,
  type GoPlace,
  mainPackage,
  moduleAt,
  NO_MODULE,
  readGoOptions,
  usesModules,
} from '../../../components/runtime/software/hello-apps/go-files.ts';
import { setting } from '../../../components/runtime/software/servers.ts';
import { assume } from '../../../os/shell/assumptions.ts';
import { Failure } from '../../../os/shell/failure.ts';
import { above, install } from '../../../os/shell/file-system.ts';
import { baseName, write } from '../../../os/shell/tools/io.ts';
import type { Io, Program } from '../../../os/shell/world.ts';

/** `name` is the full name of the image's base. */
export const goTool =
  (image: Image, name: string): Program =>
  ([, command, ...words], io) => {
    const { world } = io;
    const settings = `${io.get('HOME')}/.config/go/env`;
    const place: GoPlace = {
      cwd: io.cwd,
      env: (variable) => io.get(variable) ?? setting(world.readFile(settings), variable),
      read: world.readFile,
      list: (path) => world.list(path) ?? [],
    };
    const needsModule = usesModules(place, image.version);
    try {
      if (command === 'env')
        install(world, { [settings]: [world.readFile(settings) ?? '', ...words.slice(1)].join('\n') });
      else if (command === 'mod' && words[0] === 'init') initModule(io, words[1], image.version);
      else if (command === 'build' || command === 'install')
        build(io, place, words, { installs: command === 'install', needsModule, hasGlibc: !name.includes('alpine') });
      else if (needsModule && !moduleAt(place, io.cwd))
        throw new Failure(
          words[0] === 'download' ? "go: no modules specified (see 'go help mod download')" : NO_MODULE,
        );
      return 0;
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      io.err(error.message);
      return 1;
    }
  };

function initModule(io: Io, path = baseName(io.cwd), version = ''): void {
  if (io.world.readFile(io.path('go.mod')) !== undefined) throw new Failure(`go: ${io.path('go.mod')} already exists`);
  write(io, 'go.mod', `module ${path}\n\ngo ${version}\n`);
  io.err(`go: creating new go.mod: module ${path}`);
}

interface Toolchain {
  readonly installs: boolean;
  readonly needsModule: boolean;
  /** It has a C compiler and Debian's C library. */
  readonly hasGlibc: boolean;
}

function build(io: Io, place: GoPlace, words: readonly string[], { installs, needsModule, hasGlibc }: Toolchain): void {
  const { world } = io;
  const { options, operands } = readGoOptions(words);
  const { name, files } = mainPackage({ ...place, cwd: io.path(options.get('C') ?? '.') }, operands, needsModule);
  const linker = options.get('ldflags') ?? '';
  const set = [...linker.matchAll(/-X[ =]+(?:'main\.(\w+)=([^']*)'|"main\.(\w+)=([^"]*)"|main\.(\w+)=(\S*))/g)];
  const variables = Object.fromEntries(set.map((match) => match.slice(1).filter((one) => one !== undefined)));
  // With cgo, the package net uses the C library. Source: golang/go src/net/net.go, "Name Resolution"
  const usesCgo = hasGlibc && place.env('CGO_ENABLED') !== '0' && (place.env('GOARCH') || 'amd64') === 'amd64';
  const isStatic = linker.includes('-static') || options.get('tags')?.includes('netgo');
  const needsGlibc = usesCgo && !isStatic && Object.values(files).some((source) => /"net(\/http)?"/.test(source));
  const given = installs ? `${io.get('GOBIN') ?? `${io.get('GOPATH') ?? '/go'}/bin`}/` : (options.get('o') ?? './');
  const path = io.path(given.endsWith('/') || world.list(io.path(given)) ? `${given}/${name}` : given);
  world.makeDirectory(above(path));
  write(io, path, asBinary({ files, variables, needsGlibc }));
  world.change(path, { mode: 0o755 });
  assume(world, 'compiling Go', 'nothing has checked the code for mistakes');
}
