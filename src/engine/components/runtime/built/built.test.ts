import { describe, expect, it } from 'vitest';
import type { Pod } from '../../../../model/api/generated/types.ts';
import { restore } from '../../../index.ts';
import { giveImage, imageFrom } from '../../../testing/built-images.ts';
import { typist } from '../../../testing/typist.ts';

const HTML = '/usr/share/nginx/html';
const site = (text: string) => imageFrom('nginx:1.27', {}, { [`${HTML}/index.html`]: { text } });

describe('a built image on a node', () => {
  const { cluster, run } = typist();
  const load = (name: string, image: Parameters<typeof giveImage>[2]): string => {
    giveImage(cluster, name, image);
    return run(`kind load docker-image ${name}`);
  };
  const statusOf = (name: string) => (cluster.get('Pod', 'default', name) as Pod).status?.containerStatuses?.[0];
  const logOf = (name: string, flags: string): string => {
    run(`kubectl run ${name} --restart Never ${flags}`);
    cluster.advance(4_000);
    return cluster.logs('default', name).trimEnd();
  };

  it('serves its files with the program of its base, and is in no frame and once in a snapshot', () => {
    let frames = '';
    const stop = cluster.observe((frame) => {
      frames += JSON.stringify(frame);
    });
    const image = site('my own page');
    expect(load('site:1', image).split('\n')).toEqual(
      ['kind-control-plane', 'kind-worker'].map(
        (node) => `Image: "site:1" with ID "${image.id}" not yet present on node "${node}", loading...`,
      ),
    );
    expect(run('kind load docker-image site:1')).toContain('found to be already present on all nodes.');
    run('kubectl create deployment site --image site:1 --replicas 3; kubectl rollout status deployment site');
    stop();
    expect(frames).toContain('site:1');
    expect(frames).not.toContain('my own page');
    const snapshot = cluster.snapshot();
    expect(snapshot.shapes.filter((names) => names.includes(`${HTML}/index.html`))).toHaveLength(1);
    const copy = restore(JSON.parse(JSON.stringify(snapshot)));
    expect(copy.digest()).toBe(cluster.digest());
    expect(copy.run('kubectl exec deploy/site -- curl -s localhost').text).toContain('my own page');
    expect(run('kubectl logs deploy/site')).toContain('nginx/1.27.5');
  });

  it('stays as it was in a running container when its tag is loaded again', () => {
    load('site:1', site('a new page'));
    expect(run('kubectl exec deploy/site -- curl -s localhost')).toBe('my own page');
    run('kubectl run fresh --image site:1; kubectl wait --for condition=Ready pod/fresh');
    expect(run('kubectl exec fresh -- curl -s localhost')).toBe('a new page');
    expect(statusOf('fresh')?.imageID).toMatch(/^docker.io\/library\/import-2026-01-01@sha256:/);
  });

  it('lets command and args take the places of ENTRYPOINT and CMD', () => {
    load('say:1', imageFrom('alpine', { entrypoint: ['echo', 'entry'], cmd: ['default'] }));
    expect(logOf('plain', '--image say:1')).toBe('entry default');
    expect(logOf('args', '--image say:1 -- given')).toBe('entry given');
    expect(logOf('command', '--image say:1 --command -- echo own')).toBe('own');
  });

  it('has its user, variables, directory, modes, links and removals', () => {
    const script = 'id; pwd; echo $WORD $HOME; cat link; ls; ls /media; touch mine/a; touch a; stat -c "%a %u" mine';
    const first = {
      '/etc/passwd': { text: 'root:x:0:0::/root:/bin/sh\napp:x:100:101::/home/app:/bin/sh\n' },
      '/app/start.sh': { text: `#!/bin/sh\n${script}\n`, mode: 0o755 },
      '/app/mine': { uid: 100, mode: 0o700 },
      '/app/mine/word': { text: 'linked\n' },
      '/app/link': { link: 'mine/word' },
      '/app/old/file': { text: 'x' },
    };
    const config = { cmd: ['./start.sh'], workingDir: '/app', user: 'app', env: { WORD: 'image' } };
    load(
      'app:1',
      imageFrom('alpine', config, first, { '/app/old': { isRemoved: true }, '/media': { isRemoved: true } }),
    );
    const lines = logOf('app', '--image app:1').split('\n');
    expect(lines[0]).toMatch(/^uid=100\(app\) gid=101/);
    expect(lines.slice(1)).toEqual([
      '/app',
      'image /home/app',
      'linked',
      'link',
      'mine',
      'start.sh',
      expect.stringContaining('No such file'),
      expect.stringContaining('Permission denied'),
      '700 100',
    ]);
    expect(logOf('env', '--image app:1 --env WORD=pod --command -- printenv WORD')).toBe('pod');
  });

  it('does not run as root with an account that the model does not know of its base', () => {
    load('guest:1', imageFrom('ruby:3', { user: 'guest', cmd: ['id', '-u'] }));
    expect(logOf('guest', '--image guest:1')).toBe('1000');
  });

  it.each([
    ['denied', { cmd: ['/start.sh'] }, 'permission denied'],
    ['uncopied', { cmd: ['./server'] }, 'no such file or directory'],
    ['empty', { cmd: [] }, 'no command specified'],
    ['nobody', { user: 'ghost' }, 'no users found'],
  ])('does not start: %s', (name, config, why) => {
    load(`${name}:1`, imageFrom('alpine', config, { '/start.sh': { text: '#!/bin/sh\n' } }));
    logOf(name, `--image ${name}:1`);
    expect(JSON.stringify(statusOf(name)?.state)).toContain(why);
  });

  it('is loaded only into the nodes that are named', () => {
    giveImage(cluster, 'one:1', site('one'));
    expect(run('kind load docker-image none')).toBe('ERROR: image: "none" not present locally');
    expect(run('kind load docker-image one:1 --name x')).toBe('ERROR: no nodes found for cluster "x"');
    expect(run('kind load docker-image one:1 --nodes x')).toBe('ERROR: unknown node: "x"');
    run('kind load docker-image one:1 --nodes kind-control-plane');
    logOf('never', '--image one:1 --image-pull-policy Never');
    expect(statusOf('never')?.state?.waiting?.reason).toBe('ErrImageNeverPull');
  });
});
