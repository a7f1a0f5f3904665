export { componentName } from '../../scene/kit/components.ts';
