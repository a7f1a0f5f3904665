/** What became of the objects of one manifest. An object is known by its kind in lower case and its name: `service/web`. */
export interface Applied {
  readonly at: number;
  /** The file, folder or Helm release that it came from, if it has a name. */
  readonly source?: string;
  readonly accepted: readonly string[];
  /** `object` is absent if Kubernetes' message is all that is known, and names none. */
  readonly refused: readonly { readonly object?: string; readonly message: string }[];
}

const APPLIES_KEPT = 50;

export const withApplied = (before: readonly Applied[] = [], one: Applied): readonly Applied[] =>
  [...before, one].slice(-APPLIES_KEPT);

/**
 * Why objects were refused after `since`, the newest first. A refusal counts until that object or its manifest is applied
 * again, so it ends when somebody corrects the object or takes it out.
 */
export function openRefusals(applies: readonly Applied[], since = -1): string[] {
  const newestFirst = applies.toReversed().sort((a, b) => b.at - a.at);
  return newestFirst.flatMap(({ at, source, accepted, refused }, i) => {
    if (at <= since || refused.length === 0) return [];
    const later = newestFirst.slice(0, i);
    const again = new Set(later.flatMap((one) => [...one.accepted, ...one.refused.map(({ object }) => object ?? '')]));
    const isSameManifest =
      later.some((one) => source && one.source === source) ||
      accepted.filter((object) => again.has(object)).length > accepted.length / 2;
    if (isSameManifest) return [];
    // With nothing to know its manifest by, a misspelt name or kind would count for ever.
    const isAlone = !source && accepted.length === 0;
    return refused.flatMap(({ object, message }) => {
      const isOver =
        isAlone && (!object || /metadata\.name|already exists/.test(message)) ? i > 0 : again.has(object ?? '-');
      const isRespelt = /no matches for kind/.test(message) && [...again].some((one) => isAlike(one, object));
      return isOver || isRespelt ? [] : message;
    });
  });
}

/** `deployment/web` and `deploymnet/web` have one name, and kinds that begin alike. */
const isAlike = (one: string, other = ''): boolean =>
  one.slice(0, 3) === other.slice(0, 3) && one.split('/')[1] === other.split('/')[1];
