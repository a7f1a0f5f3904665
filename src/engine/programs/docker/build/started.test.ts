import { describe, expect, it } from 'vitest';
import { build } from '../../../testing/builds.ts';
import { typist } from '../../../testing/typist.ts';

const { cluster, run } = typist();

/** Builds an image and starts it as `app`. The result is all that it has said after a second. */
function started(Dockerfile: string, files: Record<string, string> = {}): string {
  const { status, output } = build(cluster, { Dockerfile, ...files });
  expect(status, output).toBe(0);
  return run('docker rm -f app >/dev/null; docker run -d --name app -p 80:80 last; sleep 1; docker logs app');
}

describe('a program that is missing at the start', () => {
  const COMPILES = 'FROM debian AS build\nWORKDIR /src\nRUN apt-get install -y g++ && g++ -o server main.cc';
  const BUNDLES = 'FROM node:22 AS build\nWORKDIR /app\nCOPY package.json .\nRUN npm install && npm run build';
  const PROJECT = { 'package.json': '{"scripts": {"build": "tsc"}, "devDependencies": {"typescript": "^5"}}' };

  it.each([
    `${COMPILES}\nCMD ["./server"]`,
    `${COMPILES}\nCMD /src/server --port 80`,
    `${COMPILES}\nFROM debian\nCOPY --from=build /src /app\nCMD ["/app/server"]`,
    `${COMPILES}\nFROM scratch\nCOPY --from=build /src/out /app\nCMD ["/app/server"]`,
    'FROM node:22\nRUN g++ -o /usr/local/bin/server main.cc\nENTRYPOINT ["server"]',
    'FROM rust AS a\nRUN cargo install --path .\nFROM debian\nCOPY --from=a /usr/local/cargo/bin/app /bin\nCMD ["app"]',
    'FROM rust\nWORKDIR /usr/src/app\nRUN cargo build --release\nCMD ["target/release/app"]',
    `${BUNDLES}\nCMD ["node", "dist/main.js"]`,
    `${BUNDLES}\nFROM node:22\nCOPY --from=build /app/dist/main.js .\nCMD ["node", "main.js"]`,
  ])('is a limit of the model if an unknown program may have made it: %j', (Dockerfile) => {
    expect(started(Dockerfile, PROJECT)).toMatch(/orrery: .* is not modelled; it is assumed to keep running/);
  });

  it.each([
    'FROM debian\nRUN apt-get install -y g++\nCMD ["./server"]',
    'FROM node:22\nWORKDIR /app\nCOPY package.json .\nRUN npm install\nCMD ["./server"]',
    `${COMPILES}\nFROM debian\nCOPY --from=build /src /app\nCMD ["/src/server"]`,
  ])('is a mistake otherwise: %j', (Dockerfile) => {
    expect(started(Dockerfile, PROJECT)).toMatch(/no such file or directory|Cannot find module/);
  });
});

describe('the bases', () => {
  const statusOf = (request: string): string => run(`curl -s -o /dev/null -w '%{http_code}' ${request}`);

  // The answers are those of Debian's nginx 1.22.
  it('nginx only lets its files be read, and signs its error pages', () => {
    started('FROM nginx:1.27\nRUN mkdir /usr/share/nginx/html/js');
    const requests = ['-d a localhost', '-d a localhost/gone', '-d a localhost/js/', '-X PUT localhost/gone'];
    expect(requests.map(statusOf)).toEqual(['405', '404', '403', '405']);
    expect(run('curl -s -d a localhost')).toMatch(/<h1>405 Not Allowed<.*\r\n<hr><center>nginx\/1\.27/);
  });

  it('httpd stops at its own signal', () => {
    started('FROM httpd\nRUN touch htdocs/a');
    const format = '{{.Config.StopSignal}}';
    expect(run(`docker inspect -f '${format}' last; docker stop app; docker wait app`)).toBe('SIGWINCH\napp\n0');
  });

  it("Alpine has its package manager's files", () => {
    const Dockerfile =
      'FROM alpine\nRUN echo /mirror >> /etc/apk/repositories\nCMD cat /etc/apk/arch /etc/apk/repositories';
    expect(started(Dockerfile)).toMatch(/\nx86_64\n\/mirror$/);
  });
});
