export interface OrreryOptions {
  /** The site's folder. No file outside it is read. By default it is the folder in which the build runs. */
  root?: string;
  /**
   * The address of `kube-orrery.js`, such as `/orrery/kube-orrery.js`. Each page that has a figure then gets a script
   * element for it. Leave it out where the site's configuration adds the script.
   */
  script?: string;
  /**
   * The folder that `kube-orrery copy` has written, relative to `root`, such as `./public/orrery`. The build records
   * each figure's runs into it, so that readers play them without downloading the engine.
   */
  folder?: string;
  /** The folder that keeps recordings between builds, relative to `root`. By default it is in `node_modules/.cache`. */
  cache?: string;
}

/**
 * A remark plugin that turns each fenced `orrery` block into a figure. It runs the figure, and rejects with an error
 * that names file and line if it has a mistake, or a caption that is never shown.
 */
export default function remarkOrrery(options?: OrreryOptions): (tree: object, file: { path?: string }) => Promise<void>;
