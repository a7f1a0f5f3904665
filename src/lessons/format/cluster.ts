/** The options of a lesson's cluster. Its registries have only the images that Orrery knows and that the lesson names. */
import { scalarsIn } from '../../model/api/unvalidated.ts';
import { hiddenName, shortName } from '../../model/apps/named-images.ts';
import { todaysOptions } from '../../model/released/removed-options.ts';
import type { ClusterOptions } from '../../model/state/options.ts';
import { filled, type Names } from '../../model/steps/steps.ts';
import type { Lesson } from './lesson.ts';

/** Every cluster of a lesson is made from these options, so that the page, the check and the marking agree. */
export function clusterOf(lesson: Lesson): ClusterOptions {
  const { knownImagesOnly, ...options } = todaysOptions(lesson.cluster ?? {});
  if (knownImagesOnly !== undefined) return knownImagesOnly ? { ...options, knownImagesOnly } : options;
  return { ...options, namedImages: [...new Set([...(options.namedImages ?? []), ...imagesIn(lesson)])].sort() };
}

/** The student's part of a lesson, whose cluster also has the images that only the withheld parts name. */
export function withImagesOf(whole: Lesson, part: Lesson): Lesson {
  const { namedImages: own = [] } = clusterOf(part);
  const withheld = clusterOf(whole).namedImages?.filter((image) => !own.includes(image)) ?? [];
  if (withheld.length === 0) return part;
  const namedImages = [...(part.cluster?.namedImages ?? []), ...withheld.map(hiddenName)];
  return { ...part, cluster: { ...part.cluster, namedImages } };
}

/** An unknown image can exist only with a slash in its name. The groups are its repository and its tag. */
const REFERENCE = /(?<![\w./:@$~-])([a-z0-9][\w.-]*(?::\d+)?(?:\/[a-z0-9][\w.-]*)+)(?::([\w${][\w.${}-]*))?/g;
/** An apiVersion, an object in a command, a view, and a file. */
const OTHER_WORD =
  /^(?:[\w.-]+\/v\d+(?:(?:alpha|beta)\d+)?|(?:deploy|deployment|pod|service|svc|statefulset|daemonset|job|node|idea)s?\/[\w.-]+|.*\.(?:ya?ml|json))$/;

/** Whatever may be an image, anywhere in the lesson. A word too many does no harm, because nobody pulls it. */
function imagesIn({ stops, files, vary = {} }: Lesson): string[] {
  const variables = Object.entries(vary).flatMap(([name, values]) =>
    typeof values === 'string' ? [] : values.map((value) => (typeof value === 'object' ? value : { [name]: value })),
  );
  const words = scalarsIn([stops, files, vary]).flatMap((text) => String(text).match(/[^\s"'`]*[/$][^\s"'`]*/g) ?? []);
  return [...new Set(words)]
    .flatMap((word) => variantsOf(word, variables))
    .flatMap((word) => [...word.matchAll(REFERENCE)])
    .flatMap(([, written = '', tag]) => {
      const repository = shortName(written.replace(/[.-]+$/, ''));
      if (tag === undefined) return OTHER_WORD.test(repository) ? [] : repository;
      // A slider or a chart fills this tag in.
      return /[${]/.test(tag) ? repository : `${repository}:${tag.replace(/[.}]+$/, '')}`;
    });
}

/** A word with many variables has too many combinations to try. */
const MOST_VARIANTS = 500;

/** The word with each combination of values for the variables in it. */
function variantsOf(word: string, variables: readonly Names[]): string[] {
  let variants = [word];
  for (const [, name = ''] of word.matchAll(/\$\{?(\w+)/g)) {
    const rows = variables.filter((row) => name in row);
    if (rows.length === 0) continue;
    const all = variants.flatMap((one) => rows.map((row) => String(filled(one, row))));
    variants = [...new Set(all)].slice(0, MOST_VARIANTS);
  }
  return variants;
}
