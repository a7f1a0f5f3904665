/** The lessons of Learn by their folders, each in the order in which they are meant to be taken. */
export const COURSE = {
  chapters: [
    'kubectl',
    'api-server',
    'etcd',
    'controller-manager',
    'scheduler',
    'kubelet',
    'containerd',
    'cni',
    'kube-proxy',
    'service',
    'dns',
    'cloud-controller',
  ],
  paths: ['apply', 'node-dies', 'odd-numbers', 'request', 'rollout', 'control-plane-down'],
  challenges: [
    'no-answer',
    'friday-release',
    'after-maintenance',
    'wrong-door',
    'no-room',
    'never-ready',
    'missing-piece',
    'now-and-then',
    'up-and-down',
    'no-pods',
    'walled-in',
    'nameless',
  ],
} as const;

export type LessonGroup = keyof typeof COURSE;
