import { describe, expect, it } from 'vitest';
import { createCluster, restore, type SimulatedCluster } from '../../../index.ts';
import { typeLine } from '../../../testing/typist.ts';

const booted = createCluster({ seed: 1, workers: 1 });
typeLine(booted, 'for image in alpine nginx redis; do docker rm -v $(docker create $image); done');

interface Laptop {
  readonly cluster: SimulatedCluster;
  run(line: string): string;
  /** Types without waiting for a prompt, and gives what the terminal shows in the next second. */
  press(keys: string): string;
}

function laptop(cluster = booted.fork()): Laptop {
  return {
    cluster,
    run: (line) => typeLine(cluster, line).output,
    press: (keys) => cluster.run(keys, { maxMs: 1000 }).text,
  };
}

describe('a container in the foreground', () => {
  it('is pulled, prints, and stays until it is removed', () => {
    const { run } = laptop();
    expect(run('docker run hello-world')).toMatch(
      /^Unable to find image 'hello-world:latest' locally\n.*Hello from Docker!/s,
    );
    expect(run("docker ps -al --format '{{.Image}} {{.Command}} {{.Status}} {{.Names}}'")).toMatch(
      /^hello-world "\/hello" Exited \(0\) .* ago [a-z]+_[a-z]+$/,
    );
    expect(run('docker container prune -f')).toMatch(/^Deleted Containers:\n\w{64}\n\nTotal reclaimed space: 0B$/);
  });

  it('gets its variables, directory, user, host name and input', () => {
    const { run } = laptop();
    run(`printf '\uFEFF# note\\r\\nA="1"\\r\\nB=old\\r\\nC\\r\\n' > vars; export C=3`);
    const options = '--env-file vars -e B=2 -w /x -u nobody -h box --entrypoint sh';
    expect(run(`docker run --rm ${options} alpine -c 'echo $A $B $C $PWD $(id -u) $(hostname); exit 3'; echo $?`)).toBe(
      '"1" 2 3 /x 65534 box\n3',
    );
    expect(run('echo hi | docker run --rm -i alpine cat; echo hi | docker run --rm alpine cat')).toBe('hi');
    expect(run('docker ps -aq | wc -l')).toBe('2');
  });

  it('is a shell with -it, and gets Ctrl-C as a signal without', () => {
    const { run, press } = laptop();
    expect(press('docker run -it --rm alpine')).toMatch(/\/ # $/);
    expect(press('exit 4')).toMatch(/\$ $/);
    expect(run('echo $?')).toBe('4');
    expect(press('docker run --name web nginx')).toContain('ready for start up');
    press('\x03');
    press('docker run --name nap alpine sleep 999');
    expect(press('\x03') + press('\x03') + press('\x03')).toContain('got 3 SIGTERM/SIGINTs');
    expect(run("docker ps -n 2 --format '{{.Names}} {{.State}}'")).toBe('nap running\nweb exited');
  });

  it.each([
    ['alpine nope', 127, 'exec: "nope": executable file not found in $PATH'],
    ['alpine /etc', 126, 'is a directory'],
    ['nosuchimage', 125, 'pull access denied'],
    ['Alpine', 125, 'invalid reference format'],
    ['--name kind-worker alpine', 125, 'Conflict. The container name "/kind-worker" is already in use'],
    ['-p 80:http alpine', 125, 'docker: invalid containerPort: http'],
    ['-v site:html alpine', 125, 'mount path must be absolute'],
    ['-v my/site:/html alpine', 125, 'includes invalid characters for a local volume name'],
    ['--mount type=bind,src=./none,dst=/x alpine', 125, 'bind source path does not exist: /home/user/none'],
    ['--env-file none alpine', 125, '--env-file: open none: no such file or directory'],
    ['-m 1m alpine', 125, 'Minimum memory limit allowed is 6MB'],
    ['-u ada alpine', 125, 'unable to find user ada'],
    ['--network none alpine wget -q example.com', 1, 'bad address'],
    ['--network nonesuch alpine', 125, 'network nonesuch not found'],
    ['--read-only alpine touch /a', 1, 'Read-only file system'],
    ['-v /var/run/docker.sock:/s alpine', 1, 'is not modelled'],
  ])('fails with %s', (words, status, text) => {
    const { cluster, run } = laptop();
    expect(typeLine(cluster, `docker run --rm ${words}`)).toEqual({ status, output: expect.stringContaining(text) });
    expect(run('docker ps -aq | wc -l')).toBe('2');
  });
});

describe('a published port', () => {
  it('leads to one container, for as long as that runs', () => {
    const { run } = laptop();
    run('docker run -d --name web -p 127.0.0.1:8080:80 nginx');
    expect(run('curl -s localhost:8080')).toContain('Welcome to nginx!');
    expect(run('docker logs --tail 1 web; docker port web')).toMatch(
      /^172\.17\.0\.1 .*"GET \/ .*\n80\/tcp -> 127\.0\.0\.1:8080$/,
    );
    expect(run('docker run -d -p 8080:80 nginx')).toContain('Bind for 0.0.0.0:8080 failed: port is already allocated');
    expect(run('kubectl proxy --port 8080')).toContain('address already in use');
    expect(run('docker stop web; curl localhost:8080')).toContain('curl: (7)');
    expect(run('docker run -dP --name any nginx >/dev/null; docker ps -l --format {{.Ports}}')).toBe(
      '0.0.0.0:32768->80/tcp, [::]:32768->80/tcp',
    );
  });

  it('cuts the connection if the server has another port, or listens only on localhost', () => {
    const { run } = laptop();
    run('docker run -d -p 8081:81 nginx');
    run("echo 'server { listen 127.0.0.1:80; return 200 hi; }' > site.conf");
    run('docker run -d --name local -p 8082:80 -v ./site.conf:/etc/nginx/conf.d/default.conf nginx');
    expect(run('curl localhost:8081; curl localhost:8082')).toMatch(/^(curl: \(52\) Empty reply from server\n?){2}$/);
    expect(run('docker exec local curl -s localhost')).toBe('hi');
  });
});

it("shares the laptop's files in both directions, and keeps volumes", () => {
  const { run } = laptop();
  run(
    'mkdir site; echo one > site/index.html; docker run -d --name web -p 80:80 -v ./site:/usr/share/nginx/html:ro nginx',
  );
  expect(run('curl localhost; echo two > site/index.html; curl localhost')).toBe('one\ntwo');
  expect(run('docker exec web touch /usr/share/nginx/html/a')).toContain('Read-only file system');
  expect(run('docker run --rm -v $PWD/site:/out alpine sh -c "echo three > /out/index.html"; curl localhost')).toBe(
    'three',
  );
  run('docker run --name first -v conf:/etc/nginx nginx true');
  expect(run('docker run --rm -v conf:/c -v /anonymous alpine ls /c/nginx.conf; docker volume ls -q')).toBe(
    '/c/nginx.conf\nconf',
  );
  expect(run('docker volume rm conf')).toContain('volume is in use');
  expect(run('docker rm first; docker volume rm conf; docker volume ls -q')).toBe('first\nconf');
});

it('stops a container that ignores SIGTERM after ten seconds, and starts it again with its files and its log', () => {
  const { cluster, run } = laptop();
  run(`docker run -d --name nap alpine sh -c 'echo . >> /starts; wc -l < /starts; sleep 999'`);
  const before = cluster.now;
  expect(run('docker stop nap; docker wait nap')).toBe('nap\n137');
  expect(Math.round((cluster.now - before) / 1000)).toBe(10);
  expect(run('docker cp -q nap:/starts .; cat starts')).toBe('.');
  expect(run('docker start nap; docker restart -t 0 nap; docker logs nap')).toBe('nap\nnap\n1\n2\n3');
  expect(run("docker exec -e A=1 -w /tmp nap sh -c 'echo $A $PWD'; docker exec nap nope; echo $?")).toMatch(
    /^1 \/tmp\nOCI .*\n127$/,
  );
  expect(run('docker rm nap')).toContain('container is running');
  expect(run('docker rm -f nap; docker logs nap')).toBe('nap\nError response from daemon: No such container: nap');
});

it('follows a log to its end, and restarts by a policy', () => {
  const { run } = laptop();
  expect(run(`docker logs -f $(docker run -d alpine sh -c 'echo a; sleep 3; echo b')`)).toBe('a\nb');
  run(`docker run -d --name crash --restart on-failure:2 alpine sh -c 'echo up; exit 1'; sleep 2`);
  expect(run("docker logs crash; docker inspect -f '{{.RestartCount}} {{.State.Status}}' crash")).toBe(
    'up\nup\nup\n2 exited',
  );
});

it("resolves names only within a user's network, and never the cluster's", () => {
  const { run } = laptop();
  run(
    'docker network create shop; docker run -d --name db --network shop redis; docker run -d --name other alpine sleep 999',
  );
  expect(run('docker run --rm --network shop redis redis-cli -h db ping')).toBe('PONG');
  expect(run('docker exec other nc -z -w 1 172.19.0.2 6379 || docker exec other ping -c 1 db')).toContain(
    'bad address',
  );
  expect(run('docker network connect shop other; docker exec other nc -z db 6379; echo $?')).toBe('0');
  expect(run('docker exec other nslookup kubernetes.default.svc.cluster.local')).toContain('NXDOMAIN');
  expect(run('docker network rm shop')).toContain('has active endpoints');
});

it('runs a built image by its ENTRYPOINT, CMD and USER, and keeps it when its tag moves on', () => {
  const { run } = laptop();
  const build = (word: string): string =>
    run(
      `printf 'FROM alpine\\nRUN adduser -D bob\\nUSER bob\\nENTRYPOINT ["echo"]\\nCMD ["${word}"]' > Dockerfile; docker build -q -t say .`,
    );
  const id = build('one');
  expect(run('docker run --name old say; docker run --rm say other; docker run --rm --entrypoint whoami say')).toBe(
    'one\nother\nbob',
  );
  expect(run("docker run --rm -u root --entrypoint '' say printenv HOME")).toBe('/root');
  build('two');
  expect(run('docker start -a old; docker ps -l --format {{.Image}}; docker run say')).toBe(
    `one\n${id.slice(7, 19)}\ntwo`,
  );
});

it('goes on alike in a fork, after JSON, and without the cluster', () => {
  const { cluster, run, press } = laptop();
  run('mkdir site; docker run -d -p 80:80 -v ./site:/usr/share/nginx/html nginx');
  press(`docker run --rm -v ./site:/s alpine sh -c 'sleep 3; hostname > /s/index.html'`);
  const copies = [cluster.fork(), restore(JSON.parse(JSON.stringify(cluster.snapshot()))), cluster];
  const [page, ...others] = copies.map((copy) => {
    copy.advance(5000);
    return laptop(copy).run('curl localhost');
  });
  expect(page).toMatch(/^\w{12}$/);
  expect(others).toEqual([page, page]);
  expect(run('kind delete cluster 2>/dev/null; curl localhost; docker ps --format {{.Image}}')).toBe(`${page}\nnginx`);
});

it('works beside a cluster in a cloud, whose nodes are no containers', () => {
  const { run } = laptop(createCluster({ seed: 1, workers: 1, profile: 'cloud' }));
  run('docker run -d --name web -p 8080:80 nginx');
  expect(run('docker ps --format {{.Names}}; curl -so /dev/null -w %{http_code} localhost:8080')).toBe('web\n200');
  expect(run('docker run --rm --add-host shop:host-gateway nginx curl -s shop:8080')).toContain('Welcome to nginx!');
});

it("runs a Node.js app from the laptop's files, which begins anew when its container does", () => {
  const { run } = laptop();
  const app = `let count = 0;
    const server = require("http").createServer((_, response) => response.end(String(++count))).listen(3000);
    process.on("SIGTERM", () => server.close(() => console.log("closed")));`;
  run(`echo '${app.replaceAll('\n', '')}' > app.js`);
  run('docker run -d --name app -p 80:3000 -v .:/app -w /app node:22-alpine node app.js; sleep 1');
  expect(run('curl localhost; curl localhost; echo')).toBe('12');
  expect(run('docker stop app; docker wait app; docker logs app')).toBe('app\n0\nclosed');
  expect(run('docker start app; sleep 1; curl localhost; echo')).toBe('app\n1');
});
