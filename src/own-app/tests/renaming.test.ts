// @module-tag slow
// @module-tag first

/** Names say nothing about a workload, so no result may depend on them. */

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { sampleInCi } from '../../engine/testing/effort.ts';
import { type DrillArguments, run as drill } from '../../server/commands/drill.ts';
import { run as render } from '../../server/commands/render.ts';
import { folderWith, type Printed, printedBy } from '../../server/commands/test-command.ts';
import { app, GRACEFUL, redis } from './test-apps.ts';

type Files = Record<string, string>;
type Names = readonly [site: string, side: string, backEnd: string, twin: string, store: string, namespace: string];

/** The back end and its twin have the same fields, and differ only in who calls them. The two entrances rank alike. */
function appCalled([site, side, backEnd, twin, store]: Names): string[] {
  const calling = (name: string, scheme = 'http'): object => ({
    env: [{ name: `${name.toUpperCase()}_URL`, value: `${scheme}://${name}` }],
  });
  return [
    app(site, { replicas: 2, container: { ...GRACEFUL, ...calling(backEnd) }, service: { type: 'NodePort' } }),
    app(side, { container: calling(twin), service: { type: 'NodePort' } }),
    app(backEnd, { container: calling(store, 'redis') }),
    app(twin, { container: calling(store, 'redis') }),
    redis(store),
  ];
}

/** The results of the drill and the arrows of the diagram, sorted, with each name replaced by its position. */
async function resultsFor(names: Names, filesOf: (names: Names) => Files): Promise<string[]> {
  const path = folderWith(filesOf(names));
  const given = { files: [path('k8s')], namespace: names[5] };
  const { code, out } = await printedBy(() => drill({ ...given, rate: 8, workers: 2, format: 'json', 'max-lost': 0 }));
  await printedBy(() => render({ ...given, view: 'diagram', out: path('app.mmd') }));
  const report: Record<string, Record<string, unknown>[]> = JSON.parse(out);
  const linesOf = (list: string, ...fields: string[]): string[] =>
    (report[list] ?? []).flatMap((item) => {
      const id = item.target ?? item.topic ?? item.weakness ?? item.id ?? item.workload;
      return fields.flatMap((field) => [item[field]].flat().map((value) => `${id} ${field} ${JSON.stringify(value)}`));
    });
  // Boxes with the same label are told apart by a serial number.
  const diagram = readFileSync(path('app.mmd'), 'utf8').replace(/__\d+/g, '');
  const lines = [
    `exit ${code}`,
    `entrances ${JSON.stringify(JSON.parse(out).assumptions.entrances)}`,
    ...linesOf('verdict', 'tone'),
    ...linesOf('findings', 'workloads', 'measure'),
    ...linesOf('questions', 'about'),
    ...linesOf('roles', 'role'),
    ...linesOf('failures', 'lostRequests', 'outageSeconds', 'finished', 'down', 'dataLost'),
    ...(diagram.match(/\w+ [-=.]+> \w+/g) ?? []),
  ];
  const name = new RegExp(`(?<=/|workload_)(${names.join('|')})\\b`, 'g');
  return lines
    .map((line) => line.replace(name, (found) => `#${names.indexOf(found)}`))
    .map((line) => line.replace(/(?<="callers":\[)[^\]]*/, (callers) => callers.split(',').sort().join()))
    .sort();
}

const inOneFile = (names: Names): Files => ({ 'k8s/app.yaml': appCalled(names).join('') });
const inOwnFolders = (names: Names): Files =>
  Object.fromEntries(appCalled(names).map((text, i) => [`k8s/${names[i]}/${names[i]}.yaml`, text]));

it.each([
  ['one file', inOneFile],
  ['folders that are renamed too', inOwnFolders],
])(
  'renaming an app in %s changes no verdict, number, arrow or exit code',
  { tags: 'long', timeout: 240_000 },
  async (_, filesOf) => {
    const plain = await resultsFor(['ash', 'birch', 'cedar', 'elm', 'fir', 'wood'], filesOf);
    expect(plain).toEqual(expect.arrayContaining(['exit 1', 'workload_#2 --> workload_#4']));
    expect(plain).toContainEqual(expect.stringMatching(/ lostRequests [1-9]/));
    // These names suggest roles, and sort in the opposite order.
    expect(await resultsFor(['postgres', 'operator', 'image', 'docs', 'bind', 'nginx-gateway'], filesOf)).toEqual(
      plain,
    );
  },
);

const checked = (files: Files, flags: Partial<DrillArguments> = {}): Promise<Printed> =>
  printedBy(() =>
    drill({
      files: [folderWith(files)('k8s')],
      only: 'rollout',
      workers: 1,
      'no-remedies': true,
      'max-lost': 0,
      'start-seconds': 1,
      ...flags,
    }),
  );

const RECREATED = { spec: { strategy: { type: 'Recreate' } } };
const webWith = (variables: Record<string, string>): string =>
  app('web', {
    isEntrance: true,
    container: { ...GRACEFUL, env: Object.entries(variables).map(([name, value]) => ({ name, value })) },
  });
/** Its annotation keeps the drill from asking who calls it. */
const CART = app('cart', { ...RECREATED, isEntrance: false });

