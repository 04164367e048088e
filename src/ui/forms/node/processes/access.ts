/** Which user a container runs as, and where that user may write. */
import { observed } from '../../../../protocol/evidence.ts';
import type { ImageRow } from '../../../../protocol/view-state.ts';
import { keep } from '../../parts/fold.ts';
import type { Reading } from './declaration.ts';
import type { Message } from '../../parts/containers.ts';
import {
  containerRowOf,
  containerStateOf,
  imageIn,
  isTokenVolume,
  type PodOnNode,
  runtimeAt,
  volumeKindOf,
} from '../../parts/pod-on-node.ts';

const MOUNTS_MAX = 2;
const WRITABLE_BY_ALL = 0o002;
const READ_ONLY_VOLUMES = ['configMap', 'secret', 'projected', 'downwardAPI'];

export interface SecurityContext {
  readonly runAsUser?: number;
  readonly runAsNonRoot?: boolean;
  readonly fsGroup?: number;
  readonly readOnlyRootFilesystem?: boolean;
  readonly allowPrivilegeEscalation?: boolean;
  readonly privileged?: boolean;
  readonly capabilities?: { readonly drop?: readonly string[]; readonly add?: readonly string[] };
}

export interface Directory {
  readonly path: string;
  readonly note: string;
  readonly isVolume: boolean;
  readonly isWritable: boolean;
  /** The container's server was denied a write in it. */
  readonly hasFailed: boolean;
}

export interface Access {
  /** Undefined until a node has the image, or if the model does not know its user. */
  readonly imageUser: string | undefined;
  readonly user: string | undefined;
  readonly directories: readonly Directory[];
  readonly foldedMountCount: number;
  readonly problem: Message | undefined;
}

/** The container's settings take precedence over the Pod's. */
export const securityContextOf = ({ pod, main }: PodOnNode): SecurityContext => ({
  ...pod.spec.securityContext,
  ...main.securityContext,
});

export const userName = (user: string): string => (user === '0' ? 'root' : user);

interface Problem extends Message {
  /** Where a write was denied. */
  readonly path?: string | undefined;
}

/** Of a container that has failed for another reason than a server's denied write, the end of its log. */
function problemOf(reading: Reading, own: PodOnNode): Problem | undefined {
  const { trace, us, t } = reading;
  const { key, main, onNode, containers } = own;
  const { state, message = '' } = containerRowOf(own) ?? {};
  if (state === 'CreateContainerConfigError')
    return {
      title: t('form.security.event'),
      lines: [message.replace(/ \(pod: .*/, '')],
      isError: true,
      evidence: onNode,
    };
  const denied = containers.findLast((one) => one.name === main.name && one.deniedWrite)?.deniedWrite;
  const said = denied?.message.split('\n')[0];
  const lines = trace
    .logsOf(`${key}/${main.name}`, us)
    .slice(-2)
    .flatMap((log) =>
      log.text
        .trimEnd()
        .split('\n')
        .map((line) => ({ log, line })),
    );
  const logged = said === undefined ? undefined : lines.findLast(({ line }) => line.includes(said));
  const shown = logged ?? (containerStateOf(own, reading).state === 'failing' ? lines.at(-1) : undefined);
  return (
    shown && {
      title: t('form.security.log'),
      lines: [shown.line.replace(/^.*?\] /, '')],
      isError: true,
      evidence: observed(shown.log),
      path: logged && denied?.path,
    }
  );
}

function volumesOf({ t }: Reading, own: PodOnNode): readonly Omit<Directory, 'hasFailed'>[] {
  const { fsGroup } = securityContextOf(own);
  return (own.main.volumeMounts ?? [])
    .filter((mount) => !isTokenVolume(mount))
    .map(({ name, mountPath, readOnly }) => {
      const kind = volumeKindOf(own.pod.spec.volumes?.find((volume) => volume.name === name));
      return {
        path: mountPath,
        note: fsGroup === undefined ? kind : `${kind} · ${t('form.security.group', { group: fsGroup })}`,
        isVolume: true,
        isWritable: readOnly !== true && !READ_ONLY_VOLUMES.includes(kind),
      };
    });
}

function imageDirectory(
  { t }: Reading,
  [path, uid, mode]: ImageRow['directories'][number],
  user: string | undefined,
  isReadOnly: boolean,
): Omit<Directory, 'hasFailed'> {
  const isOpen = (mode & WRITABLE_BY_ALL) !== 0;
  const owner = isOpen
    ? t('form.security.anyone')
    : t('form.security.owner', { user: userName(String(uid)) });
  return {
    path,
    note: isReadOnly ? t('form.security.readOnly') : owner,
    isVolume: false,
    isWritable: !isReadOnly && (isOpen || user === '0' || user === String(uid)),
  };
}

export function accessOf(reading: Reading, own: PodOnNode): Access {
  const { runAsUser, readOnlyRootFilesystem = false } = securityContextOf(own);
  // An image is the same on every node, and this one may still be pulling it.
  const imageOn = (part: string | undefined) => imageIn(runtimeAt(reading, part), own.main.image);
  const image =
    imageOn(own.runtime) ??
    imageOn(reading.topology.machines.find(({ runtime }) => imageOn(runtime))?.runtime);
  const imageUser = image && image.user !== null ? (image.user ?? '0') : undefined;
  const user = runAsUser?.toString() ?? imageUser;
  const [volumes, problem] = [volumesOf(reading, own), problemOf(reading, own)];
  const directories = [
    ...(image?.directories ?? [])
      .filter(([path]) => volumes.every((volume) => volume.path !== path))
      .map((one) => imageDirectory(reading, one, user, readOnlyRootFilesystem)),
    ...volumes,
  ].map((one) => ({ ...one, hasFailed: !one.isWritable && `${problem?.path}/`.startsWith(`${one.path}/`) }));
  const mounts = keep(
    directories.filter(({ isVolume }) => isVolume),
    MOUNTS_MAX,
    ({ hasFailed }) => hasFailed,
  );
  return {
    imageUser,
    user,
    problem,
    directories: directories.filter((one) => !one.isVolume || mounts.includes(one)),
    foldedMountCount: volumes.length - mounts.length,
  };
}
