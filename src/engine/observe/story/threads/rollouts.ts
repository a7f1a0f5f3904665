import type { Thread } from './thread.ts';

/** What only a Deployment has to say. */
export const ROLLOUTS: readonly Thread[] = [
  {
    takes: ({ what }) => what === 'rollout-stuck',
    fact: ([{ key = '', object }], scene) => {
      const app = scene.appOf(key, object);
      return { say: 'rollout-stuck', app: app.name, ready: scene.readyPodsOf(app).length, wanted: app.wanted };
    },
  },
];
