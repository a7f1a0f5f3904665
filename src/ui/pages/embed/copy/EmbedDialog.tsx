import { useEffect, useState } from 'react';
import { FIRST_VIEW } from '../../../../model/view-addresses.ts';
import { toPayload } from '../../../../runs/file/payload.ts';
import { PAGE_TRANSLATION } from '../../../../words/catalogue.ts';
import { Button } from '../../../kit/Button.tsx';
import { Dialog } from '../../../kit/Dialog.tsx';
import form from '../../../kit/Form.module.css';
import { copyText } from '../../../kit/files.ts';
import { useSession } from '../../../session/context.ts';
import { preferences } from '../../../session/preferences.ts';
import { useView } from '../../../session/selectors.ts';
import type { Still } from '../picture.ts';
import { TEXT } from '../text.ts';
import styles from './copy.module.css';
import { Preview } from './Preview.tsx';
import { embedAddress, type Piece, RECIPES, type Story } from './recipes.ts';
import { type Offer, offers } from './story.ts';

const HOME = new URL('.', location.href).href;

/** Writes the snippet that shows this run or lesson in somebody's site. */
export default function EmbedDialog() {
  const session = useSession();
  const [found, setFound] = useState<readonly Offer[] | Error>();
  const [chosen, choose] = useState(0);
  useEffect(() => void offers(session).then(setFound, setFound), [session]);
  const all = found instanceof Error ? undefined : found;
  const offer = all?.[chosen];
  return (
    <Dialog title={TEXT.copyEmbed} closeLabel={TEXT.close} onClose={() => session.view.setState({ dialog: null })}>
      {found === undefined && <progress className={form.waiting} aria-label={TEXT.copyEmbed} />}
      {found instanceof Error && <p role="alert">{TEXT.noEmbed(found.message)}</p>}
      {all?.length === 0 && <p>{TEXT.nothingDone}</p>}
      {all !== undefined && offer !== undefined && (
        <div className={styles.form}>
          <Choice label={TEXT.story} names={all.map(({ name }) => name)} value={chosen} onChange={choose} />
          <Cut key={chosen} offer={offer} />
        </div>
      )}
    </Dialog>
  );
}

function Cut({ offer: { story: all, parts, upTo } }: { readonly offer: Offer }) {
  const [first, setFirst] = useState(0);
  const [wantedLast, setLast] = useState(parts.length - 1);
  const [picture, setPicture] = useState<Still>();
  const last = Math.max(first, wantedLast);
  const [cut, setCut] = useState<{ readonly last: number; readonly story: Story | Error }>();
  const isWhole = upTo === undefined || last === parts.length - 1;
  useEffect(() => {
    let isWanted = true;
    const take = (story: Story | Error): void => void (isWanted && setCut({ last, story }));
    if (!isWhole) void upTo(last).then(take, take);
    return () => {
      isWanted = false;
    };
  }, [isWhole, upTo, last]);
  const whole = isWhole ? all : cut?.last === last ? cut.story : undefined;
  const names = parts.map(({ name }) => name);
  const view = useView((state) => state.address);
  const layers = useView((state) => state.choices.layers);
  const { telling } = preferences.getState();
  const lang = PAGE_TRANSLATION.code;
  const story = {
    ...(first > 0 && { from: parts[first]?.from }),
    ...(last < parts.length - 1 && { to: parts[last]?.to }),
    ...(view !== FIRST_VIEW && { view }),
    ...(layers !== undefined && { layers }),
    ...(telling !== 'gist' && { level: telling }),
    ...(lang !== 'en' && { lang }),
    ...whole,
  } as Story;
  const isReady = whole !== undefined && !(whole instanceof Error);
  const address = embedAddress(HOME, story);
  return (
    <>
      <Choice label={TEXT.from} names={names} value={first} onChange={setFirst} />
      <Choice label={TEXT.to} names={names} value={last} onChange={setLast} />
      {whole instanceof Error && <p role="alert">{TEXT.noEmbed(whole.message)}</p>}
      {isReady && <Preview key={address} address={address} onPicture={setPicture} />}
      <Snippets story={isReady ? story : undefined} picture={picture} />
    </>
  );
}

function Snippets({ story, picture }: { readonly story: Story | undefined; readonly picture: Still | undefined }) {
  const [site, setSite] = useState(0);
  const [ownTitle, setTitle] = useState<string>();
  const [payload, setPayload] = useState<string>();
  const title = ownTitle ?? picture?.title ?? '';
  useEffect(() => {
    if (picture === undefined) setPayload(undefined);
    else void toPayload(JSON.stringify({ ...picture, title }), 'picture').then(setPayload);
  }, [picture, title]);
  const pieces =
    story &&
    Object.values(RECIPES)[site]?.(HOME, {
      ...(title && { label: title }),
      ...story,
      ...(payload && { picture: payload }),
    });
  return (
    <>
      <Choice label={TEXT.site} names={Object.keys(RECIPES)} value={site} onChange={setSite} />
      <label className={styles.title}>
        {TEXT.title}
        <input className={form.input} value={title} maxLength={80} onChange={({ target }) => setTitle(target.value)} />
      </label>
      {pieces?.map((piece) => (
        <Snippet key={piece.text} {...piece} />
      ))}
      <p className={`${form.note} ${styles.wide}`}>{TEXT.loadsFrom(HOME)}</p>
    </>
  );
}

function Snippet({ file, text }: Piece) {
  const [outcome, setOutcome] = useState<string>();
  const copy = (): void =>
    void copyText(text).then(
      () => setOutcome(TEXT.copied),
      () => setOutcome(TEXT.copyByHand),
    );
  return (
    <div className={styles.snippet}>
      <label>
        {TEXT.into(file)}
        <textarea readOnly rows={3} className={form.input} value={text} onFocus={({ target }) => target.select()} />
      </label>
      <Button look="primary" icon="copy" aria-live="polite" onClick={copy}>
        {outcome ?? TEXT.copy}
      </Button>
    </div>
  );
}

interface ChoiceProps {
  readonly label: string;
  readonly names: readonly string[];
  readonly value: number;
  onChange(value: number): void;
}

function Choice({ label, names, value, onChange }: ChoiceProps) {
  return (
    <label>
      {label}
      <select className={form.input} value={value} onChange={({ target }) => onChange(target.selectedIndex)}>
        {[...names.entries()].map(([place, name]) => (
          <option key={place} value={place}>
            {name}
          </option>
        ))}
      </select>
    </label>
  );
}
