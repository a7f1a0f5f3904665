import english from '../../../languages/en/inspector/absent.json';
import { catalogue } from '../../../words/catalogue.ts';

const TEXT = catalogue('inspector/absent', english);

/** Why a part is missing, and what it would do. */
export const ABSENT_PARTS: Readonly<Record<string, { readonly why: string; readonly would: readonly string[] }>> = {
  'cloud-controller-manager': {
    why: TEXT['cloud-controller-manager'].why,
    would: Object.values(TEXT['cloud-controller-manager'].would),
  },
};
