/** The pages of docs/reference/, from the code. `npm run reference` writes them, through src/reference.test.ts. */

import { addressesPage } from './addresses.ts';
import { commandsPage, faultsPage, picturesPage } from './catalogues.ts';
import { conditionsPage, figuresPage, lessonsPage } from './formats.ts';
import { page } from './markdown.ts';
import { versionsPage } from './versions.ts';

/** Their texts by their file names. */
export function referencePages(): Record<string, string> {
  const pages = {
    'commands.md': commandsPage(),
    'lessons.md': lessonsPage(),
    'figures.md': figuresPage(),
    'conditions.md': conditionsPage(),
    'faults.md': faultsPage(),
    'pictures.md': picturesPage(),
    'addresses.md': addressesPage(),
    'versions.md': versionsPage(),
  };
  const items = Object.entries(pages).map(([name, text]) => {
    const [, title, sentence] = /^# (.*)\n\n(.*?\.)\s/m.exec(text) ?? [];
    return `- **[${title}](${name})** ${sentence}`;
  });
  const about = 'Every command, field and name. These pages are generated from the code.';
  return { 'index.md': page('Reference', about, items.join('\n')), ...pages };
}
