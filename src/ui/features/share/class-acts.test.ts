import { expect, it, vi } from 'vitest';
import type { RunInput } from '../../../model/runs/run.ts';
import type { Shareable, ShareRequest } from '../../../model/runs/sharing.ts';
import { SECRETS } from '../../session/private-values.ts';
import { askAboutSecrets, type SecretsChoice, shareQuestion } from '../../session/sharing.ts';
import { createTestSession } from '../../testing/session.ts';
import { ClassActs } from './class-acts.ts';

/** The lines `secret NAME` and `archive NAME` make a Secret, and only the first kind can have a stand-in. */
function shareable({ run }: ShareRequest): Shareable {
  const text = JSON.stringify(run);
  const named = (pattern: RegExp): string[] => text.match(pattern) ?? [];
  return {
    run: JSON.parse(text.replace(/secret \w+/g, 'standin')),
    withSecrets: run,
    replaced: named(/(?<=secret )\w+/g).map((name) => ({ is: 'secret', name })),
    others: [],
    inArchives: named(/(?<=archive )\w+/g),
  };
}

vi.mock('../../session/background-engine.ts', () => ({
  openBackgroundEngine: () => ({
    call: async (_service: string, _name: string, request: ShareRequest) => shareable(request),
    close: () => {},
  }),
}));

function createClass() {
  const session = createTestSession();
  const forClass = new ClassActs(session);
  const questions = shareQuestion(session);
  let own = { branch: 'main', inputs: [] as RunInput[] };
  vi.spyOn(session.source, 'query').mockImplementation(async () => ({ ...own, options: {}, from: 0 }) as never);
  return {
    session,
    type(text: string): void {
      const at = own.inputs.length;
      own = { ...own, inputs: [...own.inputs, { at, after: at, input: { act: 'type', terminal: '1', text } }] };
    },
    undo(): void {
      own = { branch: `before ${own.branch}`, inputs: own.inputs.slice(0, -1) };
    },
    /** Whether the teacher was asked, and the lines that the class gets. */
    async next(answer: SecretsChoice | 'close' | (() => void) = 'close') {
      let isAsked = false;
      const stop = questions.subscribe(({ question }) => {
        if (question === undefined || isAsked) return;
        isAsked = true;
        if (typeof answer === 'function') queueMicrotask(answer);
        else question.answer(answer === 'close' ? undefined : answer);
      });
      const acts = await forClass.next();
      stop();
      return { isAsked, sent: acts?.inputs.map(({ input }) => 'text' in input && input.text) };
    },
  };
}

it.each(['archive db', 'secret db'])(
  'closing the question about "%s" sends nothing until it is answered',
  async (line) => {
    const { session, type, next } = createClass();
    type(line);
    expect(await next('close')).toEqual({ isAsked: true, sent: undefined });
    expect(session.said.getState().text).toBe(SECRETS.withheld);
    expect(await next()).toEqual({ isAsked: false, sent: undefined });
    type('ls');
    expect(await next('close')).toEqual({ isAsked: true, sent: undefined });
    type('pwd');
    expect(await next('included')).toEqual({ isAsked: true, sent: [line, 'ls', 'pwd'] });
  },
);

it('a class goes on when the withheld step is undone', async () => {
  const { type, undo, next } = createClass();
  type('ls');
  await next();
  type('archive db');
  await next('close');
  undo();
  expect(await next()).toEqual({ isAsked: false, sent: ['ls'] });
});

it('a question that another one displaces sends nothing', async () => {
  const { session, type, next } = createClass();
  type('archive db');
  const askAnother = (): void => void askAboutSecrets(session, shareable({ run: {} as never }));
  expect(await next(askAnother)).toEqual({ isAsked: true, sent: undefined });
});

it('choosing stand-ins covers later Secrets, but not a later archive', async () => {
  const { type, next } = createClass();
  type('secret one');
  expect(await next('stand-ins')).toEqual({ isAsked: true, sent: ['standin'] });
  type('secret two');
  expect(await next()).toEqual({ isAsked: false, sent: ['standin'] });
  type('archive db');
  expect(await next('close')).toEqual({ isAsked: true, sent: undefined });
  type('ls');
  expect(await next('stand-ins')).toEqual({ isAsked: true, sent: ['archive db', 'ls'] });
  type('pwd');
  expect(await next()).toEqual({ isAsked: false, sent: ['pwd'] });
  type('archive cache');
  expect(await next('close')).toEqual({ isAsked: true, sent: undefined });
});
