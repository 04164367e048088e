/** The owner and mode of a Pod's writable volumes. Models pkg/volume/volume_linux.go. */
import { isWithin } from '../../os/files/paths.ts';
import { directory, entriesBelow, type FileTree, inodeOf, withFsGroup } from '../../os/files/tree.ts';
import type { CriContainerSpec, CriVolume } from '../../wires/cri.ts';
import { draftOf } from './draft.ts';
import type { RuntimeState } from './types.ts';

const exists = (disk: FileTree, path: string) => disk.has(path) || entriesBelow(disk, path, 1).length > 0;

function setUp(before: FileTree, { path, fsGroup, skipsIfRootMatches }: CriVolume): FileTree {
  const root = inodeOf(before.get(path) ?? directory(0o777));
  if (fsGroup === undefined) return before.with(path, root);
  const shared = withFsGroup(root, fsGroup, false);
  if (skipsIfRootMatches && shared.gid === root.gid && shared.mode === root.mode) return before;
  let disk = before.with(path, shared);
  for (const [key, entry] of entriesBelow(before, path))
    if (entry !== null) disk = disk.with(key, withFsGroup(inodeOf(entry), fsGroup, false));
  return disk;
}

/** Volumes are set up once, before the Pod's first container. A missing `subPath` is made like its volume's root. */
export function withVolumes(
  state: RuntimeState,
  podUid: string,
  { volumes = [], mounts = [] }: CriContainerSpec,
): RuntimeState {
  if (volumes.length === 0) return state;
  const isFirst = ![...state.containers.values()].some(({ info }) => info.podUid === podUid);
  let disk = isFirst ? volumes.reduce(setUp, state.disk) : state.disk;
  for (const { hostPath } of mounts) {
    const volume = volumes.find(({ path }) => isWithin(hostPath, path));
    if (volume === undefined || exists(disk, hostPath)) continue;
    const { mode, gid } = inodeOf(disk.get(volume.path) ?? directory(0o777));
    disk = disk.with(hostPath, directory(mode, 0, gid));
  }
  const next = draftOf(state);
  next.disk = disk;
  return next;
}
