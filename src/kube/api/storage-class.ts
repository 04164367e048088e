import { parseSeconds } from '../notation/time.ts';
import type { StorageClass } from '../types/storage.ts';

/** Makes volumes of directories on nodes. */
export const LOCAL_PATH = 'rancher.io/local-path';

export const IS_DEFAULT = 'storageclass.kubernetes.io/is-default-class';
const IS_DEFAULT_BETA = 'storageclass.beta.kubernetes.io/is-default-class';

/** The class for claims that name none; of several, the youngest. Models pkg/volume/util storageclass.go GetDefaultClass. */
export function defaultStorageClass(classes: readonly StorageClass[]): StorageClass | undefined {
  const age = ({ metadata }: StorageClass) => parseSeconds(metadata.creationTimestamp ?? '') ?? 0;
  const [first] = classes
    .filter(({ metadata: { annotations } }) =>
      [IS_DEFAULT, IS_DEFAULT_BETA].some((name) => annotations?.[name] === 'true'),
    )
    .sort((a, b) => age(b) - age(a) || ((a.metadata.name ?? '') < (b.metadata.name ?? '') ? -1 : 1));
  return first;
}
