// @module-tag slow

import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { forgetParts, partMissedIn } from '../../../kernel/parts.ts';
import { loadAllParts } from '../../../parts.ts';
import type { NodeOutput, NodeRequest } from '../protocol.ts';
import { BROKEN, TOO_DEEP, TOO_LARGE, TOO_LONG, TOO_MUCH } from './limits.ts';
import type { Advanced } from './machine.ts';
import type { NodeMemory } from './memory.ts';
import { newMachine, newSystem, request, start, type TestSystem } from './test-machine.ts';

const machine = newMachine();
const run = (code: string, system = newSystem()): NodeOutput => machine.advance(undefined, start(code), system).output;
const logOf = (code: string, system = newSystem()): string[] => run(code, system).printed.map(({ text }) => text);
const bodyOf = ({ output }: Advanced): string | undefined => output.answered[0]?.response?.body;

/** Starts an app, and gives a function that sends it a request. */
function serve(code: string, system = newSystem()): (path?: string, more?: Partial<NodeRequest>) => Advanced {
  let last = machine.advance(undefined, start(code), system);
  return (path = '/', more = {}) => {
    last = machine.advance(last.memory, request(path, more), system);
    return last;
  };
}

describe('the host', () => {
  test.each(['', 'a\0b', 'é', '\ud800 \udc00 😀', '\uf780\uf7ff', 'x'.repeat(20_000)])(
    'passes a string unchanged: %#',
    (text) => {
      const system = newSystem({ '/in': text });
      const long = 'y'.repeat(600);
      run(
        `const text = host('same', host('readFile', '/in')); host('writeFile', '/out', text + '${long}' + text, 0)`,
        system,
      );
      expect(system.files['/out']).toBe(text + long + text);
    },
  );

  test('answers for the system, and has nothing else', () => {
    const calls = [
      "'readFile', '/none'",
      "'list', '/'",
      "'remove', '/a'",
      "'isPortTaken', 80",
      "'failing'",
      "'constructor'",
    ];
    const code = calls.map((call) => `try { log(host(${call})) } catch (error) { log(error) }`).join('\n');
    expect(logOf(code, newSystem({ '/a': '' }))).toEqual([
      'undefined',
      '["a"]',
      '"EROFS"',
      '1',
      'Error: bad input',
      'Error: constructor',
    ]);
    expect(logOf('log([typeof __host, typeof __node, typeof std, typeof os])')).toEqual([
      Array(4).fill('undefined').join(),
    ]);
  });

  test('is the only clock and dice', () => {
    const system = newSystem();
    const [now, first, second] = logOf('log(Date.now()); log(Math.random()); log(Math.random())', system).map(Number);
    expect([now, first]).toEqual([system.now(), system.random()]);
    expect(second).not.toBe(first);
  });

  test('tells a process later when it started', () => {
    const system = newSystem();
    const ask = serve("handle = () => Date.now() - host('startedAt')", system);
    system.time += 500;
    expect(bodyOf(ask())).toBe('500');
  });

  test('lets a loop that waits for the clock end', () => {
    expect(logOf("const end = Date.now() + 500; while (Date.now() < end); log('done')")).toEqual(['done']);
  });

  test('reports rejections that nothing handles', () => {
    const code = "Promise.reject('caught').catch(() => {}); (async () => { await 1; throw 'lost'; })()";
    expect(logOf(code)).toEqual(['unhandled: lost']);
  });

  test('lets a missing part stop an input, and can repeat it later', () => {
    const ask = serve("let count = 0; handle = ({ path }) => ++count + (path === '/' ? '' : require('in-a-part').id)");
    ask();
    forgetParts();
    expect(partMissedIn(() => ask('/part'))).toBe('jq');
    loadAllParts();
    expect(bodyOf(ask('/part'))).toBe('2in-a-part');
  });
});

