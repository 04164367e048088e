/** `etcdutl snapshot status` and `restore`. They work on files, without a server. Models etcdutl/snapshot. */
import { type Flags, flagValue, parseFlags } from '../../../../base/getopt.ts';
import { DB_FILE, restoredWalOf, runIn, WAL_FILE } from '../../../os/etcd/data-directory.ts';
import {
  type BootstrapFlags,
  bootstrapErrorOf,
  clusterIdOf,
  DEFAULT_NAME,
  DEFAULT_PEER_URL,
  DEFAULT_TOKEN,
  memberIdOf,
  peersOf,
} from '../../../os/etcd/membership.ts';
import { decodeSnapshot, encodeSnapshot, looksLikeSnapshot } from '../../../os/etcd/snapshot-file.ts';
import { orUndefined } from '../../../os/files/open.ts';
import { absolute } from '../../../os/files/paths.ts';
import { readOnlyView } from '../../../os/machine-disk.ts';
import { fail, print, type Program, type ProgramContext, type Subroutine, write } from '../program.ts';
import { BAD_ARGUMENTS, EtcdctlError, printLog } from './client.ts';
import { STORAGE_VERSION } from './maintenance.ts';
import { boxed, sizeText } from './output.ts';
import { flagErrorOf, VERSION } from './usage.ts';

const HELP = `Usage:
  etcdutl snapshot status <filename> [flags]
  etcdutl snapshot restore <filename> --data-dir {output dir} [options] [flags]

Flags:
      --bump-revision uint                   How much to increase the latest revision after restore
      --data-dir string                      Path to the output data directory
      --initial-advertise-peer-urls string   This member's peer URLs (default "${DEFAULT_PEER_URL}")
      --initial-cluster string               Members of the new cluster (default "${DEFAULT_NAME}=${DEFAULT_PEER_URL}")
      --initial-cluster-token string         Token of the new cluster (default "${DEFAULT_TOKEN}")
      --mark-compacted                       Mark the latest revision as compacted (required with --bump-revision)
      --name string                          Human-readable name for this member (default "${DEFAULT_NAME}")
  -w, --write-out string                     Output format: json, simple or table (default "simple")`;

const FLAGS = {
  values: {
    'bump-revision': [],
    'data-dir': [],
    'initial-advertise-peer-urls': [],
    'initial-cluster': [],
    'initial-cluster-token': [],
    'initial-memory-map-size': [],
    name: [],
    'wal-dir': [],
    'write-out': ['w'],
  },
  switches: { help: ['h'], 'mark-compacted': [], 'skip-hash-check': [] },
};

function readFile({ disk, cwd }: ProgramContext, path: string, call: 'stat' | 'open'): string {
  const text = orUndefined(() => readOnlyView(disk).read(absolute(path, cwd)));
  if (text === undefined) throw new EtcdctlError(`${call} ${path}: no such file or directory`);
  if (runIn(text) !== undefined)
    throw new EtcdctlError(
      'kube-orrery: reading the database in a data directory is not simulated. Use etcdctl snapshot save.',
    );
  return text;
}

function* status(run: ProgramContext, flags: Flags, path: string): Subroutine<void> {
  const text = readFile(run, path, 'stat');
  const snapshot = decodeSnapshot(text);
  if (snapshot === undefined)
    throw new EtcdctlError(
      looksLikeSnapshot(text) ? 'snapshot file integrity check failed' : 'invalid database',
    );
  const { checksum, revision, kvs } = snapshot;
  const hash = Number.parseInt(checksum.slice(0, 8), 16);
  const cells = [
    hash.toString(16),
    String(revision),
    String(kvs.length),
    sizeText(text.length),
    STORAGE_VERSION,
  ];
  const format = flagValue(flags, 'write-out') ?? 'simple';
  if (format === 'json')
    yield* print(
      JSON.stringify({
        hash,
        revision,
        totalKey: kvs.length,
        totalSize: text.length,
        version: STORAGE_VERSION,
      }),
    );
  else if (format === 'table')
    yield* print(boxed(['HASH', 'REVISION', 'TOTAL KEYS', 'TOTAL SIZE', 'VERSION'], [cells]));
  else if (format === 'simple') yield* print(cells.join(', '));
  else throw new EtcdctlError(`kube-orrery: the output format "${format}" is not simulated`);
}

