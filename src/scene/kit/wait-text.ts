import english from '../../languages/en/waits.json';
import type { Setting, WaitReason } from '../../model/protocol/wait.ts';
import { catalogue } from '../../words/catalogue.ts';

const REASONS: Readonly<Record<WaitReason['because'], string>> = catalogue('waits', english);

/** Why the cluster waits, as a short sentence. */
export const waitText = ({ because }: WaitReason): string => REASONS[because];

/** `tolerationSeconds: 300`, or `--node-monitor-grace-period=50s`. */
export const settingText = ({ name, value }: Setting): string => `${name}${name.startsWith('--') ? '=' : ': '}${value}`;
