import { describe, expect, it } from 'vitest';
import { catalogue } from './catalogue.ts';
import { TYPOGRAPHY } from './typography.ts';
import { asWord, cellsIn, clausesIn, paragraphOf, sentencesIn, unbreakable, withStop, wordCount } from './writing.ts';

it('a line breaks between Chinese characters, but not inside a Latin word or on the wrong side of punctuation', () => {
  expect(unbreakable('节点（kind-worker）上的Pod，“坏了”。好 a b').join('|')).toBe(
    '节|点|（kind-worker）|上|的|Pod，|“坏|了”。|好 |a |b',
  );
});

it('no line begins with a Chinese dash or its second half', () => {
  expect(unbreakable('好——是 ——了')).toEqual(['好——', '是 ——', '了']);
});

it('a Chinese character takes two cells, and says less than a word', () => {
  expect(['pod', '容器', 'é，𠮷'].map(cellsIn)).toEqual([3, 4, 5]);
  expect(['The scheduler picks a node.', '调度器为 Pod 选择一个节点。'].map(wordCount)).toEqual([5, 7]);
});

it('sentences are divided, joined and ended in their own script', () => {
  expect(clausesIn('It fails: web.yaml is wrong. Fix it.')).toEqual(['It fails:', 'web.yaml is wrong.', 'Fix it.']);
  expect(clausesIn('失败了：它说“不行。”就停了。请修复。')).toEqual(['失败了：', '它说“不行。”就停了。', '请修复。']);
  expect(sentencesIn('失败了：not found. 请修复。再试。')).toEqual(['失败了：not found.', '请修复。', '再试。']);
  expect(paragraphOf(['坏了。', '', 'Not found.', false, '请修复。'])).toBe('坏了。Not found. 请修复。');
  expect(['web is down', '重启 web', '好吗？', 'Why?'].map(withStop)).toEqual([
    'web is down.',
    '重启 web。',
    '好吗？',
    'Why?',
  ]);
});

it('a word is found between Chinese characters, but not inside a name', () => {
  expect('把web删掉，留下 web-1、web.yaml 和 cobweb'.match(new RegExp(asWord('web|删掉'), 'g'))).toEqual(['web']);
  expect('这个节点坏了'.match(new RegExp(asWord('节点')))?.index).toBe(2);
});

describe('the spaces around a value in Chinese', () => {
  const said = (message: string, value: string | number): string =>
    catalogue(
      'file',
      { 'say(it)': '' },
      { code: 'zh', catalogues: { file: { 'say(it)': message } }, phrases: {}, ...TYPOGRAPHY.zh },
    ).say(value);

  it.each([
    ['由{it}创建', 'kubelet', '由 kubelet 创建'],
    ['由 {it} 创建', '调度器', '由调度器创建'],
    ['由 {it} 创建', 'API 服务器', '由 API 服务器创建'],
    ['坏了， {it} 。', 'web', '坏了，web。'],
    ['Pod{it}坏了', '', 'Pod 坏了'],
    ['有{it, plural, other {#个}}', 3, '有 3 个'],
    ['它{it, select, a {} other { 在 {it} 上}}运行', '节点', '它在节点上运行'],
    ['它说“{it}”', '名称a  有 误', '它说“名称a  有 误”'],
    ['输入 `echo x{it}`', '你好', '输入 `echo x你好`'],
  ])('%s with “%s”', (message, value, expected) => {
    expect(said(message, value)).toBe(expected);
  });
});