function bumpOf(flags: Flags): number {
  const text = flagValue(flags, 'bump-revision') ?? '0';
  if (!/^\d+$/.test(text))
    throw new EtcdctlError(
      `invalid argument "${text}" for "--bump-revision" flag: strconv.ParseUint: parsing "${text}": invalid syntax`,
    );
  if (text.length > 12)
    throw new EtcdctlError('kube-orrery: revisions of more than 12 digits are not simulated');
  if (Number(text) > 0 !== flags.values.has('mark-compacted'))
    throw new EtcdctlError('--mark-compacted required if --revision-bump > 0', BAD_ARGUMENTS);
  return Number(text);
}

function bootstrapFlagsOf(flags: Flags): BootstrapFlags {
  const bootstrap = {
    name: flagValue(flags, 'name') ?? DEFAULT_NAME,
    peerUrl: flagValue(flags, 'initial-advertise-peer-urls') ?? DEFAULT_PEER_URL,
    initialCluster: flagValue(flags, 'initial-cluster') ?? `${DEFAULT_NAME}=${DEFAULT_PEER_URL}`,
    token: flagValue(flags, 'initial-cluster-token') ?? DEFAULT_TOKEN,
  };
  const error = bootstrapErrorOf(bootstrap);
  if (error !== undefined) throw new EtcdctlError(error);
  return bootstrap;
}

function* logMembers(run: ProgramContext, { initialCluster, token }: BootstrapFlags): Subroutine<void> {
  const peers = peersOf(initialCluster).map(({ peerUrl }) => ({ peerUrl, id: memberIdOf(peerUrl, token) }));
  const cluster = clusterIdOf(peers.map(({ id }) => id));
  for (const { id, peerUrl } of peers)
    yield* printLog(run, 'info', 'added member', {
      'cluster-id': cluster,
      'added-peer-id': id,
      'added-peer-peer-urls': [peerUrl],
    });
}

function* restore(run: ProgramContext, flags: Flags, path: string): Subroutine<void> {
  const bump = bumpOf(flags);
  const bootstrap = bootstrapFlagsOf(flags);
  if (flags.values.has('wal-dir')) throw new EtcdctlError('kube-orrery: --wal-dir is not simulated');
  const dataDir = flagValue(flags, 'data-dir') || `${bootstrap.name}.etcd`;
  const directory = absolute(dataDir, run.cwd);
  const files = readOnlyView(run.disk);
  if (files.stat(directory) !== undefined && orUndefined(() => files.list(directory))?.length !== 0)
    throw new EtcdctlError(`data-dir "${dataDir}" not empty or could not be read`);
  const paths = { path, 'data-dir': dataDir };
  const text = readFile(run, path, 'open');
  yield* printLog(run, 'info', 'restoring snapshot', paths);
  const snapshot = decodeSnapshot(text);
  if (snapshot === undefined)
    throw new EtcdctlError(
      flags.values.has('skip-hash-check')
        ? 'invalid database'
        : 'snapshot missing hash but --skip-hash-check=false',
    );
  const { revision, kvs, leases } = snapshot;
  if (bump > 0)
    yield* printLog(run, 'info', 'bumping latest revision', {
      'latest-revision': revision,
      'new-latest-revision': revision + bump,
    });
  yield* logMembers(run, bootstrap);
  yield* write({
    [absolute(DB_FILE, directory)]: encodeSnapshot({ revision: revision + bump, kvs, leases }),
    [absolute(WAL_FILE, directory)]: restoredWalOf(bootstrap),
  });
  yield* printLog(run, 'info', 'restored snapshot', paths);
  if (run.machine.services['etcd'] !== undefined)
    yield* print(
      'kube-orrery: starting etcd from this directory is not simulated outside the kubeadm presets',
      'stderr',
    );
}

function* dispatch(run: ProgramContext): Subroutine<void> {
  const flags = parseFlags(run.args, FLAGS);
  const error = flagErrorOf(flags);
  if (error !== undefined) throw new EtcdctlError(error);
  const [group = 'help', verb, path, extra] = flags.operands;
  if (group === 'version') return yield* print(`etcdutl version: ${VERSION}\nAPI version: 3.6`);
  if (group !== 'snapshot' && group !== 'help')
    throw new EtcdctlError(`kube-orrery: etcdutl ${group} is not simulated`);
  if (flags.values.has('help') || (verb !== 'status' && verb !== 'restore')) return yield* print(HELP);
  if (path === undefined || extra !== undefined)
    throw new EtcdctlError(`snapshot ${verb} requires exactly one argument`, BAD_ARGUMENTS);
  yield* (verb === 'status' ? status : restore)(run, flags, path);
}

export const etcdutl: Program = function* etcdutlProgram(run) {
  try {
    yield* dispatch(run);
    return 0;
  } catch (error) {
    if (error instanceof EtcdctlError) return yield* fail(`Error: ${error.message}`, error.code);
    throw error;
  }
};
