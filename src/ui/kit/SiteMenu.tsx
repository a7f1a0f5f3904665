import type { MouseEvent, ReactNode } from 'react';
import { PAGE_TRANSLATION } from '../../words/catalogue.ts';
import { isMainPage, SITE, type SitePage, type SitePageId, sitePages } from '../../words/site-pages.ts';
import { explainTranslation, LanguageSwitch } from './LanguageSwitch.tsx';
import { Logo } from './Logo.tsx';
import { siteHas } from './site-parts.ts';

interface SiteMenuProps {
  readonly current: SitePageId;
  /** The way to the site's folder. */
  readonly home: string;
  onChoose?(page: SitePageId, click: MouseEvent): void;
}

/** The site's pages and languages. A page that shows it loads styles/site-menu.css. */
export function SiteMenu({ current, home, onChoose }: SiteMenuProps): ReactNode {
  const pages = sitePages(siteHas);
  const link = ({ id, label, address }: SitePage): ReactNode => (
    <a
      key={id}
      href={home + address}
      aria-current={id === current ? 'page' : undefined}
      onClick={(click) => onChoose?.(id, click)}
    >
      {label}
    </a>
  );
  const product = (
    <>
      <Logo />
      <b>{SITE.product}</b>
    </>
  );
  return (
    <nav className="site-menu" aria-label={SITE.menu}>
      <a className="site-home" href={`${home}index.html`}>
        {product}
      </a>
      <button type="button" popoverTarget="site-pages">
        {product}
      </button>
      <div id="site-pages" popover="auto">
        {pages.map(link)}
        {PAGE_TRANSLATION.code !== 'en' && (
          <button type="button" onClick={explainTranslation}>
            {SITE.machineTranslated}
          </button>
        )}
      </div>
      <div className="site-main">{pages.filter(isMainPage).map(link)}</div>
      <LanguageSwitch />
    </nav>
  );
}
