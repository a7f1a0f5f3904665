/** The calls of CRI about images. */

import type { BaseBody } from '../../kernel/types.ts';
import type { NamedImage } from './built-image.ts';
import type { CriResponse } from './response.ts';

export interface ImageStatusRequest extends BaseBody {
  readonly type: 'imageStatus';
  readonly requestId: number;
  readonly image: string;
  /** The pod may not pull it, and the cluster's options say that it exists. So it is on the node. Not in CRI. */
  readonly description?: string;
}
export interface ImageStatusResponse extends CriResponse {
  readonly type: 'imageStatusResponse';
  /** Undefined when the node does not have the image. */
  readonly image?: RuntimeImage;
}
export interface RuntimeImage {
  /** Image id, `sha256:...`. */
  readonly id: string;
  /** Canonical names with tag: `docker.io/library/nginx:1.27`. */
  readonly repoTags: readonly string[];
  /** `docker.io/library/nginx@sha256:...`; the first one is the status field `imageID`. */
  readonly repoDigests: readonly string[];
  readonly sizeBytes: number;
  /** Whom its process runs as: a number or a name; none: root. */
  readonly user?: string;
}

export interface PullImage extends BaseBody {
  readonly type: 'pullImage';
  readonly description?: string;
  readonly requestId: number;
  readonly image: string;
}
/** How far a pull has come; sent a few times while it runs. Not in CRI: the real kubelet does not learn it. */
export interface PullProgress extends BaseBody {
  readonly type: 'pullProgress';
  readonly reply: true;
  readonly requestId: number;
  readonly image: string;
  readonly doneBytes: number;
  readonly totalBytes: number;
}
export interface PullImageResponse extends CriResponse {
  readonly type: 'pullImageResponse';
  readonly image?: RuntimeImage;
  /** What this model does not know of the image and stands in for, as a sentence. Not in CRI. */
  readonly note?: string;
}

/** What `ctr images import` and `crictl rmi` do on a node. It is not answered. */
export interface ChangeImages extends BaseBody {
  readonly type: 'changeImages';
  readonly add?: readonly NamedImage[];
  /** An id takes the whole image away, and a full name only that name. */
  readonly remove?: readonly string[];
}

declare module '../../kernel/types.ts' {
  interface Bodies {
    changeImages: ChangeImages;
  }
}
