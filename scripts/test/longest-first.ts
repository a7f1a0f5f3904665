import { relative } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { hasTag } from './suites.ts';

/** In a fresh checkout Vitest starts with the largest files, but most of the long tests are a few lines. */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const pathOf = ({ moduleId }: TestSpecification): string =>
      relative(this.ctx.config.root, moduleId).replaceAll('\\', '/');
    const first = new Set(files.filter((file) => hasTag(pathOf(file), 'first')));
    // A worker keeps its engine only while the files of one project follow each other.
    return (await super.sort(files)).sort(
      (one, other) =>
        one.project.name.localeCompare(other.project.name) || Number(first.has(other)) - Number(first.has(one)),
    );
  }
}
