import { useState } from 'react';
import { DIFFICULTIES, DOMAINS, type Domain, TOPICS } from '../../../lessons/format/curriculum.ts';
import { optionsOf } from '../../kit/options.tsx';
import { TEXT as LESSON } from '../../lessons/player/text.ts';
import { addressOf, type Catalogue, type Listing, onShelf } from './catalogue.ts';
import { Done } from './Done.tsx';
import { PRACTICE } from './practice-text.ts';
import type { Learnt, Progress } from './progress/progress.ts';
import { hasBegun, Shelf } from './Shelf.tsx';
import { TEXT } from './text.ts';

/** The third part of Learn's home: the exams, and the challenges by topic. */
export function Practise({ catalogue, lessons }: { readonly catalogue: Catalogue; readonly lessons: Progress }) {
  const [difficulty, setDifficulty] = useState('');
  const [domain, setDomain] = useState('');
  const shown = onShelf(catalogue, 'challenges').filter(
    (one) => ['', one.difficulty].includes(difficulty) && ['', ...(one.domains ?? [])].includes(domain),
  );
  const isBegun = hasBegun([...onShelf(catalogue, 'challenges'), ...onShelf(catalogue, 'exams')], lessons);
  return (
    <Shelf id="fix-it" title={TEXT.ways.challenges.title} about={PRACTICE.about} isOpen={isBegun}>
      <div className="filters">
        <label>
          {PRACTICE.difficulty}
          <select value={difficulty} onChange={({ target }) => setDifficulty(target.value)}>
            <option value="">{PRACTICE.any}</option>
            {optionsOf(DIFFICULTIES, (one) => PRACTICE.difficulties[one])}
          </select>
        </label>
        <label>
          {PRACTICE.domain}
          <select value={domain} onChange={({ target }) => setDomain(target.value)}>
            <option value="">{PRACTICE.any}</option>
            {optionsOf(
              Object.keys(DOMAINS) as Domain[],
              (one) => `${one.split('/')[0]?.toUpperCase()}: ${PRACTICE.domains[one]}`,
            )}
          </select>
        </label>
        <small aria-live="polite">{PRACTICE.shown(shown.length)}</small>
      </div>
      <div className="topics">
        {TOPICS.filter((topic) => shown.some((one) => one.topic === topic)).map((topic) => (
          <div key={topic}>
            <h3>{PRACTICE.topics[topic]}</h3>
            {shown.map((one) => one.topic === topic && <Row key={one.id} challenge={one} learnt={lessons[one.id]} />)}
          </div>
        ))}
      </div>
      <div className="exams">
        {onShelf(catalogue, 'exams').map(({ id, title, description, minutes = 0 }) => (
          <a key={id} className="card" href={`${id}.html`}>
            <b>
              {title} {lessons[id]?.isDone && <Done />}
            </b>{' '}
            <small>{TEXT.minutes(minutes)}</small>{' '}
            <span>
              {description} {lessons[id]?.score !== undefined && <b>{PRACTICE.best(lessons[id].score)}</b>}
            </span>
          </a>
        ))}
      </div>
    </Shelf>
  );
}

function Row({ challenge, learnt }: { readonly challenge: Listing; readonly learnt: Learnt | undefined }) {
  const { id, title, description, difficulty } = challenge;
  return (
    <a href={addressOf(id)}>
      <b>
        {title} {learnt?.isDone && <Done />}
      </b>{' '}
      <small data-difficulty={difficulty}>{difficulty && PRACTICE.difficulties[difficulty]}</small>{' '}
      <span>{learnt?.moves === undefined ? description : LESSON.goal.met(learnt.moves)}</span>
    </a>
  );
}
