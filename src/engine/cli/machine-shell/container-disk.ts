import { absolute, isWithin } from '../../os/files/paths.ts';
import type { MachineDisk, MachineProgramConfig } from '../../wires/machine.ts';
import type { Machine } from './program.ts';

/** The files that a program sees. In a container, these include the machine's files in its volumes. */
export function diskSeenBy({ disk, volumes }: MachineProgramConfig, machine: Machine): MachineDisk {
  if (volumes === undefined) return disk;
  const image = new Map(disk.image);
  const onMachine = [...Object.entries(machine.files()), ...volumes.disk];
  for (const { containerPath, hostPath } of volumes.mounts) {
    const root = absolute(hostPath, '/');
    for (const [path, entry] of onMachine)
      if (entry !== null && isWithin(path, root)) image.set(containerPath + path.slice(root.length), entry);
  }
  return { image, layer: disk.layer };
}
