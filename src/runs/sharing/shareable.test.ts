// @module-tag slow

import { describe, expect, it } from 'vitest';
import { encodeBase64, hash32 } from '../../engine/cluster.ts';
import { bySuite } from '../../engine/testing/effort.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import { passwordComment } from '../../model/network/password-fields.ts';
import type { Act } from '../../model/protocol/act.ts';
import type { Run } from '../../model/runs/run.ts';
import { type Shareable, withNewHashes } from '../../model/runs/sharing.ts';
import { decodeBase64 } from '../../model/text/base64.ts';
import { runUpToHere } from '../saving/run-of.ts';
import { open, Player } from '../saving/test-runs.ts';
import type { Observation } from './observe.ts';
import { privateIn, shareable } from './shareable.ts';
import { OTHER_WAYS, SECRET_WAYS } from './test-ways.ts';

function played(steps: readonly (Act | string)[], ms = 1_000): Player {
  const player = new Player({ seed: 1, workers: 1 });
  for (const step of steps)
    if (typeof step === 'string') player.type(step, ms);
    else player.act(step, ms);
  return player;
}

const shared = (player: Player): Shareable => shareable({ run: runUpToHere(player.history) });

/** All that a determined reader finds: the text, and what any stretch of it gives as base64, twice over. */
function readable(text: string, depth = 2): string {
  if (depth === 0) return text;
  const words = text.replace(/\\n +/g, '').match(/[A-Za-z0-9+/]{8,}/g) ?? [];
  const inner = words.flatMap((word) => [0, 1, 2, 3].map((skipped) => decodeBase64(word.slice(skipped))));
  return `${text}\n${readable(inner.join('\n'), depth - 1)}`;
}

const contentOf = (run: Run): string => readable(JSON.stringify(run));
const secretsIn = ({ cluster }: Player): string[] =>
  cluster.list('Secret', 'default').map(({ metadata }) => metadata.name ?? '');

const WAYS = Object.entries({ ...SECRET_WAYS, ...OTHER_WAYS });
const DATABASE = 'kubectl create deployment postgres --image=postgres:17';

describe.each(WAYS)('%s', (title, way) => {
  it('gives away no value, and renames nothing that is called the same', () => {
    const run = runUpToHere(played([DATABASE, ...way('one', 'postgres'), ...way('two', `Zq7'a $&x"Kvw9`)]).history);
    const { run: safe, changes } = shareable({ run });
    expect(safe.inputs[0]).toEqual(run.inputs[0]);
    const rest = contentOf({ ...safe, inputs: safe.inputs.slice(1), choices: {}, ending: {} });
    expect(rest.match(/[ -~]{0,60}(postgres|Zq7|Kvw9)/g)).toBeNull();
    const { report, player } = open(safe);
    expect(report).toEqual({});
    if (!(title in SECRET_WAYS)) return;
    expect(changes).toBeUndefined();
    expect(secretsIn(player)).toEqual(expect.arrayContaining(['one', 'two']));
  });
});

it.each([1, 2, 3, 4, 5, 6])('seed %i: random ways with random values leave none of them', (seed) => {
  let draws = 0;
  const pick = <One>(all: ArrayLike<One>): One => all[(hash32(`${seed} ${draws++}`) >>> 0) % all.length] as One;
  const letters = (from: string, count: number): string => Array.from({ length: count }, () => pick(from)).join('');
  const cores = Array.from({ length: 8 }, () => letters('bcdfghjkmnpqrstvwxz', 7));
  const steps = cores.flatMap((core, i) =>
    pick(WAYS)[1](`s${i}`, pick([core, `${core}${letters('0123456789', 3)}`, `A${letters('!@%^*+~é', 3)}${core}`])),
  );
  const player = played(steps);
  const { run, changes } = shared(player);
  const content = contentOf(run);
  expect(cores.filter((core) => content.includes(core))).toEqual([]);
  // A stand-in may be accepted where the value was not, and then the user is told.
  const isSame = `${secretsIn(open(run).player)}` === `${secretsIn(player)}`;
  expect(isSame).toBe(changes?.differences === undefined);
  expect(shareable({ run }).replaced).toEqual([]);
});

const create = (value: string, name = 'db'): string =>
  `kubectl create secret generic ${name} --from-literal=a=${value}`;

