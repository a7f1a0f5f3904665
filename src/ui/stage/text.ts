export * from '../../scene/kit/diagram-text.ts';
