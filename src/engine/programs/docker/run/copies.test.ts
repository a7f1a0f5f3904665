import { describe, expect, it } from 'vitest';
import { perform } from '../../../cluster.ts';
import { typist } from '../../../testing/typist.ts';

const { cluster, run } = typist();
run('docker run -d --name web -m 64m -e COLOUR=teal nginx; sleep 1');

describe('docker commit', () => {
  it('keeps what a container has written and removed, and its configuration', () => {
    run("docker exec web sh -c 'cd /usr/share/nginx/html; echo mine > index.html; rm 50x.html'");
    expect(run('docker commit -c "WORKDIR /usr/share/nginx/html" web mine:1')).toMatch(/^sha256:\w{64}$/);
    expect(run("docker run --rm mine:1 sh -c 'ls; echo $COLOUR'")).toBe('index.html\nteal');
    expect(run('docker run -d -p 81:80 mine:1 >/dev/null; sleep 1; curl -s localhost:81')).toBe('mine');
  });

  it('takes a container that has ended, and another command', () => {
    run("docker run --name once alpine sh -c 'echo kept > /note'");
    expect(run(`docker commit -c 'CMD ["cat", "/note"]' once note >/dev/null; docker run --rm note`)).toBe('kept');
    expect(run('docker commit once Note')).toContain('must be lowercase');
    expect(run('docker commit -c "EXPOSE web" once note')).toContain('invalid containerPort: web');
  });
});

describe('docker save', () => {
  it('writes an archive for docker load and for the nodes', () => {
    run('docker tag nginx saved:1; docker tag nginx saved:2');
    expect(run('docker save saved')).toContain('cowardly refusing');
    run('docker save -o all.tar saved; docker save saved:2 | gzip > two.tgz; docker rmi saved:1 saved:2');
    expect(run('docker load < two.tgz')).toBe('Loaded image: saved:2');
    expect(run('docker load -i all.tar')).toBe('Loaded image: saved:1\nLoaded image: saved:2');
    expect(run('kind load image-archive all.tar; docker exec kind-worker crictl images | grep -c saved')).toBe('2');
  });

  it('says what is missing', () => {
    expect(run('docker save -o none.tar none')).toContain('No such image: none:latest');
    expect(run('docker load -i none.tar')).toContain('no such file or directory');
    expect(run('echo text | docker load')).toContain('is not modelled');
  });
});

it("shows a container's processes and what they use", () => {
  expect(run('docker top web')).toMatch(/^UID +PID .* CMD\nroot +1 .*nginx: master process/);
  expect(run('docker stats --no-stream web')).toMatch(
    /^CONTAINER ID +NAME .*\n\w{12} +web +[\d.]+% +[\d.]+MiB \/ 64MiB/,
  );
  expect(run("docker stats --no-stream --format '{{.Name}}'")).toMatch(/they are left out\n(.*\n)*web$/);
});

it('asks for a password, and does not show it', () => {
  cluster.run('docker login -u ada', { maxMs: 1000 });
  expect(cluster.terminal('1', 0).wantsPassword).toBe(true);
  perform(cluster, { act: 'type', terminal: '1', text: 'sesame\n' });
  cluster.advance(1000);
  const { text, wantsPassword } = cluster.terminal('1', 0);
  expect(text).toContain('Password: \nLogin Succeeded');
  expect(wantsPassword).toBeUndefined();
});
