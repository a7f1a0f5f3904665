import { expect, it } from 'vitest';
import { lookalikeInCommand, lookalikeInYaml } from './lookalikes.ts';

it.each([
  ['kubectl run shop --env=“GREETING=你好”', '“', '"'],
  ['kubectl run shop --image=orrery/shop：1.0', '：', ':'],
  ['kubectl run shop —image=nginx', '—', '--'],
  ['kubectl get pods –o wide', '–', '-'],
  ['kubectl get pods －－all', '－－', '--'],
  ['kubectl get pods｜grep shop', '｜', '|'],
  ['kubectl get pods，services', '，', ','],
  ['kubectl run a --env=A=你好\u3000--image=b', '\u3000', ' '],
])('%s has a lookalike', (line, typed, plain) => {
  expect(lookalikeInCommand(line)).toMatchObject({ typed, plain });
});

it.each(['kubectl run a --env="A=“你好”：a"', 'kubectl run a --env=A=你好，世界！', 'echo it’s', 'ls # 看：a，b'])(
  '%s has only the punctuation of a text',
  (line) => {
    expect(lookalikeInCommand(line)).toBeUndefined();
  },
);

it('in YAML, only syntax counts', () => {
  const texts = ['a: 注意：“茶”', 'b: “Tea” — hot', '# c：d', 'e: |', '  f：g', '', '  — h'];
  expect(lookalikeInYaml(texts)).toBeUndefined();
  expect(lookalikeInYaml([...texts, 'i：j'])).toEqual({ line: 7, at: 1, typed: '：', plain: ':' });
  expect(lookalikeInYaml(['args: ["a"，"b"]'])).toMatchObject({ typed: '，', plain: ',' });
});
