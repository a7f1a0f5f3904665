import type { ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { AsText } from './architecture/AsText.tsx';
import { Bar } from './Bar.tsx';
import { Cover } from './Cover.tsx';
import { type PageData, titleOf } from './catalogue.ts';
import { Home } from './Home.tsx';
import { TEXT } from './text.ts';

/** A page of Learn as the build writes it (scripts/build/learn-pages.ts). */
export function staticPage(data: PageData): { readonly head: string; readonly body: string } {
  const { lesson, isArchitecture } = data;
  const title = titleOf(data);
  const description = isArchitecture ? TEXT.architecture.about : (lesson?.description ?? TEXT.description);
  const head = (
    <>
      <title>{title}</title>
      <meta name="description" content={description} />
    </>
  );
  return { head: renderToStaticMarkup(head), body: renderToStaticMarkup(bodyOf(data)) };
}

function bodyOf(data: PageData): ReactNode {
  const { lesson, catalogue, isArchitecture } = data;
  if (isArchitecture)
    return (
      <>
        <Bar current="architecture" />
        <AsText />
        <p className="starting">{TEXT.starting}</p>
      </>
    );
  if (lesson === undefined) return <Home catalogue={catalogue} />;
  return (
    <>
      {/* A link to the first step shows this instead of the cover, until the script has run. */}
      <p id="1" className="starting first-step">
        {TEXT.starting}
      </p>
      <Cover data={data} lesson={lesson} />
    </>
  );
}
