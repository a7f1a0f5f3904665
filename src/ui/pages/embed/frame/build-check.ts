/**
 * `embed-build.js`, which names the player of the present build. A sandboxed frame may fetch nothing, so this is how it
 * learns of a deploy. Its own name never changes, so it also arrives for a cached page whose other scripts are gone.
 */
import { wasReloaded } from '../../../../loading/updates.ts';
import type { PlayerScope } from '../player-api.ts';

/** The build puts them here. */
declare const PLAYER_FILES: readonly string[];

(globalThis as PlayerScope).orreryPlayerFiles = PLAYER_FILES.join(' ');

if (document.getElementById('not-started') && !wasReloaded()) location.reload();