describe('limits', () => {
  test.each([
    ['const again = () => again(); try { again() } catch {}', TOO_DEEP],
    ['const all = []; for (;;) all.push(new ArrayBuffer(1e6))', TOO_MUCH],
    ['try { new ArrayBuffer(2e9) } catch {}', TOO_MUCH],
    ["let text = 'x'; for (let i = 0; i < 28; i++) text += text; host('same', text)", TOO_MUCH],
  ])('%s ends the process and keeps its log', (code, limit) => {
    expect(run(`log('before'); ${code}`)).toMatchObject({ limit, exitCode: 1, printed: [{ text: 'before' }] });
    expect(logOf('log(1)')).toEqual(['1']);
  });

  test.each([
    'for (;;) try { for (;;); } catch {}',
    '(async () => { for (;;) await 0; })()',
    "for (const text = 'x'.repeat(1e6); ; ) host('same', text)",
    'Array(2 ** 32 - 1).includes(1)',
  ])('stop %s', { tags: 'long' }, (code) => {
    expect(run(code)).toMatchObject({ limit: TOO_LONG, exitCode: 1 });
  });

  test('allow 300 nested calls, however often', () => {
    const code = 'const down = (n) => n && 1 + down(n - 1); log(Array(50).fill(300).map((n) => down(n)).at(-1))';
    expect(logOf(code)).toEqual(['300']);
  });

  test('bound one output', () => {
    expect(run("log('x'.repeat(9e6))")).toMatchObject({ limit: TOO_LARGE, printed: [] });
  });

  test('do not count large garbage in cycles', () => {
    const code =
      "const kept = new ArrayBuffer(5e7); for (let i = 0; i < 50; i++) { const one = { data: new ArrayBuffer(1e6) }; one.self = one; } log('done')";
    expect(logOf(code)).toEqual(['done']);
  });

  test.each(['JSON.stringify = () => \'{"printed":7}\'', 'JSON.stringify = () => 7', 'throw 7'])(
    'end a process that has broken its layer: %s',
    (code) => expect(run(code)).toMatchObject({ limit: BROKEN, exitCode: 1 }),
  );
});

describe('a costly ending', () => {
  const WORK = "host('same', 'x'.repeat(1.1e6)); throw 7";
  /** Its output is the same object when it has not been worked out again. */
  const end = (code: string, system: TestSystem): NodeOutput => run(`${code}; ${WORK}`, system);

  test('is not worked out again at a later start, unless a file differs', () => {
    const code = "log(host('readFile', '/a'))";
    const first = end(code, newSystem({ '/a': 'old' }));
    expect(end(code, Object.assign(newSystem({ '/a': 'old' }), { time: 5 }))).toBe(first);
    expect(end(code, newSystem({ '/a': 'new' })).printed[0]?.text).toBe('new');
  });

  test.each(['Date.now()', "host('startedAt')", 'Math.random()'])('depends on %s if the app has read it', (value) => {
    const at = (time: number): NodeOutput => end(`log(${value})`, Object.assign(newSystem(), { time }));
    const first = at(1);
    expect(at(2).printed[0]).not.toEqual(first.printed[0]);
    expect(at(1)).toBe(first);
  });

  test('draws and writes as often as running it does', () => {
    const system = newSystem();
    const draws = [0.25, 0.25, 0.5, 0.75];
    system.random = () => draws.shift() as number;
    const printed = [1, 2, 3].map(() => end('log(Math.random() * 4)', system).printed[0]?.text);
    expect([printed, draws]).toEqual([['1', '1', '2'], [0.75]]);
    for (const _ of [1, 2]) end("host('writeFile', '/log', 'x', 1)", system);
    expect(system.files['/log']).toBe('xx');
  });
});

