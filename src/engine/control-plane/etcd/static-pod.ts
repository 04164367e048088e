/** How a member in a static Pod finds its data: from its flags, its volumes and the files on the machine. */
import { must } from '../../../base/assert.ts';
import { DB_FILE, markerOf, restoredFlagsIn, runIn, WAL_FILE } from '../../os/etcd/data-directory.ts';
import { bootstrapErrorOf } from '../../os/etcd/membership.ts';
import { decodeSnapshot, looksLikeSnapshot } from '../../os/etcd/snapshot-file.ts';
import { absolute } from '../../os/files/paths.ts';
import { mountOf, pathOnDisk } from '../../os/files/store.ts';
import { file, inodeOf } from '../../os/files/tree.ts';
import { machineDiskOf, readOnlyView } from '../../os/machine-disk.ts';
import type { Context } from '../../sim/part.ts';
import { type ComponentLaunch, NODE_FILE_CHANGED } from '../../wires/machine.ts';
import { bootstrapData, restoredData, withOnlyItself } from './bootstrap.ts';
import { endpointsOf, firstData } from './cluster.ts';
import { type EtcdFlags, parseEtcdFlags } from './flags.ts';
import { logLine, writeLog } from './server-log.ts';
import type { Disk, EtcdConfig, MemberData, Process } from './types.ts';

/** The data of this many earlier processes is kept even if no directory names it: it may be in an archive. */
const RECENT_RUNS = 4;

interface Failure {
  readonly msg: string;
  readonly error: string;
}

/** Undefined outside the volumes, where files are lost with the container. */
function hostPathOf({ mounts }: ComponentLaunch, path: string): string | undefined {
  const inContainer = absolute(path, '/');
  const mount = mountOf(
    mounts.map((one) => ({ ...one, containerPath: absolute(one.containerPath, '/') })),
    inContainer,
  );
  return mount && absolute(pathOnDisk(mount, inContainer), '/');
}

function readFile(launch: ComponentLaunch, path: string): string | undefined {
  const entry = launch.disk.get(hostPathOf(launch, path) ?? '');
  return entry === undefined || entry === null ? undefined : inodeOf(entry).text;
}

const notSimulated = (what: string): Failure => ({
  msg: 'failed to start etcd',
  error: `kube-orrery: ${what} is not simulated`,
});

/** Nobody has changed the certificates or the flags on a machine that nobody has logged in to. */
function missingTlsFile(flags: EtcdFlags, launch: ComponentLaunch, config: EtcdConfig, context: Context) {
  const machine = machineDiskOf(context, config.machine);
  const files = machine && readOnlyView(machine);
  return files && flags.tlsFiles.find((path) => files.stat(hostPathOf(launch, path) ?? '/')?.type !== 'file');
}

function dataInDirectory(
  wal: string,
  db: string | undefined,
  { data, run, earlier }: Disk,
  config: EtcdConfig,
  context: Context,
): MemberData | Failure {
  const [walRun, restored] = [runIn(wal), restoredFlagsIn(wal)];
  if (walRun === undefined && (restored === undefined || bootstrapErrorOf(restored) !== undefined))
    return { msg: 'failed to read WAL, cannot be repaired', error: 'walpb: crc mismatch' };
  if (db === undefined)
    return {
      msg: 'failed to recover v3 backend from snapshot',
      error: 'failed to find database snapshot file',
    };
  const invalid = { msg: 'failed to open database', error: 'invalid database' };
  if (restored !== undefined) {
    const snapshot = decodeSnapshot(db);
    return snapshot === undefined ? invalid : restoredData(snapshot, restored, config, context.nowUs);
  }
  if (runIn(db) === undefined && !looksLikeSnapshot(db)) return invalid;
  if (runIn(db) !== walRun) return notSimulated('a database file that does not belong to the WAL');
  const found = walRun === run ? data : earlier.get(walRun ?? '');
  return found ?? notSimulated('a data directory from another machine or an old archive');
}

