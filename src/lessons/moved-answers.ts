type Answers = Readonly<Record<number, number>>;

/** By lesson and stop: where the answers of released questions are now. A saved run stores an answer by its position. */
const MOVED: Readonly<Record<string, Readonly<Record<number, readonly number[]>>>> = {
  apply: { 0: [0, 2], 3: [0, 2, 1] },
  'control-plane-down': { 0: [1, 0], 1: [1, 0], 2: [0, 2] },
  'node-dies': { 3: [0, 2] },
  'odd-numbers': { 2: [1, 0, 2] },
  request: { 0: [0, 3], 2: [0, 2, 1] },
  rollout: { 3: [0, 2] },
};

/** The answers of a saved place, by their positions in today's lesson. */
export function answersNow(
  id: string | undefined,
  { answers, edition }: { readonly answers: Answers; readonly edition?: number },
): { readonly answers: Answers } {
  const moved = edition === undefined ? MOVED[id ?? ''] : undefined;
  const entries = Object.entries(answers).map(([stop, choice]) => [stop, moved?.[Number(stop)]?.[choice] ?? choice]);
  return { answers: Object.fromEntries(entries) };
}
