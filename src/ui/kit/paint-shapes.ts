export * from '../../scene/kit/drawing/paint-shapes.ts';
