import { describe, expect, it } from 'vitest';
import { perform } from '../../../cluster.ts';
import { restore } from '../../../index.ts';
import type { BuiltImage } from '../../../os/cri/built-image.ts';
import type { FileRow } from '../../../os/shell/disk.ts';
import { type Build, build } from '../../../testing/builds.ts';
import { typeLine, typist } from '../../../testing/typist.ts';

const { cluster, run } = typist();

const tried = (Dockerfile: string, files: Record<string, string> = {}, flags = ''): Build =>
  build(cluster, { Dockerfile, ...files }, flags);

function built(...args: Parameters<typeof tried>): BuiltImage {
  const { image, output } = tried(...args);
  if (image === undefined) throw new Error(output);
  return image;
}

const rowsOf = ({ layers }: BuiltImage): Record<string, FileRow> =>
  Object.assign({}, ...layers.map(({ files }) => files));

const textsOf = (image: BuiltImage): Record<string, string> =>
  Object.fromEntries(
    Object.entries(rowsOf(image)).flatMap(([path, { text }]) => (text === undefined ? [] : [[path, text]])),
  );

describe('the configuration', () => {
  it('is inherited from the base, and ENTRYPOINT resets only an inherited CMD', () => {
    expect(built('FROM nginx\nEXPOSE 53/UDP 81-82').config).toMatchObject({
      entrypoint: ['/docker-entrypoint.sh'],
      cmd: ['nginx', '-g', 'daemon off;'],
      exposedPorts: ['80/tcp', '53/udp', '81/tcp', '82/tcp'],
      stopSignal: 'SIGQUIT',
    });
    expect(built('FROM nginx\nENTRYPOINT ["a"]').config.cmd).toEqual([]);
    expect(built('FROM nginx\nCMD ["b"]\nENTRYPOINT ["a"]').config.cmd).toEqual(['b']);
    expect(built("FROM alpine\nCMD ['a', 'b']").config.cmd).toEqual(['/bin/sh', '-c', "['a', 'b']"]);
    expect(built('FROM debian\nSHELL ["bash", "-ec"]\nCMD a $B').config.cmd).toEqual(['bash', '-ec', 'a $B']);
    expect(built('FROM golang\nWORKDIR src\nWORKDIR app').config.workingDir).toBe('/go/src/app');
  });

  it('is read from a file that Windows has saved, with its own escape character', () => {
    const lines = [
      '\uFEFF# escape=`',
      'from alpine',
      'env A=c:\\a `',
      '  # a comment',
      '',
      '  B="x y"',
      'cmd ["a"]',
      '',
    ];
    expect(built(lines.join('\r\n')).config).toMatchObject({ env: { A: 'c:\\a', B: 'x y' }, cmd: ['a'] });
  });

  it('has the arguments that its stage declares, and keeps none of them', () => {
    const Dockerfile = `ARG TAG=3.19 SHARED=s HIDDEN=h
      FROM alpine:$TAG
      ARG SHARED GIVEN=usual
      ENV A=old
      ENV A=new B=$A C="$SHARED $GIVEN $HIDDEN"
      LABEL legacy two words
      RUN echo $GIVEN > /given`;
    const image = built(Dockerfile, {}, '--build-arg TAG=3.20 --build-arg GIVEN=typed --label own=1');
    expect(image.base).toBe('docker.io/library/alpine:3.20');
    expect(image.config.env).toEqual({ PATH: expect.any(String), A: 'new', B: 'old', C: 's typed ' });
    expect(image.config.labels).toEqual({ legacy: 'two words', own: '1' });
    expect(textsOf(image)).toEqual({ '/given': 'typed\n' });
  });
});

