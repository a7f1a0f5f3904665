const PART = '[a-z0-9]+(?:(?:\\.|__?|-+)[a-z0-9]+)*';
const TAGGED = new RegExp(`^(?:[A-Za-z0-9.-]+(?::\\d+)?/)?${PART}(?:/${PART})*(?::([\\w.-]{1,128}))?$`);
const MAX_IMAGE = 255;

/**
 * The default is `Always` for an image whose tag is `latest` or missing. A digest fixes the image as a tag does, and a
 * text that names no image gets `IfNotPresent`.
 */
export function pullPolicyOf(image: string): 'Always' | 'IfNotPresent' {
  const [name = '', digest] = image.split('@');
  const found = name.length > MAX_IMAGE ? null : TAGGED.exec(name);
  const tag = found?.[1] ?? (digest === undefined ? 'latest' : '');
  return found !== null && tag === 'latest' ? 'Always' : 'IfNotPresent';
}
