import english from '../../../languages/en/inspector.json';
import { catalogue } from '../../../words/catalogue.ts';

const MESSAGES = catalogue('inspector', english);

export const TEXT = {
  ...MESSAGES,
  cpuShort(cpus: number): string {
    const rounded = Math.max(0.1, Math.round(cpus * 10) / 10);
    return MESSAGES.cpuShort(rounded, rounded > 1);
  },
};
