import { Fragment, type ReactNode, useState } from 'react';
import type { Container, DaemonSet, Deployment } from '../../../model/api/generated/types.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import { traitsOf } from '../../../model/objects/kinds.ts';
import { targetOf } from '../../../model/protocol/command-line.ts';
import { sh } from '../../../model/text/shell-word.ts';
import { Button } from '../../kit/Button.tsx';
import { useSession } from '../../session/context.ts';
import { useObject } from '../../session/selectors.ts';
import { useSecond, useSlowMirror } from '../../session/use-slow.ts';
import { Section } from '../panel/parts.tsx';
import { carryOut } from '../selection/last-act.ts';
import { actionsInDetails } from '../selection/main-actions.ts';
import { refOf } from '../selection/offers.ts';
import { OFFERS as T } from '../selection/text.ts';
import { useForwards } from '../selection/use-choices.ts';
import { RunButton } from '../terminal/RunButton.tsx';
import styles from './Offers.module.css';
import { inTheirPlaces, type Used } from './offer-places.ts';

/** What can be done with an object, each with the command that does the same. */
export function Offers({ objectKey }: { readonly objectKey: string }) {
  const session = useSession();
  const object = useObject(objectKey);
  // A restart is stamped with the time; what else there is to offer follows from other objects too.
  useSecond();
  useForwards();
  useSlowMirror('revision', () => session.mirror.etcdRevision);
  const [used, setUsed] = useState<Used & { readonly of: string }>();
  const offers = inTheirPlaces(actionsInDetails(session, objectKey), used?.of === objectKey ? used : undefined);
  if (object === undefined || offers.length === 0) return null;
  const { isScaled, hasRollouts } = traitsOf(splitKey(objectKey).kind);
  return (
    <Section title={T.title}>
      <ul className={styles.offers}>
        {isScaled && <Scale objectKey={objectKey} deployment={object as Deployment} />}
        {hasRollouts && <Image objectKey={objectKey} workload={object as Deployment | DaemonSet} />}
        {offers.map(({ id, label, effect, line = '', isDanger, isGone, run }) => (
          <Row key={id} line={line} onUse={() => setUsed({ of: objectKey, id, among: offers })}>
            <Button look={isDanger ? 'danger' : 'outlined'} className={styles.button} disabled={isGone} onClick={run}>
              {label}
            </Button>
            <span>{effect}</span>
          </Row>
        ))}
      </ul>
    </Section>
  );
}

interface RowProps {
  readonly line: string;
  readonly children: ReactNode;
  /** Either of its buttons was pressed. */
  onUse?(): void;
}

function Row({ line, children, onUse }: RowProps) {
  return (
    <li className={styles.offer} onClickCapture={onUse}>
      <div className={styles.act}>{children}</div>
      {line !== '' && (
        <div className={styles.command}>
          <code className={styles.line}>
            {line.split(' ').map((word, i) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: the words of a line never change places.
              <Fragment key={i}>
                {i > 0 && ' '}
                <span>{word}</span>
              </Fragment>
            ))}
          </code>
          <RunButton line={line} />
        </div>
      )}
    </li>
  );
}

const MOST_COPIES = 500;

function Scale({ objectKey, deployment }: { readonly objectKey: string; readonly deployment: Deployment }) {
  const session = useSession();
  const now = deployment.spec?.replicas ?? 1;
  const [asked, setAsked] = useState<number>();
  const replicas = asked ?? now;
  const ref = refOf(objectKey, deployment);
  const scale = (): void => {
    void carryOut(session, { acts: [{ act: 'scale', ref, replicas }] });
    setAsked(undefined);
  };
  const change = (to: number): void => setAsked(Math.min(MOST_COPIES, Math.max(0, Math.trunc(to) || 0)));
  return (
    <Row line={sh`kubectl scale ${targetOf(ref)} --replicas=${replicas}`}>
      <Button className={styles.button} disabled={replicas === now} onClick={scale}>
        {T.scale}
      </Button>
      <input
        type="number"
        min={0}
        max={MOST_COPIES}
        aria-label={T.copies}
        className={styles.number}
        value={replicas}
        onChange={({ target }) => change(target.valueAsNumber)}
        onKeyDown={({ key }) => key === 'Enter' && scale()}
      />
      <span>{T.copies.toLowerCase()}</span>
    </Row>
  );
}

interface ImageProps {
  readonly objectKey: string;
  readonly workload: Deployment | DaemonSet;
}

function Image({ objectKey, workload }: ImageProps) {
  const containers = workload.spec?.template?.spec?.containers ?? [];
  return containers.map((container) => (
    <ImageOf key={container.name} container={container} objectKey={objectKey} workload={workload} />
  ));
}

function ImageOf({
  container: { name, image = '' },
  objectKey,
  workload,
}: ImageProps & { readonly container: Container }) {
  const session = useSession();
  const [asked, setAsked] = useState<string>();
  const wanted = (asked ?? image).trim();
  const ref = refOf(objectKey, workload);
  const line = sh`kubectl set image ${targetOf(ref)} ${name}=${wanted}`;
  const patch = { spec: { template: { spec: { containers: [{ name, image: wanted }] } } } };
  const isNew = wanted !== image && wanted !== '';
  const set = (): void => {
    if (isNew) void carryOut(session, { acts: [{ act: 'patch', ref, type: 'strategic', patch, line }] });
    setAsked(undefined);
  };
  return (
    <Row line={line}>
      <Button className={styles.button} disabled={!isNew} onClick={set}>
        {T.image}
      </Button>
      <input
        type="text"
        aria-label={T.imageOf(name)}
        className={styles.text}
        spellCheck={false}
        value={asked ?? image}
        onChange={({ target }) => setAsked(target.value)}
        onKeyDown={({ key }) => key === 'Enter' && set()}
      />
    </Row>
  );
}
