// @module-tag slow
// @module-tag first

import { playSeeds } from './play-seeds.ts';

playSeeds('ha', 1, 60);