it.each(
  sampleInCi<[Record<string, string>, Partial<DrillArguments>, number]>(
    [
      [{ CART_HOST: 'cart' }, {}, 1],
      [{ PEER: 'cart' }, {}, 2],
      [{ PEER: 'cart' }, { call: ['web=cart'] }, 1],
      [{ PEER: 'cart' }, { 'hide-call': ['web=cart'] }, 0],
      [{ CART_URL: 'http://cart', USE_CART: 'false' }, {}, 2],
      [{ PEER: 'absent:8080' }, {}, 2],
      [{ PEER_SERVER: 'absent' }, {}, 2],
      [{ ORIGIN: 'http://absent' }, {}, 2],
      [{ ORIGIN: 'http://absent' }, { 'hide-call': ['web=absent'] }, 0],
    ],
    2,
  ),
)('no name of a variable passes a check: %j with %j gives %d', async (variables, flags, code) => {
  const printed = await checked({ 'k8s/app.yaml': webWith(variables) + CART }, flags);
  expect(printed.code).toBe(code);
  expect(printed.err.includes('the possible call web')).toBe(code === 2);
});

it.each(
  sampleInCi<[Record<string, string>, Partial<DrillArguments>, number]>(
    [
      [{ CART_HOST: 'cart', PEER_PORT: '81' }, {}, 2],
      [{ CART_HOST: 'cart', PEER_PORT: '81' }, { call: ['web=cart'] }, 0],
      [{ CART_HOST: 'cart', PORT: '8080', MAIL_HOST: 'smtp.acme.com', MAIL_PORT: '25' }, {}, 0],
    ],
    1,
  ),
)('a port that belongs to no address is a question: %j with %j gives %d', async (variables, flags, code) => {
  const printed = await checked({ 'k8s/app.yaml': webWith(variables) + app('cart', { container: GRACEFUL }) }, flags);
  expect(printed.code).toBe(code);
  expect(printed.err.includes('Which port')).toBe(code === 2);
});

it('a port beside its host is the one that is called', async () => {
  const web = webWith({ CART_SERVER: 'cart', CART_PORT: '8080' });
  const { code, err } = await checked({ 'k8s/app.yaml': web + app('cart', { container: GRACEFUL }) });
  expect(code).toBe(2);
  expect(err).toContain('This call fails before any failure');
});

/** The word is in the name of the Service, and in those of its variables. */
function callTo(word: string, port: string, exists = true): Files {
  const name = `${word}service`;
  const web = webWith({ [`${word.toUpperCase()}_HOST`]: name, [`${word.toUpperCase()}_PORT`]: port });
  return { 'k8s/app.yaml': web + (exists ? app(name, { ...RECREATED, isEntrance: false }) : '') };
}

const callInCode = (caller: string, folder = caller): Files => ({
  'k8s/app.yaml': app(caller, { isEntrance: true, container: GRACEFUL }) + CART,
  [`k8s/${folder}/Dockerfile`]: 'FROM python',
  [`k8s/${folder}/main.py`]: 'get("http://cart")',
});

it.each<[string, string, number, (word: string) => Files]>([
  ['a Service', 'image', 1, (word) => callTo(word, '80')],
  ['a missing Service', 'origin', 2, (word) => callTo(word, '80', false)],
  ['a Service that is called on a wrong port', 'listener', 2, (word) => callTo(word, '81')],
  ['a program whose code has the call', 'docs', 1, callInCode],
])(
  'renaming %s to %s changes neither the exit code %d nor its reasons',
  { tags: 'long' },
  async (_, word, code, filesOf) => {
    const plain = await checked(filesOf('birch'));
    const renamed = await checked(filesOf(word));
    // Each app is in a folder of its own, and its variables are named after its Services.
    const reasonsIn = ({ err }: Printed): string[] =>
      err.replace(/orrery-command-\w+|\w+(?=_HOST=)/g, '').match(/^.*(--max-lost|No threshold).*/gm) ?? [];
    expect([plain.code, renamed.code]).toEqual([code, code]);
    expect(reasonsIn(renamed)).toEqual(reasonsIn(plain).map((line) => line.replaceAll('birch', word)));
  },
);

it.each<[Partial<DrillArguments>, number]>([
  [{}, 2],
  [{ call: ['web=cart'] }, 1],
  [{ 'hide-call': ['web=cart'] }, 0],
])(
  'an address in code that no workload is known to run is a question: %j gives %d',
  { tags: 'long' },
  async (flags, code) => {
    const printed = await checked(callInCode('web', 'site'), flags);
    expect(printed.code).toBe(code);
    expect(printed.err.includes('site/main.py: It has the address of the Service cart')).toBe(code === 2);
  },
);

it.each(
  sampleInCi(
    [
      ['tier', 'http'],
      ['role', 'metrics'],
    ],
    1,
  ),
)('no name of a label or a port passes a check: %s, %s', async (label, port) => {
  const text =
    webWith({ CART_HOST: 'cart' }).replaceAll('"app":"web"', '"app":"shop","side":"front"') +
    CART.replaceAll('"app":"cart"', `"app":"shop","${label}":"back"`).replace(
      '"port":80',
      `"name":"${port}","port":80`,
    );
  expect(await checked({ 'k8s/app.yaml': text })).toMatchObject({ code: 1 });
});

it.each<[string, Files]>([
  ['part of the app?', {}],
  ['defines the same object', { 'k8s/mail.yaml': app('mail', { role: 'worker' }) }],
])('no name of a file passes a check: %s', { tags: 'long' }, async (reason, others) => {
  const fragile = app('web', { ...RECREATED, isEntrance: true });
  for (const name of ['a', 'z']) {
    const { code, err } = await checked({ ...others, 'k8s/m.yaml': webWith({}), [`k8s/${name}.yaml`]: fragile });
    expect(code).not.toBe(0);
    expect(err).toContain(reason);
  }
});
