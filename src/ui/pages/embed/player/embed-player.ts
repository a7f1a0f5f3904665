import '../../../../words/index.ts';
import fonts from '../../../kit/styles/fonts.css?url';
import type { PlayerScope } from '../player-api.ts';
import { openPlayer } from './open.tsx';

// They are in that sheet as a whole, and nobody waits for them.
document.head.append(Object.assign(document.createElement('link'), { rel: 'stylesheet', href: fonts }));

(globalThis as PlayerScope).openPlayer = openPlayer;
