// @module-tag slow

/** The real Node.js is the judge: the apps in testdata/ must answer, print and end in the same way under both. */
import { describe, expect, it } from 'vitest';
import { type App, appsIn, type Result, runBoth } from './test-apps.ts';

/** Leaves out the calls in a stack, and the validators of a file, which depend on when it was written. */
function comparable({ responses, stdout, stderr, exitCode, limit }: Result): object {
  const withoutStacks = (text: string): string =>
    text.replace(/\n +(at .*?|\.\.\. \d+ lines matching.*)( \{)?$/gm, '$2').replace(/<br> &nbsp; &nbsp;at .*(?=<\/pre>)/, '');
  return {
    responses: responses.map((response) => {
      if (response === undefined) return 'closed';
      const body = withoutStacks(response.body);
      const headers = { ...response.headers };
      if ('Last-Modified' in headers) Object.assign(headers, { 'Last-Modified': 'a time', ETag: 'a tag' });
      if (body !== response.body) delete headers['Content-Length'];
      return { status: response.status, headers, body };
    }),
    stdout: withoutStacks(stdout),
    // Above a crash Node shows a line of its own source if that has thrown the error.
    stderr: withoutStacks(stderr.replace(/^.*:\d+\r?\n.*\n[ \t]*\^+\n\n?/m, '')).replace(/^\n+/gm, ''),
    exitCode,
    limit,
  };
}

async function compare(app: App): Promise<void> {
  const { model, real } = await runBoth(app);
  expect(real.stdout + real.stderr).not.toBe('');
  expect(comparable(model)).toEqual(comparable(real));
}

// Other versions word some messages differently, and Windows has other paths and no signals.
describe.runIf(process.version.startsWith('v20.') && process.platform === 'linux')('as in the real Node.js', () => {
  it.each(appsIn('servers.txt'))('$name', compare);
  it.each(['scripts.txt', 'failures.txt', 'packages.txt'].flatMap(appsIn))('$name', { tags: 'long' }, compare);
});
