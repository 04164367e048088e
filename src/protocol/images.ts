/** The user's own images, and the stores that hold them: the user's computer, the registry and each node. */

export interface ImageLayer {
  /** Equal layers have equal ids. That of a base is the id of the public image. */
  readonly id: string;
  /** `base` stands for all layers of a public image. The contents of a `skipped` one are unknown. */
  readonly kind: 'base' | 'directory' | 'files' | 'skipped';
  /** In the Dockerfile, or 0 for an image that was pulled. */
  readonly line: number;
  /** Such as `COPY server.js .`. */
  readonly instruction: string;
  /** Such as `server.js`. */
  readonly label: string;
  readonly sizeInBytes: number;
}

/** What a line of the Dockerfile sets. A value that may be a credential is masked. */
export interface ImageSetting {
  readonly kind: 'env' | 'port' | 'user' | 'entrypoint' | 'command' | 'volume';
  readonly line: number;
  readonly value: string;
}

/** What a container of the image runs. A `script` runs in the simulated shell, and may start a stand-in. */
export type ImageProgram = 'simulated' | 'script' | 'stand-in';

export interface ImageSummary {
  readonly id: string;
  /** The full name of the public image that it is built on, or is a copy of. Empty for `scratch`. */
  readonly base: string;
  /** The lowest first. */
  readonly layers: readonly ImageLayer[];
  readonly settings: readonly ImageSetting[];
  readonly program: ImageProgram;
  readonly sizeInBytes: number;
}

export interface TaggedImage {
  /** In full, such as `docker.io/library/todo:1`. An image without a tag has its id here. */
  readonly name: string;
  readonly image: ImageSummary;
  /** Absent for a public image. */
  readonly builtAtUs?: number;
}

/** A tag that the user has declared with `orrery images`. Its id changes with the declaration. */
export interface DeclaredTag {
  /** In full. */
  readonly name: string;
  readonly id: string;
}

/** In the terminal's view state. A node's images are in its runtime's. */
export interface ImageStoresView {
  readonly computer: readonly TaggedImage[];
  /** What the user has pushed. Public images are not listed. */
  readonly registry: readonly TaggedImage[];
}

export type ImageStore =
  { readonly place: 'computer' | 'registry' } | { readonly place: 'node'; readonly node: string };

export interface DockerfileLine {
  readonly line: number;
  /** On one line, and shortened. */
  readonly text: string;
  /** The stage that it belongs to, from 0. -1 before the first FROM. */
  readonly stage: number;
}

export interface ImageTransfer {
  readonly store: ImageStore;
  /** The ids of the image's layers that the store already had. */
  readonly presentLayers: readonly string[];
}

export type BuildFailure = 'syntax' | 'missing-file' | 'ignored-file' | 'missing-base';

/** What docker, minikube, kind and k3d report. Names are in full. */
export type ImageResult =
  | {
      readonly kind: 'image-built';
      readonly dockerfile: string;
      readonly lines: readonly DockerfileLine[];
      readonly names: readonly string[];
      readonly image: ImageSummary;
      readonly to: readonly ImageTransfer[];
      /** The ids of the layers that it has taken from the build cache. */
      readonly cachedLayers: readonly string[];
    }
  | {
      readonly kind: 'build-failed';
      readonly dockerfile: string;
      readonly lines: readonly DockerfileLine[];
      readonly line: number;
      readonly failure: BuildFailure;
      /** The file or the image that is missing, or the parser's message. */
      readonly subject: string;
    }
  /** A push, a pull or a load. */
  | (TaggedImage & {
      readonly kind: 'image-copied';
      readonly from: ImageStore;
      readonly to: readonly ImageTransfer[];
    })
  | (TaggedImage & {
      readonly kind: 'image-tagged' | 'image-removed' | 'image-inspected' | 'push-denied';
      readonly stores: readonly ImageStore[];
    })
  | { readonly kind: 'image-missing'; readonly name: string; readonly stores: readonly ImageStore[] }
  | { readonly kind: 'images-listed'; readonly stores: readonly ImageStore[] };

/** `docker.io/library/todo:1` becomes `todo:1`. */
export const familiarNameOf = (name: string): string => name.replace(/^docker\.io\/(?:library\/)?/, '');
