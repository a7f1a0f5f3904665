import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { Box, output } from './test-box.ts';

const recorded = (shell: string) =>
  readFileSync(new URL(`../../testdata/shell/${shell}.txt`, import.meta.url), 'utf8')
    .split('\n$ ')
    .slice(1)
    .map((block) => block.trimEnd().split('\n'))
    .map(([script = '', ...said]) => ({ shell, script, said }));

test.each(['busybox', 'bash'].flatMap(recorded))('as $shell: $script', ({ script, said }) => {
  const box = new Box(['sh', '-c', `cd /data; ${script}`]);
  const { code } = box.run();
  expect([...box.lines, `[exit ${code}]`]).toEqual(said);
});

test.each([
  [
    `a=(x 'y z'); a+=(w); i=1; echo \${#a[@]} \${a[$i]} \${a[-1]}; printf '<%s>' "\${a[@]}"`,
    ['3 y z w', '<x><y z><w>'],
  ],
  ['for ((i=0; i<3; i++)); do ((i == 1)) && continue; s+=$i; done; echo $s', ['02']],
  ['read a b <<< "1 2"; [[ $b == 2 && $none != x* ]] && echo $a', ['1']],
  ['timeout 5 sh -c "until false; do sleep 2; done"; echo $? $SECONDS', ['143 5']],
  ["export A=1; echo '$A $B' | envsubst '$A'", ['1 $B']],
  ["printf 'a bbb c\\ndd e f\\n' | column -t", ['a   bbb  c', 'dd  e    f']],
  ['time sleep 61 2>&1 | head -1; time -p false 2>/dev/null; echo $?', ['real\t1m 1.00s', '1']],
  ['shuf -i 1-3 | sort | xargs', ['1 2 3']],
])('%s', (script, lines) => {
  expect(output(script)).toEqual(lines);
});

test('lines go through filters while the left side of the pipe runs on', () => {
  const box = new Box([
    'sh',
    '-c',
    'while :; do echo "at $SECONDS"; echo other; sleep 1; done | grep at | sed s/at/second/',
  ]);
  box.run(1500);
  expect(box.lines).toEqual(['second 0', 'second 1']);
});

test('jobs run beside the script, and ask the network in turns', () => {
  const box = new Box([
    'sh',
    '-c',
    'for n in a b; do while sleep 2; do getent hosts $n; done & done; sleep 3; echo end',
  ]);
  box.lookup = (name) => [name.toUpperCase()];
  expect(box.run().code).toBe(0);
  expect(box.lines.map((line) => line.replace(/ +/, ' '))).toEqual(['A a', 'B b', 'end']);
});

test.each([
  [`echo ${'a'.repeat(200)} | grep -E '(a+)+b'`, 1],
  [`case ${'a'.repeat(200)} in ${'*a'.repeat(20)}b) exit 1;; esac`, 0],
  ["awk 'BEGIN { while (1) n++ }'", 1],
  ["echo | sed ':a;ba'", 1],
  ['x=a; while :; do x=$x$x; done', 137],
  ['tail /dev/zero', 137],
  ['while :; do sleep 9 & done', 2],
])('what would never end does: %s', (script, code) => {
  expect(new Box(['sh', '-c', script]).run().code).toBe(code);
});
