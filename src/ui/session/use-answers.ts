/** Puts a scene's queries to the engine: see src/scene/kit/questions.ts. */
import { useEffect, useRef } from 'react';
import type { Query } from '../../model/channel/query.ts';
import { type Answers, queryId } from '../../scene/kit/questions.ts';
import { useSession } from './context.ts';

/** Asks again when the queries or `version` change. One round is under way at a time, so a busy engine is asked less often. */
export function useAnswers(queries: readonly Query[], version: unknown, receive: (answers: Answers) => void): void {
  const { source } = useSession();
  const round = useRef<{ isUnderWay: boolean; next?: readonly Query[]; last?: string }>({ isUnderWay: false });
  const ids = queries.map(queryId).join();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the ids stand for the queries, and a new version is a reason to ask again.
  useEffect(() => {
    const { current } = round;
    current.next = queries.length > 0 && source.isConnected() ? queries : undefined;
    const askAll = async (): Promise<void> => {
      current.isUnderWay = true;
      for (let asked = current.next; asked !== undefined; asked = current.next) {
        current.next = undefined;
        // A query fails when the engine is replaced meanwhile. The next frame asks again.
        const answers = await Promise.all(asked.map((query) => source.query(query).catch(() => undefined)));
        const all = Object.fromEntries(asked.map((query, i) => [queryId(query), answers[i]]));
        // The view need not run again for the same answers.
        const text = JSON.stringify(all);
        if (text !== current.last) receive(all);
        current.last = text;
      }
      current.isUnderWay = false;
    };
    if (!current.isUnderWay) void askAll();
  }, [source, ids, version, receive]);
}
