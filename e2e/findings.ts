import AxeBuilder from '@axe-core/playwright';
import type { Page } from '@playwright/test';

/** What axe finds on the page, or in a part of it: a line for each rule. */
export async function findings(page: Page, within?: string): Promise<readonly string[]> {
  const axe = new AxeBuilder({ page });
  if (within !== undefined) axe.include(within);
  // Who speaks to the page says what they see: a name has to contain that.
  const rules = { 'label-content-name-mismatch': { enabled: true } };
  // Every rule still runs, but axe does not describe the thousands of elements that pass.
  axe.options({ rules, resultTypes: ['violations'] });
  const { violations } = await axe.analyze();
  return violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html.slice(0, 160)).join('\n')}`);
}
