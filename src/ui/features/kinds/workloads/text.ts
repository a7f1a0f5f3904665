import english from '../../../../languages/en/kinds/workloads.json';
import type { Scaling } from '../../../../model/api/autoscalers.ts';
import { catalogue } from '../../../../words/catalogue.ts';

const MESSAGES = catalogue('kinds/workloads', english);

export const WORDS = {
  ...MESSAGES,
  result: (scaling: Scaling) => (scaling.current === scaling.desired ? MESSAGES.keeps : MESSAGES.scalesTo)(scaling),
};
