import '../../../../words/index.ts';
import { allowParts } from '../../../../worker/part-scripts.ts';
import fonts from '../../../kit/styles/fonts.css?url';
import type { PlayerScope } from '../player-api.ts';
import { beforeRetry, openPlayer } from './open.tsx';

allowParts('player', beforeRetry);

// They are in that sheet as a whole, and nobody waits for them.
document.head.append(Object.assign(document.createElement('link'), { rel: 'stylesheet', href: fonts }));

(globalThis as PlayerScope).openPlayer = openPlayer;