function loadData(
  flags: EtcdFlags,
  launch: ComponentLaunch,
  disk: Disk,
  config: EtcdConfig,
  context: Context,
): MemberData | Failure {
  const missing = missingTlsFile(flags, launch, config, context);
  if (missing !== undefined)
    return { msg: 'discovery failed', error: `open ${missing}: no such file or directory` };
  const [wal, db] = [WAL_FILE, DB_FILE].map((name) => readFile(launch, `${flags.dataDir}/${name}`));
  if (wal !== undefined) return dataInDirectory(wal, db, disk, config, context);
  const data = bootstrapData(flags, config, context);
  return typeof data === 'string' ? { msg: 'discovery failed', error: data } : data;
}

function earlierData({ data, run, earlier }: Disk, launch: ComponentLaunch): Disk['earlier'] {
  const named = new Set(
    [...launch.disk].flatMap(([path, entry]) =>
      entry && path.endsWith('.wal') ? runIn(inodeOf(entry).text) : [],
    ),
  );
  const all = [...earlier, [run, data] as const];
  return new Map(all.filter(([name], i) => named.has(name) || i >= all.length - RECENT_RUNS));
}

function markDirectory(launch: ComponentLaunch, dataDir: string, run: string, context: Context): void {
  const modifiedAtEpochSeconds = context.epochSeconds + context.nowUs / 1_000_000;
  const entry = JSON.stringify({ ...file(markerOf(run), 0o600), modifiedAtEpochSeconds });
  for (const name of [DB_FILE, WAL_FILE]) {
    const path = hostPathOf(launch, `${dataDir}/${name}`);
    if (path !== undefined) context.stir(launch.runtime, NODE_FILE_CHANGED + path, entry, true);
  }
}

function startupLine({ identity, cluster }: MemberData, flags: EtcdFlags, context: Context): string {
  const isNew = identity.source === 'empty' || identity.source === 'joined';
  return logLine(context, 'info', isNew ? 'starting local member' : 'restarting local member', {
    'data-dir': flags.dataDir,
    'cluster-id': cluster.id,
    'local-member-id': identity.memberId,
    'force-new-cluster': flags.forcesNewCluster,
  });
}

function failToStart(launch: ComponentLaunch, { msg, error }: Failure, context: Context): undefined {
  writeLog({ log: launch }, [logLine(context, 'fatal', msg, { error })], context);
  context.exit(1);
  return undefined;
}

export interface Startup extends Pick<Process, 'name' | 'clientUrl'> {
  readonly disk: Disk;
}

/** Opens the data directory. Undefined if that fails, in which case the process has logged why and exits. */
export function openDataDirectory(
  launch: ComponentLaunch,
  before: Disk | undefined,
  config: EtcdConfig,
  context: Context,
): Startup | undefined {
  const own = endpointsOf(config).find(({ part }) => part === config.id);
  const flags = parseEtcdFlags(launch.argv.slice(1), must(own, 'a member has an endpoint'));
  if (typeof flags === 'string')
    return failToStart(launch, { msg: 'failed to verify flags', error: flags }, context);
  const startedAtUs = context.nowUs;
  const run = `${config.machine}@${startedAtUs}`;
  const isFirst = before === undefined && config.members.includes(config.id);
  const disk = before ?? { data: firstData(config), run: '', startedAtUs, earlier: new Map() };
  let data = isFirst ? disk.data : loadData(flags, launch, disk, config, context);
  if ('error' in data) return failToStart(launch, data, context);
  // A member that has not received the leader's snapshot yet has no log to keep.
  if (flags.forcesNewCluster && data.storage.snapshot.index > 0) data = withOnlyItself(data, startedAtUs);
  if (data !== disk.data) {
    data = { ...data, identity: { ...data.identity, origin: run } };
    writeLog({ log: launch }, [startupLine(data, flags, context)], context);
  }
  markDirectory(launch, flags.dataDir, run, context);
  const earlier = before === undefined ? disk.earlier : earlierData(before, launch);
  return { name: flags.name, clientUrl: flags.clientUrl, disk: { data, run, startedAtUs, earlier } };
}