describe('files', () => {
  const FILES = { 'a.json': 'a', 'b.json': 'b', 'src/c.js': 'c', 'src/deep/d.log': 'd' };

  it.each([
    ['*.json none* ./', ['/w/a.json', '/w/b.json']],
    ['src .', ['/w/c.js', '/w/deep/d.log']],
    ['a.json renamed', ['/w/renamed']],
    ['a.json /w', ['/w/a.json']],
    ['["../src/c.js", "/with blank/"]', ['/with blank/c.js']],
    ['--parents src/c.js /to/', ['/to/src/c.js']],
    ['--exclude=**/*.log src /to', ['/to/c.js']],
  ])('are placed by COPY %s', (operands, paths) => {
    expect(Object.keys(textsOf(built(`FROM scratch\nWORKDIR /w\nCOPY ${operands}`, FILES)))).toEqual(paths);
  });

  it('are left out by .dockerignore, whose last fitting rule decides', () => {
    const ignore = '# no\r\n*.json\r\n!b.json\r\n/src/\r\n!**/*.log\r\n.dockerignore\r\nDockerfile\r\n';
    const files = { ...FILES, '.dockerignore': ignore };
    expect(Object.keys(textsOf(built('FROM scratch\nCOPY . .', files)))).toEqual(['/b.json', '/src/deep/d.log']);
    expect(tried('FROM scratch\nCOPY a.json .', files).output).toContain('"/a.json": not found');
  });

  it('never come from outside the context, also not through a link', () => {
    run(
      `mkdir linked; echo mine > outside; ln -s ../outside linked/a; printf 'FROM scratch\\nCOPY a .' > linked/Dockerfile`,
    );
    expect(run('docker build linked')).toContain('"/a": not found');
  });

  it('get their owners and modes, which hold a USER back', () => {
    const start = `FROM alpine
      RUN addgroup -S app && adduser -S -G app app
      WORKDIR /w
      COPY --chown=app --chmod=640 a.json own/
      USER app
      RUN id > own/id`;
    const rows = rowsOf(built(start, FILES));
    expect(rows['/w/own/a.json']).toMatchObject({ uid: 100, gid: 101, mode: 0o640 });
    expect(rows['/w/own/id']?.text).toMatch(/^uid=100\(app\) gid=101\(app\)/);
    expect(tried(`${start}\nRUN touch here`, FILES).output).toContain('Permission denied');
  });

  it('come from heredocs, archives, mounts, stages and other images', () => {
    built('FROM scratch\nCOPY a.json /', FILES, '-t mine:1');
    const Dockerfile = `FROM alpine AS unused
RUN false
FROM alpine AS first
ARG A=1
COPY <<EOF /filled
"$A"
EOF
COPY <<'EOF' /kept
$A
EOF
RUN --mount=type=bind,source=src,target=/in <<EOF
cp /in/c.js /mounted
ls /in > /listed
EOF
FROM first
RUN rm /listed; ls /in 2>/dev/null > /gone || true
COPY --from=mine:1 /a.json /other
COPY --from=first /listed /again`;
    expect(textsOf(built(Dockerfile, FILES))).toEqual({
      '/filled': '"1"\n',
      '/kept': '$A\n',
      '/mounted': 'c',
      '/gone': '',
      '/other': 'a',
      '/again': 'c.js\ndeep\n',
    });
    run(
      `mkdir packed; (cd packed; echo a > a; tar czf a.tgz a; printf 'FROM alpine\\nADD a.tgz /in\\nRUN cat /in/a' > Dockerfile)`,
    );
    expect(run('docker build --progress plain packed')).toMatch(/^#\d+ [\d.]+ a$/m);
  });

  it('that an unknown program would have made are assumed, and no others', () => {
    const copying = (command: string): Build =>
      tried(`FROM debian AS a\nRUN ${command}\nFROM debian\nCOPY --from=a /out/*.jar /a.jar\nCOPY --from=a /b /`);
    expect(copying('apt-get install -y maven && mvn package').output).toContain(
      'orrery: the file /out/*.jar is not modelled',
    );
    expect(copying('apt-get install -y maven').output).toContain('"/b": not found');
    expect(tried('FROM gcc\nRUN make\nRUN chmod +x target/run').output).toContain('it is assumed to exist');
  });
});

it('takes unchanged steps from its cache, and gives an unchanged image the same id', () => {
  const Dockerfile = 'FROM alpine\nCOPY one /\nRUN date > /date\nCOPY two /\nRUN true\nCMD ["a"]';
  const cachedIn = ({ output }: Build): string[] => output.match(/(?<=CACHED \[\d\/\d\] )\w+/g) ?? [];
  const first = tried(Dockerfile, { one: '1', two: '2' });
  run('sleep 2');
  const second = tried(Dockerfile, { one: '1', two: '2', unused: '' });
  expect(cachedIn(second)).toEqual(['COPY', 'RUN', 'COPY', 'RUN']);
  expect(second.image?.id).toBe(first.image?.id);
  const changed = tried(Dockerfile, { one: '1', two: 'changed' });
  expect(cachedIn(changed)).toEqual(['COPY', 'RUN']);
  expect(changed.image?.id).not.toBe(first.image?.id);
  expect(cachedIn(tried(Dockerfile, { one: '1', two: '2' }, '--no-cache'))).toEqual(['FROM']);
  run('docker builder prune -f');
  expect(cachedIn(tried(Dockerfile, { one: '1', two: '2' }))).toEqual([]);
});

describe('the output', () => {
  it('is a frame at a terminal, numbered lines in a pipe, and the id alone with -q', () => {
    const { output, image } = tried('FROM busybox\nRUN echo hello\nCMD a');
    expect(output).toMatch(/^\[\+\] Building [\d.]+s \(6\/6\) FINISHED +docker:default$/m);
    expect(output).toContain(' - JSONArgsRecommended: ');
    expect(output).toMatch(/^ => WARN: JSONArgsRecommended: .* {2}0\.0s$/m);
    expect(output).toContain(`writing image ${image?.id}`);
    const piped = `printf 'FROM busybox\\nRUN echo hello\\nCMD a' | docker`;
    expect(run(`${piped} image build -q -`)).toBe(image?.id);
    expect(run(`${piped} buildx build --no-cache - 2>&1 | cat`)).toMatch(
      /#5 \[2\/2\] RUN echo hello\n#5 [\d.]+ hello\n#5 DONE/,
    );
  });

  it('quotes a command that has failed, and its place', () => {
    const { output, status } = tried('FROM alpine\nRUN echo why && \\\n  exit 3\nCMD ["a"]\n');
    expect(status).toBe(1);
    expect(output.slice(output.indexOf('------'))).toBe(`------
 > [2/2] RUN echo why &&   exit 3:
0.150 why
------
Dockerfile:2
--------------------
   1 |     FROM alpine
   2 | >>> RUN echo why && \\
   3 | >>>   exit 3
   4 |     CMD ["a"]
--------------------
ERROR: failed to build: failed to solve: process "/bin/sh -c echo why &&   exit 3" did not complete successfully: exit code: 3`);
  });

  it('repeats the whole log of a failed command at a terminal, and its last ten lines in plain progress', () => {
    const Dockerfile = 'FROM alpine\nRUN seq 12; false';
    expect(tried(Dockerfile).output).toMatch(/false:\n[\d.]+ 1\n/);
    expect(tried(Dockerfile, {}, '--progress plain').output).toMatch(/false:\n[\d.]+ 3\n/);
  });

  it.each([
    ['', '', 'the Dockerfile cannot be empty'],
    ['# nothing', '', 'file with no instructions'],
    ['FROM alpine\nCOPPY a b', '', 'on line 2: unknown instruction: COPPY (did you mean COPY?)'],
    ['RUN true', '', 'no build stage in current context'],
    ['FROM alpine\nCOPY .', '', 'COPY requires at least two arguments'],
    ['FROM alpine\nCOPY --form=a b c', '', 'unknown flag: --form (did you mean from?)'],
    ['FROM alpine\nEXPOSE 80 # web', '', 'invalid containerPort: #'],
    ['FROM alpine\nENV A=b c', '', `can't find = in "c"`],
    ['FROM alpine\nENV A="b', '', 'looking for matching double-quote'],
    ['FROM alpine\nRUN <<EOF\ntrue', '', 'unterminated heredoc'],
    ['FROM nginxx', '', 'pull access denied, repository does not exist'],
    ['FROM nginx:1.999', '', 'docker.io/library/nginx:1.999: not found'],
    ['FROM $NONE', '', 'base name ($NONE) should not be blank'],
    ['FROM alpine AS a\nCOPY --from=a / /', '', 'circular dependency detected on stage: a'],
    ['FROM alpine\nUSER app\nRUN true', '', 'unable to find user app: no matching entries in passwd file'],
    ['FROM alpine\nRUN adduser -D -u 0 app', '', "uid '0' in use"],
    ['FROM debian\nRUN adduser --uid 0 app', '', 'The UID 0 is already in use.'],
    ['FROM debian\nRUN useradd -u 0 app', '', 'UID 0 is not unique'],
    ['FROM debian\nRUN useradd -g none app', '', "group 'none' does not exist"],
    ['FROM alpine\nRUN apt-get update', '', 'exit code: 127'],
    ['FROM scratch\nRUN true', '', 'did not complete successfully'],
    ['FROM python\nRUN pip install -r requirements.txt', '', 'Could not open requirements file'],
    ['FROM nginx\nRUN nginx -g "daemon off;"', '', 'orrery: this command does not end'],
    ['FROM alpine\nRUN while true; do sleep 1; done', '', 'orrery: this command does not end'],
    ['FROM alpine\nONBUILD RUN true', '', 'orrery: the instruction ONBUILD is not modelled'],
    ['FROM alpine AS build', '--target built', 'target stage "built" could not be found (did you mean build?)'],
    ['FROM alpine', '-f Other', 'open Other: no such file or directory'],
    ['FROM alpine', '-t Hello', 'invalid tag "Hello": repository name must be lowercase'],
    ['FROM alpine', 'more', "'docker buildx build' requires 1 argument"],
  ])('says why %j %s fails', (Dockerfile, flags, why) => {
    const { output, status } = tried(Dockerfile, {}, flags);
    expect(output).toContain(why);
    expect(status).toBe(1);
  });

  it('states the limit of an image', () => {
    const copies = Array.from({ length: 21 }, (_, at) => `COPY large /${at}`);
    const { output } = tried(['FROM scratch', ...copies].join('\n'), { large: 'x'.repeat(500_000) });
    expect(output).toContain('orrery: an image can have 5,000 files and 10 MB');
    run('docker builder prune -f');
  });
});

it('takes time, and goes on alike in a snapshot from its middle', () => {
  const text = `printf 'FROM alpine\\nRUN sleep 3; echo $RANDOM > /a' | docker build -t slow -\n`;
  const original = typist().cluster;
  perform(original, { act: 'type', terminal: 'build', text });
  original.advance(2_000);
  const copy = restore(JSON.parse(JSON.stringify(original.snapshot())));
  expect(typeLine(copy.fork(), 'kind load docker-image slow').output).toContain('not present locally');
  for (const one of [original, copy]) one.advance(5_000);
  expect(copy.digest()).toBe(original.digest());
  expect(typeLine(copy, 'kind load docker-image slow').status).toBe(0);
});
