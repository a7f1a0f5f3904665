import { SPEEDS } from '../../features/actions/actions.ts';
import { Icon } from '../../kit/icons.tsx';
import { MenuButton, type MenuItem } from '../../kit/Menu.tsx';
import { rateText } from '../../kit/time.ts';
import { useSession } from '../../session/context.ts';
import { PACES, preferences, TELLINGS } from '../../session/preferences.ts';
import { usePlayback, usePreferences } from '../../session/selectors.ts';
import type { Session } from '../../session/session.ts';
import { tell } from '../../session/story.ts';
import { TEXT } from './parts/text.ts';

/** How much is told, and at whose pace. */
export function TellMenu({ className }: { readonly className?: string }) {
  const session = useSession();
  const speed = usePlayback((state) => state.speed);
  const telling = usePreferences((state) => state.telling);
  const label = speed === 'story' ? TEXT.tells[telling] : TEXT.runsAt(rateText(speed));
  return (
    <MenuButton label={label} className={className} up items={() => items(session)}>
      {label}
      <Icon name="chevronDown" size={12} />
    </MenuButton>
  );
}

function items(session: Session): readonly MenuItem[] {
  const { speed } = session.playback.getState();
  const { telling, pace } = preferences.getState();
  const isStory = speed === 'story';
  const disabled = !session.source.isConnected();
  return [
    ...TELLINGS.map((option) => ({
      id: option,
      group: TEXT.howMuch,
      label: TEXT.tells[option],
      hint: TEXT.tellingHints[option],
      checked: isStory && option === telling,
      disabled,
      run: () => {
        tell(session, option);
        backToStory(session);
      },
    })),
    ...PACES.map((option) => ({
      id: option,
      group: TEXT.yourPace,
      label: TEXT.paces[option],
      checked: isStory && option === pace,
      disabled,
      run: () => {
        preferences.setState({ pace: option });
        backToStory(session);
      },
    })),
    ...SPEEDS.map((option) => ({
      id: String(option),
      group: TEXT.fixedSpeed,
      label: rateText(option),
      isShort: true,
      checked: option === speed,
      disabled,
      run: () => session.source.speed(option),
    })),
  ];
}

function backToStory(session: Session): void {
  if (session.playback.getState().speed !== 'story') session.source.speed('story');
}
