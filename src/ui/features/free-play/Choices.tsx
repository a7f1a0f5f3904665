import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { componentOf } from '../../../model/machines/address.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import type { Selection } from '../../../model/protocol/selection.ts';
import { componentName } from '../../../scene/kit/components.ts';
import { groupBy } from '../../../scene/kit/group-by.ts';
import { Button } from '../../kit/Button.tsx';
import { Icon } from '../../kit/icons.tsx';
import { MenuButton, type MenuItem } from '../../kit/Menu.tsx';
import { PHONE, useMedia } from '../../kit/use-media.ts';
import { useSession } from '../../session/context.ts';
import { useFaults, useMirror, usePlayback, useView } from '../../session/selectors.ts';
import type { Session } from '../../session/session.ts';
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

/** A longer label may take two lines. */
const LONG_LABEL = 16;

/** The buttons for the selection, for a call that is being drawn, or else for the cluster. */
export default function Choices({ foldsSuggestions = false }: { readonly foldsSuggestions?: boolean }): ReactNode {
  const session = useSession();
  const selection = useView((state) => state.selection);
  const connecting = useView((state) => state.connecting);
  const offered = useChoices(selection, connecting);
  const isGone = useMirror('revision', () => isMissing(session, selection));
  const [pointed, setPointed] = useState<string>();
  const isSelection = connecting === null && selection !== null;
  const questions = isSelection ? questionsFor(session, selection.type === 'object' && !isGone) : [];
  // A phone has no room for a row of buttons, so one menu holds them all.
  const isFolded = (useMedia(PHONE) || (foldsSuggestions && !isSelection)) && connecting === null;
  const direct = offered.filter(({ menu }) => menu === undefined);
  const menus = [...groupBy(offered, ({ menu }) => menu)];
  const buttons = isFolded ? [] : direct;
  const folded: MenuItem[] = [...questions, ...direct, ...menus.flatMap(([menu, items]) => (menu ? items : []))].map(
    (choice) => ({ ...itemOf(choice), hint: undefined, group: choice.menu && TEXT.menus[choice.menu] }),
  );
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
          <b className={styles.name} data-gone={isGone}>
            {nameOf(selection, isFolded)}
          </b>
          {isGone && <span className={isFolded ? 'visually-hidden' : styles.title}>{TEXT.gone}</span>}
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
          className={label.length > LONG_LABEL ? styles.wraps : undefined}
          style={{ '--letters': label.length }}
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
      {isFolded && folded.length > 0 && (
        <Menu label={isSelection ? TEXT.actions : TEXT.suggestions} items={() => folded} />
      )}
      {!isFolded && (
        <>
          {menus.map(
            ([menu, items]) => menu && <Menu key={menu} label={TEXT.menus[menu]} items={() => items.map(itemOf)} />,
          )}
          {questions.map(({ id, label, run }) => (
            <Button key={id} onClick={run}>
              {label}
            </Button>
          ))}
        </>
      )}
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

function questionsFor(session: Session, hasCause: boolean): Choice[] {
  const details: Choice = { id: 'details', label: TEXT.details, run: () => showDetails(session) };
  return hasCause ? [{ id: 'why', label: TEXT.why, run: () => showDetails(session, true) }, details] : [details];
}

function nameOf(selection: Selection, isShort: boolean): string {
  switch (selection.type) {
    case 'object': {
      const { kind, name } = splitKey(selection.key);
      return isShort ? name : `${kind} ${name}`;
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

const itemOf = ({ id, label, effect, isDanger, run }: Choice): MenuItem => ({
  id,
  label,
  hint: effect,
  danger: isDanger,
  run,
});

export function Menu({
  label,
  items,
}: {
  readonly label: string;
  items(session: Session): readonly MenuItem[];
}): ReactNode {
  const session = useSession();
  return (
    <MenuButton label={label} className={styles.menu} up items={() => items(session)}>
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
  const { line, manifest, refusal, remark } = last;
  return (
    <p className={styles.note} role={refusal === undefined ? 'status' : 'alert'}>
      {refusal !== undefined && <span>{TEXT.refused(refusal)}</span>}
      {remark && <span>{remark}</span>}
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
