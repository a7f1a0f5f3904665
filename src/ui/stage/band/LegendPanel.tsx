import type { PodLook } from '../../../model/pods/pod-status.ts';
import { drawsMap } from '../../../model/view-addresses.ts';
import { TEXT } from '../../../scene/kit/diagram-text.ts';
import { Button } from '../../kit/Button.tsx';
import { Icon, type IconName } from '../../kit/icons.tsx';
import { PodGlyph } from '../../kit/PodGlyph.tsx';
import { preferences } from '../../session/preferences.ts';
import { useDrawnView, usePreferences } from '../../session/selectors.ts';
import styles from './Legend.module.css';
import { MapSigns } from './MapSigns.tsx';
import { PodTile } from './PodTile.tsx';

const TRAFFIC = [
  ['request', <circle key="s" cx="8" cy="8" r="4.5" fill="currentColor" />],
  ['response', <circle key="s" cx="8" cy="8" r="3.7" fill="none" stroke="currentColor" strokeWidth="1.8" />],
  ['watch', <path key="s" d="M8 2.5 13.5 8 8 13.5 2.5 8z" fill="currentColor" />],
  ['etcd', <path key="s" d="M3.8 3.8h8.4v8.4H3.8z" fill="currentColor" />],
  ['failed', <path key="s" d="m4 4 8 8m0-8-8 8" stroke="var(--bad)" strokeWidth="2.4" />],
] as const;

const WIRES = [
  ['partition', 'cross'],
  ['link-latency', 'clock'],
  ['message-drop', 'warning'],
] as const;

interface SwitchProps {
  readonly icon: IconName;
  readonly label: string;
  readonly preference: 'showPeriodic' | 'showMinimap';
}

function Switch({ icon, label, preference }: SwitchProps) {
  const isOn = usePreferences((state) => state[preference]);
  return (
    <Button
      small
      icon={icon}
      aria-pressed={isOn}
      className={styles.switch}
      onClick={() => preferences.setState({ [preference]: !isOn })}
    >
      {label}
    </Button>
  );
}

/** What the shapes mean, and what else can be shown. */
export default function LegendPanel() {
  const showsMap = drawsMap(useDrawnView());
  return (
    <section className={styles.legend} aria-label={TEXT.legend}>
      <ul className={styles.list}>
        {(Object.keys(TEXT.looks) as PodLook[]).map((look) => (
          <li key={look} className={styles.entry}>
            {showsMap ? <PodTile look={look} /> : <PodGlyph look={look} size={22} />}
            {TEXT.looks[look]}
          </li>
        ))}
      </ul>
      <ul className={styles.list}>
        {TRAFFIC.map(([kind, shape]) => (
          <li key={kind} className={styles.entry}>
            <svg className={styles.shape} width="22" height="16" viewBox="-3 0 22 16" aria-hidden="true">
              {shape}
            </svg>
            {TEXT.traffic[kind]}
          </li>
        ))}
        {!showsMap &&
          WIRES.map(([kind, icon]) => (
            <li key={kind} className={styles.entry}>
              <span className={styles.fault}>
                <Icon name={icon} size={11} />
              </span>
              {TEXT.wires[kind]}
            </li>
          ))}
      </ul>
      {showsMap && <MapSigns />}
      <div className={styles.switches}>
        <Switch icon="heart" label={TEXT.heartbeats} preference="showPeriodic" />
        <Switch icon="map" label={TEXT.minimap} preference="showMinimap" />
      </div>
    </section>
  );
}
