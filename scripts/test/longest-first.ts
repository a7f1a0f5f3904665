import { relative } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { isListed, LONGEST } from './suites.ts';

/** In a fresh checkout Vitest starts with the largest files, but most of the long tests are a few lines. */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const placeOf = ({ moduleId }: TestSpecification): number => {
      const file = relative(this.ctx.config.root, moduleId).replaceAll('\\', '/');
      const place = LONGEST.findIndex((entry) => isListed(file, entry));
      return place < 0 ? LONGEST.length : place;
    };
    // A worker keeps its engine only while the files of one project follow each other.
    return (await super.sort(files)).sort(
      (one, other) => one.project.name.localeCompare(other.project.name) || placeOf(one) - placeOf(other),
    );
  }
}
