export * from '../../mirror/mirror.ts';
