import { playSeeds } from './play-seeds.ts';

playSeeds('cloud', 1, 16);
