import { COMPONENTS } from './components.ts';

/** A component's colour, as a value for CSS: one hue per component, the same everywhere. */
export const hueOf = (component: string): string => `var(--hue-${COMPONENTS[component]?.hue ?? 'user'})`;

/** A component's name as sentences spell it. */
export const componentName = (component: string): string => COMPONENTS[component]?.name ?? component;
