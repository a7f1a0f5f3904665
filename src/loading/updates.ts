/** What pages, labs, embeds and figures share to notice that their host has deployed another build of Orrery. */

/** The address of a file whose name never changes, in a form that no cache has seen. */
export const uncached = (address: string): string => `${address}?${Date.now()}`;

/** Whether the server's version of this page starts with other scripts than this one did. */
export async function isPageOutdated(): Promise<boolean> {
  const main = document.querySelector<HTMLElement>('script[data-main]')?.dataset.main;
  if (main === undefined) return false;
  const html = await fetch(location.pathname, { cache: 'no-cache' })
    .then((response) => response.text())
    .catch(() => '');
  return html.includes('data-main=') && !html.includes(main);
}

/** A page that has just been reloaded does not reload itself, so that a broken deploy cannot make it do so for ever. */
export const wasReloaded = (): boolean =>
  (performance.getEntriesByType('navigation') as PerformanceNavigationTiming[])[0]?.type === 'reload';

/** An event at the window: an engine, or one of its scripts, has not arrived. */
export const ENGINE_MISSING = 'orrery-engine-missing';
