import fonts from '../../../kit/styles/fonts.css?url';
import { openPlayer } from './open.tsx';
import type { PlayerScope } from './player.ts';

// They are in that sheet as a whole, and nobody waits for them.
document.head.append(Object.assign(document.createElement('link'), { rel: 'stylesheet', href: fonts }));

(globalThis as PlayerScope).openPlayer = openPlayer;
