/** Orrery's own build, as if all its sources had changed. */
import { type ConfigEnv, mergeConfig, type Plugin, type UserConfig } from 'vite';
import config from '../vite.config.ts';

const otherNames = (): Plugin => ({ name: 'other-names', augmentChunkHash: () => 'next' });

export default (env: ConfigEnv): UserConfig =>
  mergeConfig(config(env), { plugins: [otherNames()], worker: { plugins: () => [otherNames()] } });
