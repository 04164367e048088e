import type { Pod } from '../../../kube/types/pod.ts';
import { classNameOf, claimNamesOf } from '../../../kube/pods/volumes.ts';
import type { FilterPlugin, Listers } from '../framework.ts';
import { findClaim, findClass, isOwnClaim, type Claim, type PersistentVolume } from './storage.ts';

const NO_ZONE = { resolvable: false, reasons: ['node(s) had no available volume zone'] };

const BETA = 'failure-domain.beta.kubernetes.io/';
const GA = 'topology.kubernetes.io/';
const KEYS: readonly string[] = [`${BETA}zone`, `${BETA}region`, `${GA}zone`, `${GA}region`];

interface Place {
  readonly key: string;
  readonly values: readonly string[];
}

/** Zones and regions that a volume's labels name; several stand between double underscores. */
function placesOf({ metadata }: PersistentVolume): readonly Place[] {
  return KEYS.flatMap((key) => {
    const value = metadata.labels?.[key];
    return value === undefined ? [] : [{ key, values: value.split('__').map((one) => one.trim()) }];
  });
}

/** Why a claim without a volume is refused; null when its volume is made where the Pod goes. */
function withoutVolume(claim: Claim, listers: Listers): string | null {
  const name = classNameOf(claim);
  if (name === '') return 'PersistentVolumeClaim had no pv name and storageClass name';
  const found = findClass(listers, name);
  if (found === undefined) return `storageclass.storage.k8s.io "${name}" not found`;
  if (found.volumeBindingMode === undefined) return `VolumeBindingMode not set for StorageClass "${name}"`;
  return found.volumeBindingMode === 'WaitForFirstConsumer' ? null : 'PersistentVolume had no name';
}

function placesOfPod(pod: Pod, listers: Listers): readonly Place[] | string {
  const places: Place[] = [];
  for (const { name, ephemeral } of claimNamesOf(pod)) {
    if (ephemeral) continue;
    const claim = findClaim(listers, pod, name);
    if (claim === undefined) return `persistentvolumeclaim "${name}" not found`;
    const { volumeName } = claim.spec;
    if (!volumeName) {
      const why = withoutVolume(claim, listers);
      if (why !== null) return why;
      continue;
    }
    const volume = listers.volumes.get(volumeName) as PersistentVolume | undefined;
    if (volume === undefined) return `persistentvolume "${volumeName}" not found`;
    places.push(...placesOf(volume));
  }
  return places;
}

/** Models plugins/volumezone volume_zone.go. */
export const volumeZone: FilterPlugin = {
  name: 'VolumeZone',
  prepare: ({ pod }, { listers }) => {
    if (!pod.spec.volumes?.length) return null;
    const places = placesOfPod(pod, listers);
    if (typeof places === 'string') return { refused: places };
    if (places.length === 0) return null;
    return {
      check: ({ node }) => {
        const labels = node?.metadata.labels ?? {};
        // A cluster without zones has volumes that are everywhere.
        if (!KEYS.some((key) => labels[key] !== undefined)) return null;
        const fits = ({ key, values }: Place) => {
          const own = labels[key] ?? labels[key.replace(BETA, GA)];
          return own !== undefined && values.includes(own);
        };
        return places.every(fits) ? null : NO_ZONE;
      },
    };
  },
  mayHelp: ({ pod }, event) => {
    if (event.on === 'node') return event.now !== null;
    if (event.on !== 'storage' || event.now === null) return false;
    return event.kind === 'claim' ? isOwnClaim(pod, event) : event.kind !== 'csiNode';
  },
};
