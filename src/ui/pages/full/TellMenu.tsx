import { SPEEDS } from '../../features/acts/acts.ts';
import { Icon } from '../../kit/icons.tsx';
import { MenuButton, type MenuItem } from '../../kit/Menu.tsx';
import { rateText } from '../../kit/time.ts';
import { cluster, isConnected } from '../../session/cluster.ts';
import { playback } from '../../session/playback.ts';
import { PACES, preferences, TELLINGS } from '../../session/preferences.ts';
import { usePlayback, usePreferences } from '../../session/selectors.ts';
import { tell } from '../../session/story.ts';
import { TEXT } from './text.ts';

/** How much is told, and at whose pace. */
export function TellMenu({ className }: { readonly className?: string }) {
  const speed = usePlayback((state) => state.speed);
  const telling = usePreferences((state) => state.telling);
  const label = speed === 'story' ? TEXT.tells[telling] : TEXT.runsAt(rateText(speed));
  return (
    <MenuButton label={label} className={className} items={items}>
      {label}
      <Icon name="chevronDown" size={12} />
    </MenuButton>
  );
}

function items(): readonly MenuItem[] {
  const { speed } = playback.getState();
  const { telling, pace } = preferences.getState();
  const isStory = speed === 'story';
  const disabled = !isConnected();
  return [
    ...TELLINGS.map((option) => ({
      id: option,
      group: TEXT.howMuch,
      label: TEXT.tellings[option],
      hint: TEXT.tellingHints[option],
      checked: isStory && option === telling,
      disabled,
      run: () => {
        tell(option);
        backToStory();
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
        backToStory();
      },
    })),
    ...SPEEDS.map((option) => ({
      id: String(option),
      group: TEXT.fixedSpeed,
      label: rateText(option),
      isShort: true,
      checked: option === speed,
      disabled,
      run: () => cluster().speed(option),
    })),
  ];
}

function backToStory(): void {
  if (playback.getState().speed !== 'story') cluster().speed('story');
}
