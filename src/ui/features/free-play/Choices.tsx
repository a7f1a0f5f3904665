import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { componentOf } from '../../../model/machines/address.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import type { Selection } from '../../../model/protocol/selection.ts';
import { componentName } from '../../../scene/kit/components.ts';
import { groupBy } from '../../../scene/kit/group-by.ts';
import { Button } from '../../kit/Button.tsx';
import { Icon } from '../../kit/icons.tsx';
import { MenuButton } from '../../kit/Menu.tsx';
import { PHONE, useMedia } from '../../kit/use-media.ts';
import { useSession } from '../../session/context.ts';
import { useFaults, useMirror, usePlayback, useView } from '../../session/selectors.ts';
import { useSecond, useSlowMirror } from '../../session/use-slow.ts';
import { openEditorWith, select, showDetails } from '../../session/view.ts';
import styles from './ActionBar.module.css';
import type { Choice } from './choice.ts';
import { choicesFor, isMissing, targets } from './choices.ts';
import { USERS } from './connect.ts';
import { lastActStore, show } from './last-act.ts';
import { suggestionsFor } from './suggestions.ts';
import { TEXT } from './text.ts';

/** A command stays for so long. A refusal stays until it is closed. */
const COMMAND_MS = 10_000;

/** The buttons for the selection, for a call that is being drawn, or else for the cluster. */
export default function Choices(): ReactNode {
  const session = useSession();
  const selection = useView((state) => state.selection);
  const connecting = useView((state) => state.connecting);
  const choices = useChoices(selection, connecting);
  const isGone = useMirror('revision', () => isMissing(session, selection));
  const [pointed, setPointed] = useState<string>();
  // A suggestion is a whole phrase, and a phone has no room for two of them in a row.
  const isFolded = useMedia(PHONE) && connecting === null && selection === null;
  const buttons = isFolded ? [] : choices.filter(({ menu }) => menu === undefined);
  const menus = [...groupBy(choices, ({ menu }) => menu)];
  const isSelection = connecting === null && selection !== null;
  return (
    <>
      {connecting !== null && (
        <b className={styles.title}>
          {connecting === USERS ? TEXT.connect.fromUsers : TEXT.connect.from(splitKey(connecting).name)}
        </b>
      )}
      {isSelection && (
        <>
          <Button look="plain" icon="close" label={TEXT.deselect} onClick={() => select(session, null)} />
          <b className={styles.name}>{nameOf(selection)}</b>
          {isGone && <span className={styles.title}>{TEXT.gone}</span>}
        </>
      )}
      {connecting === null && selection === null && buttons.length > 0 && (
        <span className={styles.title}>{TEXT.try}</span>
      )}
      {buttons.map(({ id, label, icon, isDanger, run }) => (
        <Button
          key={id}
          look={isDanger ? 'danger' : 'outlined'}
          icon={icon}
          aria-label={icon && label}
          onPointerEnter={({ pointerType }) => pointerType === 'mouse' && setPointed(id)}
          onPointerLeave={() => setPointed(undefined)}
          onFocus={({ target }) => target.matches(':focus-visible') && setPointed(id)}
          onBlur={() => setPointed(undefined)}
          onClick={() => {
            setPointed(undefined);
            run();
          }}
        >
          {icon ? undefined : label}
        </Button>
      ))}
      {isFolded && choices.length > 0 && (
        <Menu label={TEXT.suggestions} items={choices.map((choice) => ({ ...choice, effect: undefined }))} />
      )}
      {menus.map(([menu, items]) => menu && <Menu key={menu} label={TEXT.menus[menu]} items={items} />)}
      {isSelection && selection.type === 'object' && !isGone && (
        <Button onClick={() => showDetails(session, true)}>{TEXT.why}</Button>
      )}
      {isSelection && <Button onClick={() => showDetails(session)}>{TEXT.details}</Button>}
      {connecting !== null && (
        <Button look="plain" onClick={() => session.view.setState({ connecting: null })}>
          {TEXT.cancel}
        </Button>
      )}
      <Note pointed={buttons.find(({ id }) => id === pointed)} />
    </>
  );
}

function useChoices(selection: Selection | null, connecting: string | null): readonly Choice[] {
  const session = useSession();
  const { mirror } = session;
  const revision = useSlowMirror('revision', () => `${mirror.epoch} ${mirror.etcdRevision}`);
  const users = useSlowMirror('users', () =>
    mirror.users
      .map(({ isAsking, spec, served }) => isAsking && [spec.to, spec.perSecond, served?.percent === 100])
      .join(),
  );
  const faults = useFaults();
  const speed = usePlayback((state) => state.speed);
  const second = useSecond();
  // Only a wait and a restart depend on the time.
  const time = faults.length > 0 || selection !== null ? second : 0;
  // biome-ignore lint/correctness/useExhaustiveDependencies: they stand for what is read of the mirror.
  return useMemo(() => {
    if (connecting !== null) return targets(session, connecting).map((choice) => ({ ...choice, menu: undefined }));
    return selection === null ? suggestionsFor(session) : choicesFor(session, selection);
  }, [session, selection, connecting, revision, users, faults, speed, time]);
}

function nameOf(selection: Selection): string {
  switch (selection.type) {
    case 'object': {
      const { kind, name } = splitKey(selection.key);
      return `${kind} ${name}`;
    }
    case 'component':
      return componentName(componentOf(selection.address));
    case 'machine':
      return selection.name;
    case 'ghost':
      return selection.component === 'users' ? TEXT.users : componentName(selection.component);
    case 'message':
      return '';
  }
}

function Menu({ label, items }: { readonly label: string; readonly items: readonly Choice[] }): ReactNode {
  return (
    <MenuButton
      label={label}
      className={styles.menu}
      up
      items={() =>
        items.map(({ id, label: own, effect, isDanger, run }) => ({
          id,
          label: own,
          hint: effect,
          danger: isDanger,
          run,
        }))
      }
    >
      {label}
      <Icon name="chevronUp" size={12} />
    </MenuButton>
  );
}

/** The command of the button under the pointer, or of what was just done, or why that was refused. */
function Note({ pointed }: { readonly pointed: Choice | undefined }): ReactNode {
  const session = useSession();
  const last = useStore(lastActStore(session), (state) => state.last);
  useEffect(() => {
    if (last === undefined || last.refusal !== undefined) return;
    const timer = setTimeout(() => show(session), COMMAND_MS);
    return () => clearTimeout(timer);
  }, [session, last]);
  if (pointed?.line && last?.refusal === undefined)
    return (
      <p className={styles.note}>
        {pointed.effect && <span>{pointed.effect}</span>}
        <code>$ {pointed.line}</code>
      </p>
    );
  if (last === undefined) return null;
  const { line, manifest, refusal } = last;
  return (
    <p className={styles.note} role={refusal === undefined ? 'status' : 'alert'}>
      {refusal !== undefined && <span>{TEXT.refused(refusal)}</span>}
      {line && <code>$ {line}</code>}
      {manifest !== undefined && (
        <Button small onClick={() => openEditorWith(session, manifest)}>
          {TEXT.showYaml}
        </Button>
      )}
      {refusal !== undefined && (
        <Button small look="plain" icon="close" label={TEXT.close} onClick={() => show(session)} />
      )}
    </p>
  );
}
