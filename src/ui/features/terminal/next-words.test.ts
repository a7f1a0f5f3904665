import { expect, it } from 'vitest';
import { nextWords, type WordSources } from './next-words.ts';

const offered = (line: string, sources: Partial<WordSources>): string[] =>
  nextWords(line, { completions: [], flags: [], code: [], numbers: [], ...sources });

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

it('leads from a pod through the two dashes to a command', () => {
  expect(offered('kubectl exec cook ', { completions: ['baker', 'cook'] })).toEqual(['--', 'baker']);
  expect(offered('kubectl exec cook -- ', {})).toContain('ls');
});
