import { KEEP_CLEAR, type Obstacle } from './place-beside.ts';

const PLUG_WEIGHT = 2_000;

/** What something that floats over the whole page should leave in sight. `partWeight` is for any part of the diagram. */
export const pageObstacles = (partWeight: number): Obstacle[] => [
  ...obstaclesOf('[data-sentence]', KEEP_CLEAR),
  ...obstaclesOf('[data-part^="plug/"]', PLUG_WEIGHT),
  ...obstaclesOf('[data-part]', partWeight),
];

const obstaclesOf = (selector: string, weight: number): Obstacle[] =>
  [...document.querySelectorAll(selector)].map((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return { x, y, width, height, weight };
  });
