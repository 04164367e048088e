/** The files of the terminal's own machine, and of the machines that it logs in to. */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { Action } from '../../../../protocol/action.ts';
import { type FileListing, HOME, isLabSession } from '../../../../protocol/terminal.ts';
import { INITIAL_CNI_CONFIG } from '../../../os/cni-config.ts';
import type { DeclaredImage } from '../../../os/declared-images/registry.ts';
import { FileError, type FileSystem, ROOT } from '../../../os/files/file-system.ts';
import { LINUX_TREE } from '../../../os/files/linux-tree.ts';
import { makeDirectories, openFileSystem, orUndefined } from '../../../os/files/open.ts';
import { absolute, parentOf, prefixOf } from '../../../os/files/paths.ts';
import { createStore, type FileStore } from '../../../os/files/store.ts';
import { inodeOf, sizeOf } from '../../../os/files/tree.ts';
import { FILES_CHANGED_TIMER } from '../../../wires/machine.ts';
import { adminKubeconfigOf } from '../admin-kubeconfig.ts';
import { parseKubeconfig, printKubeconfig } from '../kubeconfig-format.ts';
import { KUBECONFIG_PATH } from '../kubeconfig.ts';
import { afterReboots } from '../../../os/kernel-state.ts';
import { readOnlyView } from '../../../os/machine-disk.ts';
import type { DiskFiles, FileWrite } from '../types.ts';
import { changeSession, type Draft } from './draft.ts';
import { sendToRuntime, withChangesByPods } from './node-disk.ts';
import { log } from './output.ts';
import type { Disk, Session, ShellProcess } from './state.ts';

export const TERMINAL_HOSTNAME = 'terminal';

const COMMON_FILES = {
  '/etc/passwd': `root:x:0:0:root:${HOME}:/bin/bash\n`,
  '/etc/group': 'root:x:0:\n',
};

const terminalFilesOf = ({ config, context }: Draft) => ({
  '/etc/hostname': `${TERMINAL_HOSTNAME}\n`,
  '/etc/hosts': '127.0.0.1\tlocalhost\n',
  [KUBECONFIG_PATH]: printKubeconfig(adminKubeconfigOf(config, context.epochSeconds)),
});

function listingOf({ image, layer }: DiskFiles): FileListing {
  const listing: Record<string, number> = {};
  for (const [path, entry] of new Map([...image, ...layer])) {
    if (entry === null) continue;
    const { type } = inodeOf(entry);
    if (type !== 'device') listing[type === 'directory' ? prefixOf(path) : path] = sizeOf(entry);
    for (let parent = parentOf(path); parent !== '/'; parent = parentOf(parent)) listing[`${parent}/`] = 0;
  }
  return listing;
}

export function putDisk(draft: Draft, machine: string, disk: Disk): Disk {
  draft.state = { ...draft.state, disks: new Map(draft.state.disks).set(machine, disk) };
  return disk;
}

const runtimeOf = ({ config }: Draft, machine: string) =>
  machine === '' ? undefined : config.machineOf?.(machine).volumeHolder;

function rebootsOf({ config, context }: Draft, machine: string): number | undefined {
  const [service] = machine === '' ? [] : Object.values(config.machineOf?.(machine).services ?? {});
  return service !== undefined && context.isThere(service) ? context.serviceOf(service)?.reboots : undefined;
}

export function diskOf(draft: Draft, machine: string): Disk {
  const stored = storedDiskOf(draft, machine);
  const runtime = runtimeOf(draft, machine);
  const synced = runtime === undefined ? stored : withChangesByPods(stored, runtime, draft.context);
  const disk = afterReboots(synced, rebootsOf(draft, machine));
  return disk === stored ? disk : putDisk(draft, machine, { ...disk, listing: listingOf(disk) });
}

function storedDiskOf(draft: Draft, machine: string): Disk {
  const known = draft.state.disks.get(machine);
  if (known !== undefined) return known;
  const own = machine === '' ? terminalFilesOf(draft) : draft.config.machineOf?.(machine).files();
  const image = new Map([...LINUX_TREE, ...Object.entries({ ...COMMON_FILES, ...own })]);
  const files: DiskFiles = { image, layer: SortedMap.empty() };
  return putDisk(draft, machine, { ...files, listing: listingOf(files), supplied: new Map() });
}

