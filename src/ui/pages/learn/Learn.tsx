import { lazy, Suspense, useState, useSyncExternalStore } from 'react';
import { namesLesson } from '../../features/lesson/recognise.ts';
import { Cover } from './Cover.tsx';
import type { PageData } from './catalogue.ts';
import { Home } from './Home.tsx';
import { Sheet } from './Sheet.tsx';
import { TEXT } from './text.ts';

const notLoaded = () => ({ default: () => <Sheet title={TEXT.cannotPlay}>{TEXT.notLoaded}</Sheet> });
const Playing = lazy(() => import('./Playing.tsx').then(({ Playing }) => ({ default: Playing })).catch(notLoaded));
const Review = lazy(() => import('./Review.tsx').then(({ Review }) => ({ default: Review })).catch(notLoaded));

function onHash(changed: () => void): () => void {
  addEventListener('hashchange', changed);
  return () => removeEventListener('hashchange', changed);
}

/** Any page of Learn; the stage and the engine are loaded when a lesson is started. */
export function Learn({ data }: { readonly data: PageData }) {
  const hash = useSyncExternalStore(onHash, () => location.hash.replace(/^#\d+$/, '#stop'));
  const [text, setText] = useState<string>();
  const { lesson, id = '' } = data;
  const isPlayed = lesson ? hash === '#stop' : text !== undefined || namesLesson();
  if (lesson && hash === '#review')
    return (
      <Suspense>
        <Review id={id} lesson={lesson} />
      </Suspense>
    );
  if (!isPlayed)
    return lesson ? <Cover data={data} lesson={lesson} /> : <Home catalogue={data.catalogue} onOpen={setText} />;
  return (
    <Suspense fallback={<p className="starting">{TEXT.starting}</p>}>
      <Playing key={hash} data={data} source={lesson ?? text} />
    </Suspense>
  );
}
