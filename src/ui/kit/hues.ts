import { COMPONENTS } from './components.ts';

/** A component's name as sentences spell it. */
export const componentName = (component: string): string => COMPONENTS[component]?.name ?? component;