export function declareImage(draft: Draft, key: string, image: DeclaredImage | null): void {
  const disk = diskOf(draft, '');
  const registry = new Map(disk.registry);
  if (image === null) registry.delete(key);
  else registry.set(key, image);
  putDisk(draft, '', { ...disk, registry });
}

/** The kubelet watches its directory of static Pods, and only it knows which one that is. */
function notifyKubelet({ config, context }: Draft, machine: string): void {
  const kubelet = config.machineOf?.(machine).services['kubelet'];
  if (kubelet !== undefined) context.stir(kubelet, FILES_CHANGED_TIMER, '');
}

const kubeconfigTextOn = (disk: DiskFiles): string =>
  orUndefined(() => readOnlyView(disk).read(KUBECONFIG_PATH)) ?? '';

/** The page shows the cluster that kubectl talks to, and must know the namespace in which kubectl works. */
function noteCurrentContext(draft: Draft, before: DiskFiles): void {
  const disk = diskOf(draft, '');
  const text = kubeconfigTextOn(disk);
  const config = text === kubeconfigTextOn(before) ? undefined : parseKubeconfig(text, KUBECONFIG_PATH);
  if (typeof config !== 'object') return;
  const { currentContext, contexts } = config;
  const hasSeveralClusters = draft.config.contexts !== undefined;
  if (hasSeveralClusters) draft.state = { ...draft.state, currentContext };
  const others = contexts.filter(({ namespace }) => namespace !== '' && namespace !== 'default');
  const current = others.find(({ name }) => name === currentContext);
  // The page's commands choose a cluster with `--context`.
  const fallback = hasSeveralClusters && others.length > 0 ? '' : undefined;
  putDisk(draft, '', { ...disk, contextNamespace: current?.namespace ?? fallback });
}

/** Configuration files that are only there to be read. */
const UNREAD_FILES = ['/etc/crictl.yaml', '/etc/hosts', '/etc/resolv.conf', '/etc/containerd/config.toml'];

function reportUnreadChanges(draft: Draft, session: string, from: DiskFiles, to: DiskFiles): void {
  const readsCniConfig = draft.config.kubeadmControlPlanes !== undefined && !draft.config.isLegacy;
  for (const path of readsCniConfig ? UNREAD_FILES : [...UNREAD_FILES, INITIAL_CNI_CONFIG])
    if (from.image.has(path) && from.layer.get(path) !== to.layer.get(path))
      log(draft, session, 'stderr', `kube-orrery: the effect of changing ${path} is not simulated`);
}

/** The machine whose files are used, and the session that is told about gaps in the model. */
type Place = Pick<ShellProcess, 'session' | 'machine'>;

const LOG_MOUNTS = ['/var/log/pods', '/var/log/containers'].map((path) => ({
  containerPath: path,
  hostPath: path,
  readOnly: true,
}));

/** The runtime holds the logs, so they appear as read-only mounts. */
function containerLogsOf(draft: Draft, machine: string): Partial<Pick<FileStore, 'mounts' | 'logs'>> {
  const runtime = runtimeOf(draft, machine);
  const saved = runtime === undefined ? undefined : draft.context.diskOf(runtime);
  return saved === undefined ? {} : { mounts: LOG_MOUNTS, logs: draft.config.logsOnNode?.(saved) };
}