describe('known answers', () => {
  const times = <Result>(count: number, work: (index: number) => Result): Result[] =>
    Array.from({ length: count }, (_, index) => work(index));

  test('spare a stateless app all work, and leave its value as it is', () => {
    const ask = serve("handle = ({ path }) => { log(path); const one = { path }; one.self = one; return 'hello'; }");
    const [before, last] = times(200, () => ask()).slice(-2);
    expect(last).toMatchObject({ steps: 0, output: { printed: [{ text: '/' }] } });
    expect(last?.memory).toBe(before?.memory);
  });

  test('follow an app among a few states', () => {
    const ask = serve(
      'let last = {}; handle = ({ path }) => { const before = last.path; last = { path }; return before; }',
    );
    const pathAt = (index: number): string => (index % 5 === 0 ? '/health' : '/');
    const all = times(100, (index) => ask(pathAt(index)));
    expect(all.slice(1).map(bodyOf)).toEqual(times(99, pathAt));
    expect(all.slice(-20).map(({ steps }) => steps)).toEqual(Array(20).fill(0));
    expect(all.at(-1)?.memory.tail.length).toBeLessThan(5);
  });

  test('hold for any client and header, unless the app has read or kept it', () => {
    const from = (index: number): Partial<NodeRequest> => ({
      client: `10.0.0.1:${index}`,
      headers: { id: `id-${index}` },
    });
    const ignoring = serve("handle = () => 'hello'");
    expect(times(6, (index) => ignoring('/', from(index))).at(-1)?.steps).toBe(0);

    const reading = serve('handle = ({ client }) => client');
    expect(times(4, () => reading('/', from(1))).at(-1)?.steps).toBe(0);
    expect(bodyOf(reading('/', from(2)))).toBe('10.0.0.1:2');

    const keeping = serve("let last; handle = (one) => (one.path === '/' ? void (last = one) : last.client)");
    expect(times(4, () => keeping('/', from(1))).at(-1)?.steps).toBe(0);
    keeping('/', from(2));
    expect(bodyOf(keeping('/last'))).toBe('10.0.0.1:2');
  });

  test('end when a file changes', () => {
    const system = newSystem({ '/page': 'old' });
    const ask = serve("handle = () => host('readFile', '/page')", system);
    expect(times(10, () => ask()).at(-1)?.steps).toBe(0);
    system.files['/page'] = 'new';
    expect(bodyOf(ask())).toBe('new');
  });

  test.each([
    'let n = 0; next = () => ++n',
    'let n = 6e6; next = () => (n += 8) / 8 - 75e4',
    'let n = 0.5; next = () => ++n - 0.5',
    'let n = 2n ** 70n; next = () => Number(++n - 2n ** 70n)',
    "let text = ''; next = () => (text += 'x').length",
    "let text = 'ā'.repeat(900); next = () => (text += 'x').length - 900",
    'const all = []; next = () => all.push(0)',
    "const all = {}; next = () => { all['key' + Object.keys(all).length] = 0; return Object.keys(all).length; }",
    "let one = { k0: 0 }; next = () => { const n = +Object.keys(one)[0].slice(1) + 1; one = { ['k' + n]: 0 }; return n; }",
    'const map = new Map([[0, 0]]); next = () => map.set(0, map.get(0) + 1).get(0)',
    'const key = {}, map = new WeakMap([[key, 0]]); next = () => map.set(key, map.get(key) + 1).get(key)',
    'const bytes = new Uint8Array(3); next = () => ++bytes[2]',
    'const date = new Date(0); next = () => date.setTime(+date + 1)',
    "const pattern = /x/g; next = () => (pattern.test('x'.repeat(99)), pattern.lastIndex)",
    'const all = (function* () { for (let n = 1; ; n++) yield n; })(); next = () => all.next().value',
    'const all = Array(99).keys(); all.next(); next = () => all.next().value',
    'class A { #n = 0; next() { return ++this.#n; } } const a = new A(); next = () => a.next()',
    "let get = () => 0; next = () => (get = Function('return ' + (get() + 1)))()",
    "let get = () => 0; next = () => (get = Function('return () => ' + (get() + 1.5) + ' - 0.5')())()",
    'let get = Number.bind(0, 0); next = () => (get = Number.bind(0, get() + 1))()',
    'let n = Symbol(0); next = () => +(n = Symbol(+n.description + 1)).description',
    "next = () => (host('writeFile', '/n', 'x', 1), host('readFile', '/n').length)",
  ])('never hide the state of: %s', (code) => {
    const ask = serve(`${code}; handle = () => next() > 5`);
    expect(times(8, () => bodyOf(ask()))).toEqual(times(8, (index) => String(index >= 5)));
  });
});

