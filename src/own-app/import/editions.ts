/** Tells editions of one chart from the charts of an app's services, without rendering them. */
import { softwareOfImage } from '../../model/apps/known-images.ts';
import type { Repository } from '../../model/import/protocol.ts';
import { resolved } from '../shared/repository-files.ts';
import { entriesOf } from './chart-options.ts';
import { isWorkload, skim } from './skim.ts';
import { type Candidate, fieldsOf, textsAt } from './survey.ts';

/** As far as no template fills them in. */
interface Contents {
  readonly workloads: readonly string[];
  /** Without their tags. */
  readonly images: readonly string[];
}

export const IMAGE = /(?<=\bimage"?: *["']?)\w[^\s"',}]*/g;

/** They define the same workload, or one has all the images of the other. */
export function areEditions(one: Candidate, other: Candidate, files: Repository['files']): boolean {
  const a = contentsOf(one, files);
  const b = contentsOf(other, files);
  return a.workloads.some((key) => b.workloads.includes(key)) || hasImagesOf(a, b) || hasImagesOf(b, a);
}

/** Different services may well both run nginx or Redis. */
const hasImagesOf = (whole: Contents, { images }: Contents): boolean =>
  images.some((image) => !softwareOfImage(image)) && images.every((image) => whole.images.includes(image));

/** Each chart is compared with all of its neighbours. */
const known = new WeakMap<Candidate, Contents>();

function contentsOf(chart: Candidate, files: Repository['files']): Contents {
  const contents = known.get(chart) ?? read(chart, files);
  known.set(chart, contents);
  return contents;
}

function read(chart: Candidate, files: Repository['files']): Contents {
  const templates = chart.files.map((path) => files[path] ?? '');
  const inTemplates = templates.flatMap((text) => text.match(IMAGE) ?? []);
  const inValues = entriesOf(fieldsOf(files[resolved(chart.path, 'values.yaml')]))
    .filter(([path]) => /(^|\.)image$/.test(path))
    .map(([, image]) => (typeof image === 'string' ? image : textsAt(Object(image), 'repository', 'name').join('/')));
  const isLiteral = (text: string): boolean => text !== '' && !text.includes('{{');
  return {
    workloads: templates
      .flatMap(skim)
      .filter((one) => isWorkload(one) && isLiteral(one.name))
      .map(({ kind, namespace, name }) => `${kind}/${namespace}/${name}`),
    images: [...inTemplates, ...inValues].map((image) => image.replace(/[:@][^/]*$/, '')).filter(isLiteral),
  };
}
