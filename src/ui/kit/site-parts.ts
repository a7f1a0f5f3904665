import { SINGLE_FILE_SITE } from '../../single-file/scope.ts';
import { LACKS_META, type SitePart } from '../../words/site-pages.ts';

/** The build renders pages too, and has no document. */
const named = globalThis.document?.querySelector<HTMLMetaElement>(`meta[name=${LACKS_META}]`)?.content.split(' ');
const LACKING: readonly string[] = SINGLE_FILE_SITE ? (['manual', 'embed'] satisfies SitePart[]) : (named ?? []);

/** The single file and a lean copy lack some parts of the site, and offer nothing that leads there. */
export const siteHas = (part: SitePart | (string & {})): boolean => !LACKING.includes(part);
