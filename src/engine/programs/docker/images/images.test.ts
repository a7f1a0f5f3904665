import { describe, expect, it } from 'vitest';
import type { Node, Pod } from '../../../../model/api/generated/types.ts';
import { restore, type SimulatedCluster } from '../../../index.ts';
import { giveImage, imageFrom } from '../../../testing/built-images.ts';
import { typeLine, typist } from '../../../testing/typist.ts';

const site = (text: string) => imageFrom('nginx:1.27', {}, { '/usr/share/nginx/html/index.html': { text } });
const [ONE, TWO] = [site('one'), site('two')];
const short = ({ id }: { id: string }): string => id.slice(7, 19);

const { cluster: booted } = typist({
  images: { 'timetable:3': { inherit: true }, 'example/ferry': { ports: [7000] } },
});
giveImage(booted, 'me/hello:1', ONE);

function laptop(cluster: SimulatedCluster = booted.fork()) {
  const run = (line: string): string => typeLine(cluster, line).output;
  const statusOf = (name: string) => (cluster.get('Pod', 'default', name) as Pod).status?.containerStatuses?.[0];
  /** What a new pod serves, or why it does not start. */
  const start = (name: string, flags: string): string => {
    run(`kubectl run ${name} --image ${flags}; sleep 6`);
    const { reason, message } = statusOf(name)?.state?.waiting ?? {};
    return reason ? `${reason}: ${message}` : run(`kubectl exec ${name} -- curl -s localhost`);
  };
  return { cluster, run, statusOf, start };
}

const LOGIN = 'echo secret-word | docker login -u me --password-stdin';

describe("the laptop's images", () => {
  it('are tagged, listed, inspected and removed', () => {
    const { cluster, run } = laptop();
    run('docker tag me/hello:1 hello');
    expect(run('docker images').split('\n')).toEqual([
      'IMAGE          ID             DISK USAGE   CONTENT SIZE   EXTRA',
      `hello:latest   ${short(ONE)}        261MB         72.4MB`,
      `me/hello:1     ${short(ONE)}        261MB         72.4MB`,
    ]);
    expect(run('docker image ls --format "{{.Repository}} {{.Tag}}" -f "reference=me/*"')).toBe('me/hello 1');
    expect(run('docker inspect -f "{{.Config.Cmd}} {{index .RepoDigests 0}}" hello')).toBe(
      `[nginx -g daemon off;] me/hello@${ONE.digest}`,
    );
    expect(run('docker history --format "{{.CreatedBy}}" hello')).toBe('COPY . . # buildkit\nFROM nginx:1.27');
    expect(run(`docker rmi ${short(ONE)}`)).toContain(
      '(must be forced) - image is referenced in multiple repositories',
    );
    expect(run('docker rmi hello')).toBe('Untagged: hello:latest');
    giveImage(cluster, 'me/hello:1', TWO);
    expect(run('docker images -q; docker images -qf dangling=true')).toBe(`${short(TWO)}\n${short(ONE)}`);
    expect(run('docker image prune -f')).toBe(`Deleted Images:\ndeleted: ${ONE.id}\n\nTotal reclaimed space: 3B`);
    run('docker create me/hello:1');
    expect(run('docker rmi me/hello:1')).toMatch(/unable to delete me\/hello:1 .* is using its referenced image/);
    expect(run('docker container prune -f > /dev/null; docker rmi me/hello:1')).toBe(
      `Untagged: me/hello:1\nDeleted: ${TWO.id}`,
    );
  });

  const { run } = laptop();
  it.each([
    ['docker tag none x', 'Error response from daemon: No such image: none:latest'],
    ['docker tag me/hello:1 Hello', '"Hello" is not a valid repository/tag'],
    ['docker tag me/hello:1', "'docker tag' requires 2 arguments"],
    ['docker push me/hello', 'tag does not exist: me/hello:latest'],
    ['docker push me/hello:1', 'push access denied'],
    [`${LOGIN}; docker tag me/hello:1 hello:1; docker push hello:1`, 'push access denied'],
    ['docker tag me/hello:1 you/hello:1; docker push you/hello:1', 'push access denied'],
    ['docker logout; docker push me/hello:1', 'push access denied'],
    [
      'docker pull me/hello:1',
      "pull access denied for me/hello, repository does not exist or may require 'docker login'",
    ],
    ['docker pull nginx:1.161', 'failed to resolve reference "docker.io/library/nginx:1.161"'],
    ['docker images -f colour=red', "invalid filter 'colour'"],
    ['docker login --password-stdin', 'requires --username'],
    ['true | docker login', 'non-TTY'],
  ])('refuse %s', (line, error) => {
    expect(run(`${line} || echo failed`)).toMatch(/failed$/);
    expect(run(line)).toContain(error);
  });

  it('asks for a password without showing or keeping it', () => {
    const { cluster, run } = laptop();
    const { text } = cluster.run('docker login\nme\nsecret-word');
    expect(text).toContain('Username: me\nPassword: \nLogin Succeeded');
    expect(JSON.stringify(restore(cluster.snapshot()).snapshot())).not.toContain('secret-word');
    expect(run('docker push -q me/hello:1')).toBe('docker.io/me/hello:1');
  });
});