/** Runs `use` on a machine's files as root, and keeps its changes. */
export function withFiles<T>(draft: Draft, { session, machine }: Place, use: (files: FileSystem) => T): T {
  const disk = diskOf(draft, machine);
  const nowEpochSeconds = draft.context.epochSecondsOn(machine) + draft.context.nowUs / 1_000_000;
  const store = { ...createStore(disk.image, disk.layer), ...containerLogsOf(draft, machine) };
  const result = use(openFileSystem(store, ROOT, nowEpochSeconds));
  if (store.layer === disk.layer) return result;
  const changed = { ...disk, layer: store.layer };
  putDisk(draft, machine, { ...changed, listing: listingOf(changed) });
  const writer = draft.state.sessions.get(session);
  if (writer?.running && writer.firstWrite === undefined)
    changeSession(draft, session, { firstWrite: { machine, layer: disk.layer } });
  if (machine !== '') reportUnreadChanges(draft, session, disk, changed);
  if (machine !== '') notifyKubelet(draft, machine);
  else noteCurrentContext(draft, disk);
  const runtime = runtimeOf(draft, machine);
  if (runtime !== undefined) sendToRuntime(runtime, disk.layer, changed.layer, draft.context);
  return result;
}

/** Stops at the first error, and returns it as `PATH: REASON`. Empty after a success. */
export function writeFiles(draft: Draft, place: Place, writes: readonly FileWrite[]): string {
  return withFiles(draft, place, (files) => {
    for (const { path, text, makesParents } of writes)
      try {
        if (makesParents) makeDirectories(files, text === null ? path : parentOf(path));
        if (text !== null) files.write(path, text);
      } catch (error) {
        if (error instanceof FileError) return `${path}: ${error.message}`;
        throw error;
      }
    return '';
  });
}

/** Creates or removes symbolic links, with the same result as `writeFiles`. */
export function writeLinks(
  draft: Draft,
  place: Place,
  links: Readonly<Record<string, string | null>>,
): string {
  return withFiles(draft, place, (files) => {
    for (const [path, target] of Object.entries(links))
      try {
        if (files.lstat(path)?.type === 'symlink') files.remove(path);
        if (target === null) continue;
        makeDirectories(files, parentOf(path));
        files.symlink(target, path);
      } catch (error) {
        if (error instanceof FileError) return `${path}: ${error.message}`;
        throw error;
      }
    return '';
  });
}

/**
 * Leaves the files of a lesson's or a button's command on the terminal's disk, so that the user can read them
 * and repeat the command. A file that the user has written is replaced only with `overwrites`.
 */
export function keepSuppliedFiles(
  draft: Draft,
  { id, files }: Session,
  cwd: string,
  overwrites = false,
): void {
  for (const [name, text] of Object.entries(files)) {
    const path = absolute(name, cwd);
    const disk = diskOf(draft, '');
    const present = orUndefined(() => readOnlyView(disk).read(path));
    if (
      name === '-' ||
      name.includes('://') ||
      (!overwrites && present !== undefined && present !== disk.supplied.get(path))
    )
      continue;
    const error = writeFiles(draft, { session: id, machine: '' }, [{ path, text, makesParents: true }]);
    if (error !== '') log(draft, id, 'stderr', `kube-orrery: could not save ${error}`);
    else putDisk(draft, '', { ...diskOf(draft, ''), supplied: new Map(disk.supplied).set(path, text) });
  }
}

/** Marks the files that `upload` has just saved as scripts, or as lacking their contents. */
export function markUploadedFiles(
  draft: Draft,
  { session, omitted = {}, executables = [] }: Extract<Action, { kind: 'kubectl' }>,
): void {
  withFiles(draft, { session, machine: '' }, (files) => {
    for (const [name, size] of Object.entries(omitted))
      orUndefined(() => files.omit(absolute(name, HOME), size));
    for (const name of executables) orUndefined(() => files.chmod(absolute(name, HOME), 0o755));
  });
}

/** The files that came with a line, with the changes that the line has since made to them on the disk. */
export function currentFilesOf(draft: Draft, { id, files, firstWrite, cwd }: Session): Session['files'] {
  if (firstWrite?.machine !== '' || isLabSession(id)) return files;
  const disk = diskOf(draft, '');
  return Object.fromEntries(
    Object.entries(files).flatMap(([name, supplied]) => {
      const path = absolute(name, cwd);
      const isChanged = disk.layer.get(path) !== firstWrite.layer.get(path);
      const text = isChanged ? orUndefined(() => readOnlyView(disk).read(path)) : supplied;
      return text === undefined ? [] : [[name, text]];
    }),
  );
}
