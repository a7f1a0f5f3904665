import '../../../../words/index.ts';
import { allowParts } from '../../../../loading/part-scripts.ts';
import type { LabFrame } from '../../lab/api.ts';
import type { PlayerScope } from '../player-api.ts';
import fonts from './fonts.css?url';
import { beforeRetry, openPlayer } from './open.tsx';

allowParts('player', beforeRetry);

// The font is in that sheet as a whole, and nobody waits for it.
document.head.append(Object.assign(document.createElement('link'), { rel: 'stylesheet', href: fonts }));

(globalThis as PlayerScope).openPlayer = openPlayer;

// The panel of a lab is another page for the same session, map and terminal.
const { site } = (frameElement ?? {}) as Partial<LabFrame>;
if (site !== undefined) import('../../lab/panel/open.tsx').then(({ openLab }) => openLab(site)).catch(site.fail);
