import type { Pod } from '../../../kube/types/pod.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { classNameOf, claimNamesOf } from '../../../kube/pods/volumes.ts';
import type { FilterPlugin, Listers } from '../framework.ts';
import { findClaim, findClass, isOwnClaim, type PersistentVolume } from './storage.ts';

const TOO_MANY = { resolvable: true, reasons: ['node(s) exceed max volume count'] };

interface CsiNode extends KubeObject {
  readonly spec?: {
    readonly drivers?: readonly {
      readonly name: string;
      readonly allocatable?: { readonly count?: number };
    }[];
  };
}

/** CSI volumes of a Pod: a name of its own for each → its driver. One that has yet to be made goes by its claim. */
function csiVolumesOf(pod: Pod, listers: Listers): ReadonlyMap<string, string> {
  const volumes = new Map<string, string>();
  for (const { name } of claimNamesOf(pod)) {
    const claim = findClaim(listers, pod, name);
    if (claim === undefined) continue;
    const { volumeName } = claim.spec;
    const volume = volumeName ? (listers.volumes.get(volumeName) as PersistentVolume | undefined) : undefined;
    if (volume !== undefined) {
      const { driver, volumeHandle } = volume.spec.csi ?? {};
      if (driver && volumeHandle) volumes.set(`${driver}/${volumeHandle}`, driver);
      continue;
    }
    const driver = findClass(listers, classNameOf(claim))?.provisioner;
    if (driver) volumes.set(`${driver}/${claim.metadata.namespace ?? ''}/${name}`, driver);
  }
  return volumes;
}

/** Models plugins/nodevolumelimits csi.go, without VolumeAttachments that no Pod stands for. */
export const nodeVolumeLimits: FilterPlugin = {
  name: 'NodeVolumeLimits',
  prepare: ({ pod }, { listers }) => {
    if (claimNamesOf(pod).length === 0) return null;
    const wanted = csiVolumesOf(pod, listers);
    return {
      check: ({ name, pods }) => {
        const { drivers = [] } = (listers.csiNodes.get(name) as CsiNode | undefined)?.spec ?? {};
        const limited = drivers.filter(({ allocatable }) => allocatable?.count !== undefined);
        if (limited.length === 0 || wanted.size === 0) return null;
        const attached = new Map(pods.flatMap((other) => [...csiVolumesOf(other.pod, listers)]));
        const countOf = (volumes: Iterable<readonly [string, string]>, driver: string) =>
          [...volumes].filter(([, one]) => one === driver).length;
        const fresh = [...wanted].filter(([volume]) => !attached.has(volume));
        const exceeds = limited.some(({ name: driver, allocatable }) => {
          const more = countOf(fresh, driver);
          return more > 0 && countOf(attached, driver) + more > (allocatable?.count ?? 0);
        });
        return exceeds ? TOO_MANY : null;
      },
    };
  },
  mayHelp: ({ pod }, event) => {
    if (event.on === 'storage')
      return event.kind === 'csiNode' || (event.old === null && isOwnClaim(pod, event));
    return (
      event.on === 'pod' && event.old !== null && event.now === null && claimNamesOf(event.old).length > 0
    );
  },
};
