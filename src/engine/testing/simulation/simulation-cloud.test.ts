// @module-tag slow
// @module-tag first

import { playSeeds } from './play-seeds.ts';

playSeeds('cloud', 1, 16);
