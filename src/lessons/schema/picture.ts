/** The views and the parts of the picture that a lesson can name. */
import { VIEW_NAMES } from '../../model/view-addresses.ts';
import { type Schema, text } from './forms.ts';

export const PARTS = [
  'kubectl',
  'apiserver',
  'etcd',
  'controller-manager',
  'scheduler',
  'kubelet',
  'containerd',
  'cni',
  'kube-proxy',
  'services',
  'dns',
  'cloud',
];
const DRAWN = [...PARTS, 'workers', 'pods', 'control-planes', 'users', 'all'];
export const PART: Schema = {
  type: 'string',
  pattern: `^(${DRAWN.join('|')}|.+[/@].+)$`,
  examples: [...DRAWN, 'node/kind-worker', 'Service/default/web'],
};

export const VIEW: Schema = {
  ...text('The view that is shown from here on.'),
  pattern: `^(${VIEW_NAMES.map((view) => view.replace(/[A-Z]+/g, () => '([a-z0-9.-]|\\$\\w+\\b)+')).join('|')})$`,
  examples: VIEW_NAMES.map((view) => view.replace('NAMESPACE/NAME', 'default/web').replace('NAME', 'kind-worker')),
};
