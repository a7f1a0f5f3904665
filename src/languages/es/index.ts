/** Spanish. Translated by a language model; nobody who speaks it has read it yet. */
import { install } from '../install.ts';

install('es', import.meta.glob('./**/*.json', { eager: true, import: 'default' }));
