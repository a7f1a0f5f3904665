/** What a page finds when it runs inside orrery.html: see src/single-file/. */
export interface SingleFileScope {
  orreryFile?: {
    /** The address of the site's folder, as its pages see it. */
    readonly root: string;
    readonly location: Location;
    /** The address that a browser can open, for one of the site. Any other text stays as it is. */
    outer(address: string): string;
  };
}

export const SINGLE_FILE_SITE = (globalThis as SingleFileScope).orreryFile;
