import { DESCRIPTION_TEXTS } from './description-texts.ts';

/** Each line has a name and its description. */
const DESCRIPTIONS = new Map(DESCRIPTION_TEXTS.split('\n').map((line) => line.split(/ (.*)/, 2) as [string, string]));

/** What a document says of a struct or one of its fields, if anything. */
export function descriptionOf(struct: string, field?: string): { readonly description?: string } {
  const description =
    field === undefined
      ? DESCRIPTIONS.get(struct)
      : (DESCRIPTIONS.get(`${struct}.${field}`) ?? DESCRIPTIONS.get(`.${field}`));
  return description === undefined ? {} : { description };
}
