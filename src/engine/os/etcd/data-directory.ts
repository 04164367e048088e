/**
 * The files in etcd's data directory. After `etcdutl snapshot restore` they hold the snapshot and the new
 * cluster's members. Once a member has started, its part holds the data, and the files only name it.
 */
import type { BootstrapFlags } from './membership.ts';

export const DB_FILE = 'member/snap/db';
export const WAL_FILE = 'member/wal/0000000000000000-0000000000000000.wal';

const IN_USE = 'etcd data (the contents of this file are not simulated): ';
const RESTORED = 'etcd-restored\n';

/** The text of both files. `run` identifies one process of one member. */
export const markerOf = (run: string): string => `${IN_USE}${run}\n`;

export const runIn = (text: string): string | undefined =>
  text.startsWith(IN_USE) ? text.slice(IN_USE.length).trim() : undefined;

export const restoredWalOf = ({ name, peerUrl, initialCluster, token }: BootstrapFlags): string =>
  `${RESTORED}${name}\n${peerUrl}\n${initialCluster}\n${token}\n`;

export function restoredFlagsIn(wal: string): BootstrapFlags | undefined {
  if (!wal.startsWith(RESTORED)) return undefined;
  const [name = '', peerUrl = '', initialCluster = '', token = ''] = wal.slice(RESTORED.length).split('\n');
  return { name, peerUrl, initialCluster, token };
}
