// @module-tag slow

import { playSeeds } from './play-seeds.ts';

playSeeds('files', 1, 12);
