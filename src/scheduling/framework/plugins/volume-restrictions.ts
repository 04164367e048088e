import type { Pod, Volume } from '../../../kube/types/pod.ts';
import { claimNamesOf } from '../../../kube/pods/volumes.ts';
import type { FilterPlugin, Listers, NodeFilter } from '../framework.ts';
import type { PodInfo } from '../pod-info.ts';
import { findClaim, isOwnClaim } from './storage.ts';

const DISK_CONFLICT = { resolvable: true, reasons: ['node(s) had no available disk'] };
const IN_USE = {
  resolvable: true,
  reasons: [
    'node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod',
  ],
};

interface Disk {
  readonly readOnly?: boolean;
  readonly monitors?: readonly string[];
  readonly [field: string]: unknown;
}

/** Kinds of volume that two Pods of a node cannot both have, with the fields that tell which disk it is. */
const DISKS: Readonly<Record<string, { readonly same: readonly string[]; readonly shared: boolean }>> = {
  gcePersistentDisk: { same: ['pdName'], shared: true },
  awsElasticBlockStore: { same: ['volumeID'], shared: false },
  iscsi: { same: ['iqn'], shared: true },
  rbd: { same: ['pool', 'image'], shared: true },
};

const diskOf = (volume: Volume, kind: string) => volume[kind] as Disk | undefined;

function disksOf({ spec }: Pod): readonly Volume[] {
  return (spec.volumes ?? []).filter((volume) => Object.keys(DISKS).some((kind) => diskOf(volume, kind)));
}

function clash(a: Volume, b: Volume): boolean {
  return Object.entries(DISKS).some(([kind, { same, shared }]) => {
    const [one, other] = [diskOf(a, kind), diskOf(b, kind)];
    if (!one || !other || same.some((field) => one[field] !== other[field])) return false;
    if (one.monitors && !one.monitors.some((monitor) => other.monitors?.includes(monitor))) return false;
    return !(shared && one.readOnly && other.readOnly);
  });
}

/** Claims of the Pod that one Pod alone may use, or the name of one that is not there. */
function exclusiveClaims(pod: Pod, listers: Listers): ReadonlySet<string> | string {
  const exclusive = new Set<string>();
  for (const { name, ephemeral } of claimNamesOf(pod)) {
    if (ephemeral) continue;
    const claim = findClaim(listers, pod, name);
    if (claim === undefined) return name;
    if (claim.spec.accessModes?.includes('ReadWriteOncePod')) exclusive.add(name);
  }
  return exclusive;
}

const uses = ({ pod }: PodInfo, claims: ReadonlySet<string>): number =>
  claimNamesOf(pod).filter(({ name, ephemeral }) => !ephemeral && claims.has(name)).length;

/** Models plugins/volumerestrictions volume_restrictions.go. */
export const volumeRestrictions: FilterPlugin = {
  name: 'VolumeRestrictions',
  prepare: (info, { nodes, listers }) => {
    const { pod } = info;
    if (!pod.spec.volumes?.length) return null;
    const exclusive = exclusiveClaims(pod, listers);
    if (typeof exclusive === 'string') return { refused: `persistentvolumeclaim "${exclusive}" not found` };
    const inUse = new Set<string>();
    if (exclusive.size > 0)
      for (const { pods } of nodes)
        for (const other of pods)
          if (other.pod.metadata.namespace === pod.metadata.namespace)
            for (const { name } of claimNamesOf(other.pod)) if (exclusive.has(name)) inUse.add(name);
    const disks = disksOf(pod);
    if (disks.length === 0 && inUse.size === 0) return null;
    const filterOf = (conflicts: number): NodeFilter => ({
      check: ({ pods }) => {
        const taken = pods.some((other) =>
          disksOf(other.pod).some((disk) => disks.some((own) => clash(own, disk))),
        );
        if (taken) return DISK_CONFLICT;
        return conflicts > 0 ? IN_USE : null;
      },
      changed: (other, _node, by) => filterOf(conflicts + by * uses(other, exclusive)),
    });
    return filterOf(inUse.size);
  },
  mayHelp: ({ pod }, event) => {
    if (event.on === 'node') return event.old === null;
    if (event.on === 'storage') return event.old === null && isOwnClaim(pod, event);
    if (event.on !== 'pod' || event.old === null || event.now !== null) return false;
    const { old } = event;
    if (old.metadata.namespace !== pod.metadata.namespace) return false;
    const own = claimNamesOf(pod);
    return (
      claimNamesOf(old).some(({ name }) => own.some((claim) => claim.name === name)) ||
      disksOf(old).some((disk) => disksOf(pod).some((mine) => clash(mine, disk)))
    );
  },
};
