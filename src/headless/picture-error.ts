/** Something that the user has to change. `file` is a place in the list of manifests. */
export class PictureError extends Error {
  override name = 'PictureError';
  readonly places: readonly { readonly file?: number; readonly line?: number; readonly what: string }[];

  constructor(places: PictureError['places'] | string) {
    super(typeof places === 'string' ? places : places[0]?.what);
    this.places = typeof places === 'string' ? [{ what: places }] : places;
  }
}
