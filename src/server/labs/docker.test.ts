import { describe, expect, it } from 'vitest';
import { contextsOf } from '../../labs/builds.ts';
import { isEndless } from '../../labs/purposes.ts';
import { check, sh } from './test-check.ts';

const SITE = {
  'site/Dockerfile': 'FROM nginx:1.27\nCOPY . /usr/share/nginx/html\n',
  'site/.dockerignore': 'Dockerfile\ndrafts\n',
  'site/index.html': 'Welcome to the atlas\n',
  'site/maps/north.html': 'North\n',
  'site/drafts/south.html': 'South\n',
  'site/.env': 'TOKEN=1\n',
  'site/tls.key': 'private\n',
};

describe('Docker in a lab', () => {
  it.each([
    ['docker build -t web .', ['']],
    ['sudo docker buildx build --load ./app/ --build-arg "A=b c" -t web', ['app']],
    ['minikube image build -f Dockerfile.dev --tag=web app', ['app']],
    ['docker build - < Dockerfile', []],
    ['docker run web build .', []],
  ])('%s builds from %j', (command, contexts) => expect(contextsOf(command)).toEqual(contexts));

  it.each([
    ['docker run --rm -p 80:80 nginx', true],
    ['docker run -p 80:80 -d nginx', false],
    ['docker run --rm alpine date', false],
    ['docker stats --no-stream', false],
  ])('%s runs until it is stopped: %s', (command, runs) => expect(isEndless(command)).toBe(runs));

  it('builds a listed folder, and plays and counts the commands, inline ones too', async () => {
    const { code, text } = await check(
      {
        ...SITE,
        'lab.yaml': 'lab: 1\nfiles: [{ site: [Dockerfile, .dockerignore, index.html, maps/north.html] }]\n',
        'index.md': [
          '`docker build -t atlas:1 site`\n\n',
          sh('docker run -p 9090:80 atlas:1'),
          sh('curl -s localhost:9090 | grep atlas'),
          sh('kind load docker-image atlas:1\nkubectl run atlas --image=atlas:1'),
          sh('kubectl exec atlas -- cat /usr/share/nginx/html/maps/north.html'),
        ].join(''),
      },
      { strict: true },
    );
    expect(text).toContain('6 of 6 commands');
    expect(text).not.toMatch(/note|assumed/);
    expect(code).toBe(0);
  });

  it('lets a server run in the foreground without a port, and stops any other container that does not end', async () => {
    const page =
      sh('docker run --name web nginx') + sh('docker exec web curl -s localhost') + sh('docker run alpine sleep 9999');
    const { text } = await check({ 'index.md': page });
    expect(text.match(/^.*does not end, and was stopped/gm)).toEqual([expect.stringContaining('sleep 9999')]);
    expect(text).toContain('2 of 3 commands');
  });

  it('has an image that exists on its nodes, under any tag if it names none', async () => {
    const settings = 'lab: 1\nimages: { "atlas:1": exists, acme/maps: exists }\n';
    const page = sh(
      [
        'docker exec kind-worker crictl images | grep atlas',
        'kubectl run atlas --image=atlas:1',
        'kubectl run maps --image=acme/maps:2',
        'kubectl wait --for=condition=Ready pods --all',
        "kubectl get events | grep -c 'already present' | grep -x 2",
      ].join('\n'),
    );
    expect((await check({ 'lab.yaml': settings, 'index.md': page })).text).toContain('5 of 5 commands');
  });

  it('copies nothing unlisted, and offers a list without private files', async () => {
    const page = sh('docker build -t atlas site\ndocker run -d --name kiosk -p 81:80 atlas\ndocker logs kiosk');
    const { code, text } = await check({ ...SITE, 'index.md': page });
    expect(text).toContain('files: [{ site: [".dockerignore", Dockerfile, index.html, maps/north.html] }]');
    expect(text).toContain('2 later problems follow from it');
    expect(code).toBe(1);
  });

  it('notes the files that a successful build has gone without', async () => {
    const settings = 'lab: 1\nfiles: [{ site: [Dockerfile, .dockerignore, index.html] }]\n';
    const { code, text } = await check({ ...SITE, 'lab.yaml': settings, 'index.md': sh('cd site\ndocker build .') });
    expect(text).toContain('files: [{ site: [maps/north.html] }]');
    expect(code).toBe(0);
  });

  it('does not take a limit of the model for the failure that a page announces', async () => {
    const { code, text } = await check({ 'index.md': `This fails with an error:\n\n${sh('docker export web')}` });
    expect(text).toContain('skip: true');
    expect(code).toBe(1);
  });

  it('saves the blocks that a build reads without naming them', async () => {
    const { code, text } = await check({
      'index.md': [
        `Put this into \`style.css\`, for the Node.js app:\n\n${sh('p { color: teal }', 'css')}`,
        `The recipe copies style.css:\n\n${sh('FROM alpine:3.20\nCOPY style.css /', 'dockerfile')}`,
        sh('docker build -t styles .\ndocker run --rm styles grep teal /style.css'),
        sh('sudo apt-get install docker-ce\ndocker run hello-world'),
      ].join(''),
    });
    expect(text).toContain('3 of 3 commands');
    expect(code).toBe(0);
  });
});
