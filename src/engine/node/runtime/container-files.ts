/** Assembles the file system that a container sees: its image, its layer, its mounts and its user. */
import type { CatalogueImage } from '../../os/catalogue.ts';
import { absolute } from '../../os/files/paths.ts';
import { directory, file } from '../../os/files/tree.ts';
import { type CriContainerSpec, POD_IP_PLACEHOLDER } from '../../wires/cri.ts';
import type { Inode } from '../../wires/files.ts';
import type { Files } from './files.ts';
import { filesOfImage } from './known-images/image-files.ts';
import { kernelFilesOf } from './kernel-files.ts';
import { capabilitiesOf, credentialsOf } from './security.ts';
import type { RuntimeConfig, Sandbox } from './types.ts';

export const TERMINATION_LOG = '/dev/termination-log';

/** The part of a container's files that does not change while it runs. */
export function fixedFilesOf(
  spec: CriContainerSpec,
  image: CatalogueImage | undefined,
  names: Sandbox['names'] | undefined,
  address: string,
  runtime: RuntimeConfig['name'],
): Omit<Files, 'layer' | 'disk' | 'logs'> {
  const { mounts = [], workingDir = '/', terminationMessagePath = TERMINATION_LOG, security } = spec;
  const imageFiles = filesOfImage(image);
  const user = credentialsOf(spec, image, runtime);
  const runtimeFiles = new Map<string, string | Inode>([
    ...kernelFilesOf(spec, user, capabilitiesOf(security ?? {}, runtime)),
    ['/etc/hostname', `${names?.hostname ?? ''}\n`],
    ['/etc/hosts', names?.hosts.replaceAll(POD_IP_PLACEHOLDER, address) ?? ''],
    ['/etc/resolv.conf', names?.resolvConf ?? ''],
    [terminationMessagePath, file('', 0o666)],
  ]);
  const cwd = absolute(workingDir, '/');
  if (!imageFiles.has(cwd)) runtimeFiles.set(cwd, directory());
  return {
    image: imageFiles,
    runtimeFiles,
    // The runtime resolves links in a mount's path, and /var/run is a link to /run.
    mounts: mounts.map((mount) => ({
      ...mount,
      containerPath: absolute(mount.containerPath, '/').replace(/^\/var\/run(?=\/|$)/, '/run'),
    })),
    user,
    ...(security?.isRootReadOnly && {
      isRootReadOnly: true,
      writablePaths: [terminationMessagePath, ...(image?.volumes ?? [])],
    }),
  };
}
