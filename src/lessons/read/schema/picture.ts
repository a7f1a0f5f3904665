/** The views and the parts of the picture that a lesson can name. */
import { MAP_LAYERS } from '../../../model/map-layers.ts';
import { MAP_DETAILS } from '../../../model/shown-parts.ts';
import { IDEAS, VIEW_NAMES } from '../../../model/view-addresses.ts';
import { type Schema, text } from '../../../runs/schema/forms.ts';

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
const DRAWN = [...PARTS, 'workers', 'pods', 'control-planes', 'users', 'workloads', 'objects', ...MAP_DETAILS, 'all'];
export const PART: Schema = {
  type: 'string',
  pattern: `^(${DRAWN.join('|')}|.+[/@].+)$`,
  examples: [...DRAWN, 'node/kind-worker', 'Service/default/web'],
};

/** A name, in which `$pod` and the like stand for what the lesson has found. */
const NAME = '([a-z0-9.-]|\\$\\w+\\b)+';
const MAPS = VIEW_NAMES.filter((view) => view !== 'idea/NAME');
const IDEA = `labels|idea/(${IDEAS.join('|')})(/[A-Za-z]\\w*(/([\\w:@.-]|\\$\\w)+){1,2})?`;

export const VIEW: Schema = {
  ...text('The view that is shown from here on. A lesson without one leaves the choice to the reader.'),
  pattern: `^(${[...MAPS.map((view) => view.replace(/[A-Z]+/g, () => NAME)), IDEA].join('|')})$`,
  examples: [
    ...MAPS.map((view) => view.replace('NAMESPACE/NAME', 'default/web').replace('NAME', 'kind-worker')),
    ...IDEAS.map((idea) => `idea/${idea}`),
  ],
};

export const LAYERS: Schema = {
  type: 'string',
  description: "The map's layers, separated by commas.",
  pattern: `^((${MAP_LAYERS.join('|')})([, ]+|$))*$`,
  examples: [...MAP_LAYERS],
};
