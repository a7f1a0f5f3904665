import { expect, it } from 'vitest';
import { nextWords, otherVerbs, type WordSources } from './next-words.ts';

const offered = (line: string, sources: Partial<WordSources>): string[] =>
  nextWords(line, { completions: [], flags: [], code: [], numbers: [], printed: '', ...sources });

it('begins with kubectl and the programs that the task names', () => {
  expect(offered('', { code: ['curl shop.test', 'shop'] })).toEqual(['kubectl', 'curl']);
});

it('puts the common verbs first', () => {
  expect(offered('kubectl ', { completions: ['annotate', 'delete', 'get'], code: ['shop'] })).toEqual([
    'get',
    'delete',
    'annotate',
  ]);
});

it('offers only the common flags that the command has, after its names', () => {
  const flags = ['--chunk-size=', '--output=', '--show-labels'];
  expect(offered('kubectl get pods ', { completions: ['shop'], flags })).toEqual(['shop', '--show-labels', '-o']);
});

it('offers the words of the task as values, but no placeholder and no YAML', () => {
  const code = ['app=shop', 'kubectl logs NAME', 'track: stable'];
  expect(offered('kubectl delete pods -l ', { code, flags: ['--all'] })).toEqual(['app=shop', 'logs']);
  expect(offered('kubectl rollout undo deployment shop --to-revision=', { numbers: ['2'] })).toEqual([
    '--to-revision=2',
  ]);
});

it('offers no name after a selector, and no word of the task in place of its dots', () => {
  expect(offered('kubectl get pods -l app=shop ', { completions: ['shop-1'], flags: ['--output='] })).toEqual(['-o']);
  expect(offered('kubectl run shop --env="GREETING=', { code: ['GREETING'] })).toEqual([]);
});

it('leads from a pod through the two dashes to a command', () => {
  expect(offered('kubectl exec cook ', { completions: ['baker', 'cook'] })).toEqual(['--', 'baker']);
  expect(offered('kubectl exec cook -- ', {})).toContain('ls');
});

it('offers a command in a container the paths that the task or an output has named', () => {
  const printed = 'pod/cook created\nSee http://shop/menu, and run ls /pocket inside each of us, or read /tmp/a.txt.\n';
  expect(offered('kubectl exec cook -- ls ', { printed, code: ['/data'], completions: ['shop.yaml'] })).toEqual([
    '/data',
    '/tmp/a.txt',
    '/pocket',
    'shop.yaml',
  ]);
});

it('offers other verbs for a command that comes from the task', () => {
  const code = ['kubectl get pods -l app=shop', 'kubectl get pods'];
  expect(otherVerbs('kubectl get pods -l app=shop ', code).map(({ line }) => line)).toEqual([
    'kubectl describe pods -l app=shop ',
    'kubectl delete pods -l app=shop ',
  ]);
  expect(otherVerbs('kubectl get pods -l app=blog ', code)).toEqual([]);
  expect(otherVerbs('kubectl get pods ', code)).toEqual([]);
});
