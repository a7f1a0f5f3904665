import { expect, it } from 'vitest';
import { loadFiles, MOST_FILE_BYTES, MOST_FILES } from './page-files.ts';
import type { Answer } from './request.ts';

const element = { name: 'img', isSvg: false, attributes: [], style: '', children: [] };

function answerTo(address: string): Answer {
  if (address.includes('cdn')) return { address, trouble: 'outside' };
  const headers = `Content-Type: ${address.endsWith('css') ? 'text/css' : 'text/html'}\n`;
  const body = address.includes('large') ? 'x'.repeat(MOST_FILE_BYTES + 1) : 'a{background:url(back.png)}';
  return { address, page: { status: address.includes('gone') ? 404 : 200, headers, body } };
}

async function loaded(sheets: readonly string[], pictures: readonly string[]) {
  const root = { ...element, children: pictures.map((reference) => ({ ...element, picture: { reference } })) };
  const page = { address: 'http://app/', base: 'http://app/', root, sheets, hasScripts: false, hasDoctype: true };
  const asked: string[] = [];
  let problems: unknown[] = [];
  const fetch = async (address: string): Promise<Answer> => {
    asked.push(address.replace(page.base, ''));
    return answerTo(address);
  };
  for await (const files of loadFiles(page, fetch))
    problems = [...files.values()].flatMap(({ problem }) => problem ?? []);
  return { asked, problems };
}

it('asks for styles first and for each file once, and says why a file is missing', async () => {
  const pictures = ['a.png', 'a.png#again', 'gone.png', 'large.png', '//cdn/1.png', '//cdn/2.png'];
  expect(await loaded(['@import "a.css"; @import "page";'], pictures)).toEqual({
    asked: ['a.css', 'page', 'a.png', 'gone.png', 'large.png', 'http://cdn/1.png', 'back.png'],
    problems: ['notCss', 404, 'tooLarge', 'outside', 'outside'],
  });
});

it('stops at the limit', async () => {
  const { asked, problems } = await loaded(
    [],
    Array.from({ length: MOST_FILES + 2 }, (_, i) => `${i}.png`),
  );
  expect([asked.length, problems]).toEqual([MOST_FILES, ['tooMany', 'tooMany']]);
});
