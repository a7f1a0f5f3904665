/** The pages of the site, in the order in which the menu of every page lists them. */
import english from '../languages/en/site.json' with { type: 'json' };
import { catalogue } from './catalogue.ts';

export const SITE = catalogue('site', english);

export type SitePageId = keyof typeof english.pages;

export interface SitePage {
  readonly id: SitePageId;
  readonly label: string;
  /** From the site's folder. */
  readonly address: string;
}

export const SITE_ADDRESSES: Readonly<Record<SitePageId, string>> = {
  tour: 'index.html?tour',
  play: 'index.html?shop',
  learn: 'learn/index.html',
  architecture: 'learn/architecture.html',
  teach: 'index.html?teach',
  figures: 'figures/index.html',
  manual: 'manual/index.html',
};

/** What a copy of the site may lack, beside translations. The gallery of figures belongs to the manual. */
export type SitePart = 'manual' | 'embed';

/** The `meta` element in which the pages of a lean copy name the parts and the languages that it lacks. */
export const LACKS_META = 'orrery-lacks';

export const sitePages = (has: (part: SitePart) => boolean = () => true): SitePage[] =>
  (Object.keys(SITE_ADDRESSES) as SitePageId[])
    .filter((id) => has('manual') || !(id === 'figures' || id === 'manual'))
    .map((id) => ({ id, label: SITE.pages[id], address: SITE_ADDRESSES[id] }));

/** These stay in sight where a narrow window folds the menu. */
export const isMainPage = ({ id }: SitePage): boolean => id === 'play' || id === 'learn';
