import type { ReactNode } from 'react';
import type { IdeaName } from '../../../model/view-addresses.ts';
import { GLYPHS } from '../../../scene/kit/sheet/glyphs.ts';
import { Dialog } from '../../kit/Dialog.tsx';
import { QUESTIONS } from '../../kit/picture-text.ts';
import { useSession } from '../../session/context.ts';
import { openPicture } from './open.ts';
import styles from './pictures.module.css';

type Topic = keyof typeof QUESTIONS.topics;

const PLACES: Readonly<Record<IdeaName, readonly [Topic, keyof typeof GLYPHS]>> = {
  cluster: ['architecture', 'settings'],
  quorum: ['architecture', 'crown'],
  pod: ['workloads', 'box'],
  replicas: ['workloads', 'layers'],
  owners: ['workloads', 'repeat'],
  rollout: ['workloads', 'refreshCw'],
  probes: ['workloads', 'heartPulse'],
  shutdown: ['workloads', 'hourglass'],
  jobs: ['workloads', 'clock'],
  autoscaling: ['workloads', 'chartColumn'],
  request: ['network', 'arrowLeftRight'],
  labels: ['network', 'tag'],
  rules: ['network', 'move'],
  entrances: ['network', 'cloud'],
  routes: ['network', 'globe'],
  namespaces: ['network', 'folder'],
  capacity: ['scheduling', 'cpu'],
  load: ['scheduling', 'users'],
  limits: ['scheduling', 'gauge'],
  placement: ['scheduling', 'ban'],
  drain: ['scheduling', 'unplug'],
  config: ['data', 'fileText'],
  storage: ['data', 'hardDrive'],
  reach: ['security', 'shield'],
  access: ['security', 'keyRound'],
};

/** All pictures by topic. */
export default function IdeasDialog(): ReactNode {
  const session = useSession();
  const ideas = Object.keys(PLACES) as IdeaName[];
  return (
    <Dialog
      title={QUESTIONS.title}
      closeLabel={QUESTIONS.close}
      onClose={() => session.view.setState({ dialog: null })}
    >
      {(Object.keys(QUESTIONS.topics) as Topic[]).map((topic) => (
        <section key={topic} className={styles.topic}>
          <h3>{QUESTIONS.topics[topic]}</h3>
          {ideas
            .filter((idea) => PLACES[idea][0] === topic)
            .map((idea) => (
              <button key={idea} type="button" onClick={() => openPicture(session, `idea/${idea}`)}>
                <svg viewBox="0 0 24 24" aria-hidden="true">
                  <path d={GLYPHS[PLACES[idea][1]]} />
                </svg>
                {QUESTIONS.titles[idea]}
              </button>
            ))}
          {topic === 'architecture' && (
            <button
              type="button"
              onClick={() => void import('./own-operator.ts').then((own) => own.openOperator(session))}
            >
              <svg viewBox="0 0 24 24" aria-hidden="true">
                <path d={GLYPHS.repeat} />
              </svg>
              {QUESTIONS.operator}
            </button>
          )}
        </section>
      ))}
    </Dialog>
  );
}