describe('a registry', () => {
  it('serves what was pushed, by tag and by digest, and a node downloads only what it lacks', () => {
    const { cluster, run, start, statusOf } = laptop();
    expect(start('early', 'me/hello:1')).toMatch(/ErrImagePull.*pull access denied/);
    expect(run(`${LOGIN}; docker push me/hello:1`)).toMatch(/: Pushed\n.*: Mounted from library\/nginx\n1: digest: /);
    expect(start('missing', 'me/hello:2')).toContain('docker.io/me/hello:2: not found');
    expect(start('first', 'me/hello:1')).toBe('one');
    expect(statusOf('first')?.imageID).toBe(`docker.io/me/hello@${ONE.digest}`);

    giveImage(cluster, 'me/hello:1', TWO);
    expect(run('docker push me/hello:1')).toContain('Layer already exists');
    expect(start('stale', 'me/hello:1')).toBe('one');
    expect(start('fresh', 'me/hello:1 --image-pull-policy Always')).toBe('two');
    expect(run('kubectl events --for pod/fresh')).toMatch(/Successfully pulled image "me\/hello:1" in 3\d\dms/);
    expect(run('kubectl exec first -- curl -s localhost')).toBe('one');
    expect(start('pinned', `me/hello@${ONE.digest}`)).toBe('one');
    expect(run('ssh kind-worker crictl images hello').replace(/ +/g, ' ').split('\n').slice(1)).toEqual([
      `docker.io/me/hello 1 ${TWO.id.slice(7, 20)} 72.4MB`,
      `docker.io/me/hello <none> ${ONE.id.slice(7, 20)} 72.4MB`,
    ]);

    const listed = (): string => JSON.stringify((cluster.get('Node', null, 'kind-worker') as Node).status?.images);
    cluster.advance(20_000);
    expect(listed()).toContain(`["docker.io/me/hello@${TWO.digest}","docker.io/me/hello:1"]`);
    run('kubectl delete pod early missing --wait=false');
    expect(run('ssh kind-worker crictl rmi me/hello:1')).toBe('Deleted: docker.io/me/hello:1');
    cluster.advance(20_000);
    expect(listed()).not.toContain('me/hello:1');
    expect(run('docker rmi me/hello:1 > /dev/null; docker pull me/hello:1')).toContain(`Digest: ${TWO.digest}`);
  });

  it('exists wherever somebody pushes, also for an image of the catalogue, and outlives the cluster', () => {
    const { cluster, run } = laptop();
    run('docker pull nginx; docker tag nginx registry.example.com/web:1; docker push registry.example.com/web:1');
    run('kind delete cluster; kind create cluster --wait 60s; sleep 10');
    const { start } = laptop(restore(JSON.parse(JSON.stringify(cluster.snapshot()))));
    expect(start('web', 'registry.example.com/web:1')).toContain('Welcome to nginx');
    expect(start('other', 'registry.example.com/other:1')).toContain('other:1: not found');
  });
});

describe('a node', () => {
  it('pulls :latest although it was loaded, and keeps its images over a reboot', () => {
    const { cluster, run, start } = laptop();
    run('docker tag me/hello:1 me/hello; kind load docker-image me/hello');
    expect(start('latest', 'me/hello')).toMatch(/ErrImagePull.*pull access denied/);
    cluster.inject({ kind: 'node-reboot', target: 'kind-worker' });
    cluster.advance(90_000);
    expect(start('present', 'me/hello --image-pull-policy IfNotPresent')).toBe('one');
    run('docker tag me/hello nginx; kind load docker-image nginx');
    expect(start('taken-back', 'nginx')).toContain('Welcome to nginx');
  });

  it("has the images that the cluster's options name, but no tag that is made up", () => {
    const { run, start, statusOf } = laptop();
    run('kubectl run timetable --image timetable:3 --image-pull-policy Never; sleep 3');
    expect(statusOf('timetable')?.ready).toBe(true);
    expect(start('ferry', 'example/ferry:does-not-exist')).toContain('not found');
  });

  it('of minikube gets images by load, by build and through docker-env', () => {
    const { run, start } = laptop();
    run('minikube start; mkdir app; echo "FROM nginx:1.27" > app/Dockerfile; echo built > app/index.html');
    run('echo "COPY index.html /usr/share/nginx/html/" >> app/Dockerfile');
    expect(run('minikube image load me/hello:1 none:1')).toContain("The image 'none:1' was not found");
    run('minikube image build -t direct:1 app; minikube image pull busybox');
    run('eval $(minikube docker-env); docker build -q -t shared:1 app; docker tag shared:1 gone:1; docker rmi gone:1');
    expect(run('docker images --format "{{.Repository}}" | grep -c "^registry.k8s.io/pause$"')).toBe('1');
    expect(run('docker ps')).toContain('is not modelled');
    expect(run('eval $(minikube docker-env -u); docker images --format "{{.Repository}}"')).toBe('me/hello');
    expect(run('minikube image ls | grep "library\\|me/"').split('\n')).toEqual([
      'docker.io/me/hello:1',
      'docker.io/library/shared:1',
      'docker.io/library/direct:1',
      'docker.io/library/busybox:latest',
    ]);
    expect(['me/hello:1', 'direct:1', 'shared:1'].map((image, at) => start(`p${at}`, image))).toEqual([
      'one',
      'built',
      'built',
    ]);
    run('minikube image rm me/hello:1');
    expect(start('never', 'me/hello:1 --image-pull-policy Never')).toContain('ErrImageNeverPull');
  });
});

it('a registry on the laptop takes no push while its container is stopped', () => {
  const { run } = laptop();
  const push = 'docker push localhost:5001/hello:1';
  run('docker run -d --name store -p 5001:5000 registry:2; docker tag me/hello:1 localhost:5001/hello:1');
  run('docker stop store');
  expect(run(push)).toContain('5001: connect: connection refused');
  run('docker start store');
  expect(run(push)).toContain('1: digest: sha256:');
});
