export * from '../../scene/kit/sentence.ts';
