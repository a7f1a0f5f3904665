export * from '../../scene/kit/components.ts';
