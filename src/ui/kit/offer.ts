/** What the page's own server says of something that it has besides files; undefined on any other host. */
export const offerOf = (name: 'bridge' | 'classroom'): string | undefined =>
  document.querySelector<HTMLMetaElement>(`meta[name="orrery-${name}"]`)?.content;

/** Where that server has it. */
export const socketOf = (name: 'bridge' | 'classroom'): string => `${location.origin.replace('http', 'ws')}/${name}`;
