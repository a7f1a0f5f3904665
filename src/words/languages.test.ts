import { expect, it } from 'vitest';
import { languageFor } from './languages.ts';

it('a tag leads to its language, and Traditional Chinese to none', () => {
  expect(['zh', 'zh-CN', 'zh-Hans', 'zh-Hans-HK', 'zh_cn'].map(languageFor)).toEqual(Array(5).fill('zh'));
  expect(['de-AT', 'EN-us'].map(languageFor)).toEqual(['de', 'en']);
  expect(['zh-TW', 'zh-Hant', 'fr', 'dee', 'constructor', '', null].map(languageFor).filter(Boolean)).toEqual([]);
});