it('names the Secrets, lists the other occurrences, and keeps the real values for an explicit choice', () => {
  const { replaced, others, withSecrets } = shared(played([DATABASE, create('postgres'), 'docker login -p Tr0ub4dor']));
  expect(replaced).toEqual([
    { is: 'secret', name: 'db' },
    { is: 'login', name: 'docker login' },
  ]);
  expect(others).toEqual([DATABASE]);
  expect(contentOf(withSecrets)).toMatch(/a=postgres.*Tr0ub4dor/);
});

it('a run without Secrets leaves as it is, whatever its keys are called', () => {
  const run = runUpToHere(played(['kubectl create configmap secret --from-literal=password=Tr0ub4dor']).history);
  expect(shareable({ run })).toMatchObject({ run, replaced: [] });
});

it('an object that is called like a database client is no login', () => {
  const lines = [`kubectl patch deployment mongo -p '{"spec":{"replicas":"many"}}'`, 'kubectl logs deploy/mysql -pf'];
  expect(shared(played(lines)).replaced).toEqual([]);
});

it('a .env file is listed, and keeps the settings that its app needs', () => {
  const settings = 'PORT=3000\nNODE_ENV=production\nDB_HOST=db1\nCACHE=redis://cache:6379\nMODE=fancy\n';
  const files = { '.env': `${settings}API_KEY=real\nOTHER=letmein\nPIN=1234\n`, 'app.js': "mode === 'fancy'" };
  const { run, replaced } = shared(played([{ act: 'copyFiles', terminal: '1', files }, 'cat .env app.js']));
  expect(Object(run.inputs[0]?.input).files['.env']).toBe(
    `${settings}API_KEY=standin1\nOTHER=standin2\nPIN=standin3\n`,
  );
  expect(replaced).toEqual([{ is: 'login', name: '.env' }]);
});

it('a cookie gets a stand-in, unless it is a plain word or the cluster has made it up', () => {
  const player = played(['openssl rand -hex 12']);
  const [made] = /[\da-f]{24}/.exec(player.cluster.terminal('1').text) ?? [];
  player.type(`curl localhost:9 -b 'theme=dark; id=${made}; session=Tr0ub4dor' -H 'Cookie: a=Zq7Kvw9'`);
  expect(contentOf(shared(player).run)).toContain(`theme=dark; id=${made}; session=standin1' -H 'Cookie: a=standin2'`);
});

it("only a form's password fields get stand-ins, also when it is sent again", () => {
  const line = "curl localhost:9 --data-binary 'user=admin&word=admin'";
  const { run, replaced } = shared(played([line + passwordComment(['word']), line]));
  expect(JSON.stringify(run.inputs).match(/user=admin&word=standin1/g)).toHaveLength(2);
  expect(replaced).toEqual([{ is: 'login', name: 'Browser' }]);
});

it('a value is found in base64 at any alignment', () => {
  const around = ['', 'a', 'ab'].map((before) => `echo x/${encodeBase64(`${before} key Tr0ub4dor and more`)}`);
  expect(contentOf(shared(played([create('Tr0ub4dor'), ...around])).run)).not.toContain('Tr0ub4dor');
});

it('a database and its client get the same stand-in', () => {
  const login = 'kubectl exec deploy/cache -- redis-cli -a secret get a';
  const start = 'kubectl create deployment cache --image=redis:7 -- redis-server --requirepass secret';
  const { run, changes } = shared(played([create('secret'), start, login], 20_000));
  expect(JSON.stringify(run.inputs)).toMatch(/create secret .*a=standin1.*requirepass standin1.*-a standin1/);
  expect(changes).toBeUndefined();
});

it('says so if the run behaves differently with stand-ins', () => {
  const check = `kubectl get secret db -o jsonpath='{.data.a}' | base64 -d | grep Tr0u`;
  expect(shared(played([create('Tr0ub4dor'), check])).changes?.missed).toHaveLength(1);
});

it('leaves alone what the cluster has made up, and what a lesson has', () => {
  const player = played([
    'kubectl create token default',
    create('$(openssl rand -hex 12)'),
    create('lesson', 'theirs'),
  ]);
  const [token] = /eyJ\S+/.exec(player.cluster.terminal('1').text) ?? [];
  player.type(`kubectl --token ${token} auth whoami`);
  const published = { stops: [{ do: [create('lesson', 'theirs')] }] };
  expect(shareable({ run: runUpToHere(player.history), published }).replaced).toEqual([]);
});

