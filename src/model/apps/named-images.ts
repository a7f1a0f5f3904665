import { hashOf } from '../text/hash.ts';

/** An entry of `namedImages` that does not give the name away, for an image that only a solution has. */
export const hiddenName = (image: string): string => `#${hashOf(image).toString(36)}`;

export const shortName = (image: string): string => image.replace(/^docker\.io\/(library\/)?/, '');

/** Whether the list has this image, or its repository without a tag. */
export function isImageNamed(named: readonly string[], image: string): boolean {
  const name = shortName(image).replace(/@.*/, '');
  const repository = name.replace(/:[^:/]+$/, '');
  const wanted = [repository, name === repository ? `${name}:latest` : name];
  const entries = [...wanted, ...wanted.map(hiddenName)];
  return named.some((one) => entries.includes(shortName(one)));
}
