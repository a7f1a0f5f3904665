import { type ReactNode, useEffect } from 'react';
import { createWorkerSource } from '../../../../client/client.ts';
import { type ArchitecturePart, CHOSEN_PART, isArchitecturePart } from '../../../../model/architecture.ts';
import type { Action } from '../../../../scene/kit/scene.ts';
import { ReloadButton } from '../../../kit/failures/Boundary.tsx';
import { Problems } from '../../../lessons/player/Problems.tsx';
import { SessionContext } from '../../../session/context.ts';
import { createSession } from '../../../session/create-session.ts';
import { usePlayback } from '../../../session/selectors.ts';
import { Diagram, loadPicture } from '../../../stage/Diagram.tsx';
import { TEXT } from '../stop/text.ts';
import './architecture.css';
import { useStore } from 'zustand';
import { Caption } from './Caption.tsx';
import { Offers, Place, Replicas, Transport } from './Controls.tsx';
import { Director } from './director.ts';
import { InPage } from './InPage.tsx';
import { performInPicture } from './switches.ts';
import { Take } from './Take.tsx';

const director = new Director(createSession(createWorkerSource()));

/** The architecture with its working cluster. The address names the chosen component, as in `#scheduler`. */
export default function Architecture(): ReactNode {
  useEffect(followAddress, []);
  useEffect(listenToKeys, []);
  return (
    <SessionContext value={director.session}>
      <main className="architecture">
        <div className="take">
          <Take />
        </div>
        {/* It comes first for the keyboard, which would otherwise pass every component and switch on its way. */}
        <div className="band">
          <Place director={director} />
          <Caption director={director} />
          <Offers director={director} />
          <div className="tools">
            <Transport director={director} />
            <Replicas director={director} />
          </div>
        </div>
        <Picture />
      </main>
    </SessionContext>
  );
}

function Picture(): ReactNode {
  const isReady = useStore(director.started);
  const failure = usePlayback(({ missing, stopped }) => missing ?? stopped);
  // Its code arrives while the cluster starts. The diagram itself reports if it does not.
  useEffect(() => void loadPicture('architecture').catch(() => {}), []);
  return (
    <div className="picture">
      {isReady && failure === undefined && (
        <Diagram
          isEmbedded
          scrollsWithPage
          renderOver={(scene) => <InPage scene={scene} />}
          hasWords={false}
          hasBreadcrumb={false}
          perform={perform}
          renderFollowed={() => null}
        />
      )}
      {!isReady && failure === undefined && <p className="starting">{TEXT.starting}</p>}
      {failure !== undefined && (
        <p role="alert" className="starting">
          {failure} <ReloadButton />
        </p>
      )}
      <Problems />
    </div>
  );
}

function perform(action: Action): void {
  if (action.do !== 'choose') performInPicture(director, action);
  else if (action.name === CHOSEN_PART && isArchitecturePart(action.value)) director.choose(action.value);
}

function partInAddress(): ArchitecturePart | undefined {
  const name = location.hash.slice(1);
  return isArchitecturePart(name) ? name : undefined;
}

function followAddress(): () => void {
  const follow = (): void => director.choose(partInAddress());
  follow();
  addEventListener('hashchange', follow);
  const unsubscribe = director.store.subscribe(({ part }) => {
    if (part !== partInAddress()) history.replaceState(null, '', part ? `#${part}` : location.href.replace(/#.*/, ''));
  });
  return () => {
    removeEventListener('hashchange', follow);
    unsubscribe();
  };
}

/** Inside the picture the arrow keys move between its components, and on a control Space presses it. */
function listenToKeys(): () => void {
  const onKey = (event: KeyboardEvent): void => {
    const { key } = event;
    const target = event.target as Element;
    if (event.defaultPrevented || event.altKey || event.ctrlKey || event.metaKey) return;
    if (target.closest('input, textarea, select, dialog, details[open], [role=menu], [popover]')) return;
    if (key === 'ArrowRight') void director.step('next');
    else if (key === 'ArrowLeft') void director.step('previous');
    else if (key === ' ' && !target.closest('button, summary')) director.togglePlay();
    else if (key === 'Escape') director.choose(undefined);
    else return;
    event.preventDefault();
  };
  addEventListener('keydown', onKey);
  return () => removeEventListener('keydown', onKey);
}