it("leaves out what comes after the shown moment, and a branch's name", () => {
  const player = played(['kubectl run early --image=nginx', 'kubectl run later --image=nginx']);
  player.history.tree.rename(player.history.branch, 'later');
  player.history.seek((player.history.script.inputs[1]?.at ?? 0) - 1);
  for (const { run } of [shared(player), shareable({ run: player.save() })]) {
    expect(contentOf(run)).toContain('early');
    expect(contentOf(run)).not.toContain('later');
    expect(open(run).report).toEqual({});
  }
});

it('leaves out unread files, and keeps the directory that a command enters', () => {
  const files = { 'app/notes.txt': 'private', 'app/web/pod.txt': 'public', 'other/plan.txt': 'private' };
  const { run, changes } = shared(
    played([{ act: 'copyFiles', terminal: '1', files }, 'cd other', 'cat ~/app/web/pod.txt']),
  );
  expect(Object(run.inputs[0]?.input).files).toEqual({ 'app/web/pod.txt': 'public', 'other/.keep': '' });
  expect(changes).toBeUndefined();
});

it('for a class, a command is looked through before it has run, and earlier replays give the same result', () => {
  const player = played([]);
  const known: Observation[] = [];
  for (const line of [DATABASE, 'for v in postgres; do :; done', create('$v')]) {
    player.type(line, 0);
    const request = { run: runUpToHere(player.history), isLive: true };
    expect(shareable(request, known)).toEqual(shareable(request));
    player.history.advanceTo(player.cluster.now + 1_000);
  }
  expect(contentOf(shareable({ run: runUpToHere(player.history), isLive: true }, known).run)).toContain('in standin1;');
});

it("a saved file's Secrets are also those of its drafts and unread files", () => {
  const [draft, file] = ['draft', 'file'].map(
    (name) => `kind: Secret\nmetadata: { name: ${name} }\nstringData:\n  a: b1\n`,
  );
  const run = played([{ act: 'saveFile', path: 'a.yaml', text: `${file}` }]).save();
  expect(privateIn(run, [`${draft}`]).map(({ name }) => name)).toEqual(['draft', 'file']);
});

describe('names', () => {
  const placesIn = ({ cluster }: Player): string[] =>
    (cluster.list('Pod', 'default') as Pod[]).map(({ metadata, spec }) => `${metadata.name} ${spec.nodeName}`).sort();

  it.each(bySuite({ ci: [2], long: [1, 2, 3] }))(
    'seed %i: pods keep their suffixes and nodes, and no hash of a replaced value leaves',
    (seed) => {
      const player = new Player({ seed, workers: 3 });
      player.type(`kubectl create deployment web --image=nginx --replicas=${seed + 1}`, 5_000);
      player.type(DATABASE, 5_000);
      for (let change = 0; change < seed; change++) {
        player.type(create(`Tr0ub4dor${change}`, `db${change}`));
        player.type(`kubectl set env deploy/web URL=postgres://app:Tr0ub4dor${change}@postgres/app`, 40_000);
        player.type(`kubectl delete pod ${placesIn(player).at(-1)?.split(' ')[0]}`, 40_000);
      }
      const { run, renamed = [], changes } = shared(player);
      expect(changes).toBeUndefined();
      expect(renamed.map(({ name }) => name)).toEqual(Array(seed).fill('web'));
      expect(placesIn(open(run).player)).toEqual(withNewHashes(placesIn(player), renamed));
      const live = shareable({ run: runUpToHere(player.history), isLive: true }).run;
      for (const { was } of renamed) expect(JSON.stringify([run, live])).not.toContain(was);
    },
  );

  it('all stay if no pod template has a replaced value', () => {
    const player = played([create('Tr0ub4dor'), DATABASE, 'kubectl set env deploy/postgres --from=secret/db'], 10_000);
    const { run, renamed } = shared(player);
    expect(renamed).toBeUndefined();
    expect(placesIn(open(run).player)).toEqual(placesIn(player));
  });
});

it.each([
  [[create('$(echo -n Tr0ub4dor | sha256sum | cut -c1-20)')]],
  [["WORD='Tr0ub4dor'", 'echo unrelated | cat', create('$(echo $WORD | rev)')]],
])('replaces what a command transforms on its way to a Secret: %j', (lines) => {
  const { run, replaced, others } = shared(played(lines));
  expect([replaced, others]).toEqual([[{ is: 'secret', name: 'db' }], []]);
  expect(contentOf(run)).not.toContain('Tr0ub4dor');
  expect(contentOf(run).includes('unrelated')).toBe(lines.length > 1);
});
