/** Finds files of recorded cases, and plays those that have an adapter. What a file holds is told by its name, or by the folder it lies in. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, extname, join, posix, resolve, sep } from 'node:path';
import { ORACLE, playCases, RECORDED, type Score } from '../../src/kube/testing/vectors.ts';
import { ADAPTERS, PLAYERS } from './vector-adapters.ts';

/** Folders of the oracle that hold cases, with the ending of their files. */
const FOLDERS: readonly (readonly [folder: string, ending: string])[] = [
  ['vectors', '.jsonl'],
  ['raft', '.txt'],
  ['raft/quorum', '.txt'],
  ['raft/confchange', '.txt'],
  ['etcdctl', '.txt'],
  ['kube-proxy/iptables', '.json'],
  ['kube-proxy/nftables', '.json'],
  ['coredns', '.json'],
  ['prometheus', '.jsonl'],
];

export interface VectorFile {
  /** The path below the directory that was asked for. */
  readonly path: string;
  readonly full: string;
  /** `vectors`, `raft/quorum` …: what the file is, when its own name does not tell. */
  readonly folder: string;
}

function filesIn(directory: string, below: string, folder: string, ending: string): readonly VectorFile[] {
  const full = join(directory, below);
  if (!existsSync(full)) return [];
  return readdirSync(full, { withFileTypes: true })
    .filter((entry) => entry.isFile() && extname(entry.name) === ending)
    .map(({ name }) => ({ path: posix.join(below, name), full: join(full, name), folder }))
    .sort((a, b) => (a.path < b.path ? -1 : 1));
}

/** What is left of `folder` below a directory that is itself this folder, or one above it: `quorum` of `raft/quorum` in `…/raft`. */
function restOf(folder: string, directory: string): string {
  const words = folder.split('/');
  for (let count = words.length; count > 0; count -= 1)
    if (`${resolve(directory).replaceAll(sep, '/')}/`.endsWith(`/${words.slice(0, count).join('/')}/`))
      return words.slice(count).join('/');
  return folder;
}

/** All files of cases: in folders as the oracle has them, or lying in the directory itself. */
export function findVectors(directory: string): readonly VectorFile[] {
  const found = FOLDERS.flatMap(([folder, ending]) =>
    filesIn(directory, restOf(folder, directory), folder, ending),
  );
  const laidOut = found.some(({ folder }) => folder === 'vectors' || folder === 'prometheus');
  return laidOut ? found : [...filesIn(directory, '', 'vectors', '.jsonl'), ...found];
}

/** The repository's recordings, and etcd-io/raft's transcripts if they have been downloaded. */
export const defaultVectors = (): readonly VectorFile[] => [
  ...findVectors(RECORDED),
  ...findVectors(ORACLE).filter(({ folder }) => folder.startsWith('raft')),
];

/** The score of a file, or undefined when nobody here answers such cases. */
export function playFile({ full, folder }: VectorFile): Score | undefined {
  const player = PLAYERS[folder];
  const adapter = ADAPTERS[basename(full, '.jsonl')];
  if (player !== undefined) return player(readFileSync(full, 'utf8'));
  return adapter === undefined ? undefined : playCases(readFileSync(full, 'utf8'), adapter);
}