describe('a process as a value', () => {
  const APP = `
    const { table } = require('large');
    const kept = new Map();
    host('writeFile', '/log', 'started', 1);
    handle = ({ path }) => {
      const [, action, number] = path.split('/');
      if (action === 'keep') kept.set(number % 7, { text: 'x'.repeat(number * 40), at: Date.now(), dice: Math.random() });
      if (action === 'drop') kept.delete(number % 7);
      if (action === 'edit') table[number].self = table[number];
      if (action === 'write') host('writeFile', '/log', number, 1);
      if (action === 'read') return host('readFile', '/log');
      if (action === 'fill') for (const all = []; ; log(all.length)) all.push(new ArrayBuffer(3e6));
      return [...kept].map(([key, { text, at, dice }]) => [key, text.length, at, dice]);
    };`;

  function play(
    paths: readonly string[],
    between: (memory: NodeMemory, index: number) => [typeof machine, NodeMemory],
  ): [Advanced[], TestSystem['writes']] {
    const system = newSystem();
    const all = [machine.advance(undefined, start(APP), system)];
    for (const [index, path] of paths.entries()) {
      const [next, memory] = between((all.at(-1) as Advanced).memory, index);
      system.time += 7;
      all.push(next.advance(memory, request(path), system));
    }
    return [all, system.writes];
  }

  test('continues alike directly, after a fork has run ahead, and after JSON with no caches', () => {
    const action = fc.constantFrom('keep', 'drop', 'edit', 'write', 'read', 'show');
    const path = fc.tuple(action, fc.nat(300)).map((parts) => `/${parts.join('/')}`);
    const paths = fc.array(path, { minLength: 210, maxLength: 230 }).map((all) => [...all, '/fill']);
    fc.assert(
      fc.property(paths, fc.nat(99), (all, offset) => {
        const direct = play(all, (memory) => [machine, memory]);
        const forked = play(all, (memory, index) => {
          if (index % 9 === offset % 9) machine.advance(memory, request(`/keep/${index}`), newSystem());
          return [machine, memory];
        });
        let fresh = machine;
        const restored = play(all, (memory, index) => {
          if (index % 100 === offset) fresh = newMachine();
          return [fresh, JSON.parse(JSON.stringify(memory))];
        });
        expect(direct[0].at(-2)?.memory.origin.pages).toBeDefined();
        expect(direct[0].at(-1)?.output.limit).toBe(TOO_MUCH);
        expect(forked).toEqual(direct);
        expect(restored).toEqual(direct);
      }),
      { numRuns: 1, endOnFailure: true },
    );
  });

  test('leaves its packages in a base that others share', () => {
    const { memory, steps } = machine.advance(undefined, start(APP), newSystem());
    expect(memory.packages).toEqual(['large']);
    expect(steps).toBeLessThan(100_000);
  });

  test('moves to another base for a package that it loads later, and repeats no write', () => {
    const system = newSystem();
    const ask = serve(
      `const times = [];
      handle = ({ path }) => {
        if (path === '/late') return [require('late').id, times];
        host('writeFile', '/log', times.push(Date.now()), 1);
      }`,
      system,
    );
    for (system.time = 1; system.time < 4; system.time++) ask();
    const last = ask('/late');
    expect([bodyOf(last), last.memory.packages, system.files['/log']]).toEqual(['late,1,2,3', ['late'], '123']);
  });

  test('meets the error of a package that cannot be loaded', () => {
    expect(logOf("try { require('broken') } catch (error) { log(error) }")).toEqual(['7']);
  });

  test('writes only once at its start, also before it loads a package', () => {
    const system = newSystem();
    run("host('writeFile', '/log', 'x', 1); require('other')", system);
    expect(system.writes).toEqual(['/log']);
  });

  test('names the build that it belongs to', () => {
    expect(serve('handle = () => 1')().memory.build).toBe(machine.build);
    expect(newMachine('another layer').build).not.toBe(machine.build);
  });
});

test('processes that take turns in any order keep their state, although the cache is full', () => {
  const small = newMachine(undefined, 0);
  const system = newSystem();
  const started = [0, 1, 2, 3, 4, 5].map(
    (number) => small.advance(undefined, start(`let n = ${100 * number}; handle = () => ++n`), system).memory,
  );
  fc.assert(
    fc.property(fc.array(fc.nat(5), { minLength: 20, maxLength: 40 }), (turns) => {
      const memories = [...started];
      const counts = started.map((_, number) => 100 * number);
      for (const number of turns) {
        const next = small.advance(memories[number], request('/'), system);
        memories[number] = next.memory;
        counts[number] = (counts[number] as number) + 1;
        expect(bodyOf(next)).toBe(String(counts[number]));
      }
    }),
    { numRuns: 5, endOnFailure: true },
  );
}, 60_000);
