/** A program that a person runs on a machine over ssh: what the terminal begins it with, and what comes back. It is a part of the world until it has ended. */

import type { SortedMap } from '../../base/collections/sorted-map.ts';
import type { PartId } from '../../protocol/ids.ts';
import type { CriMount } from './cri.ts';
import type { FileTreeEntry } from './files.ts';

/** The programs that run as parts on a machine. */
export const MACHINE_PROGRAMS: readonly string[] =
  'crictl ctr docker etcdctl etcdutl iptables iptables-save ipvsadm journalctl nft ps systemctl'.split(' ');

/** Contents by absolute path. */
export type MachineFiles = Readonly<Record<string, string>>;

export interface MachineProgramConfig {
  /** The part that it was begun from, which keeps it. */
  readonly terminal: PartId;
  readonly machine: string;
  readonly argv: readonly string[];
  /** All of its standard input; null when nothing is piped into it. */
  readonly stdin: string | null;
  readonly cwd: string;
  readonly variables: Readonly<Record<string, string>>;
  /** The files that its arguments name. */
  readonly files: MachineFiles;
}

export interface MachineOutput {
  readonly stream: 'stdout' | 'stderr';
  readonly text: string;
}

/** What it leaves for the terminal: what it printed last, and the files that it wrote. */
export interface MachineProgramResult {
  readonly output: readonly MachineOutput[];
  readonly written: MachineFiles;
}

/** Begins the names of timers of the terminal that such a program rings when it prints something and goes on; data: JSON of `MachinePrinted`. */
export const MACHINE_OUTPUT_TIMER = 'machine-printed/';

export interface MachinePrinted {
  readonly process: string;
  readonly output: readonly MachineOutput[];
}

/** Where kubelets look for static Pods. */
export const MANIFESTS = '/etc/kubernetes/manifests/';

/** Begins the names of timers of a kubelet that are rung when a file there has changed (Context.stir), as inotify tells it; the rest is its path. Data: JSON of its text, or null. */
export const MANIFEST_CHANGED = 'manifest-changed/';

/** Starts the name of a runtime's timer that fires when a file is changed over ssh; the rest is its path. Data: its entry as JSON. */
export const NODE_FILE_CHANGED = 'node-file-changed/';

/** The part of a runtime's saved state that holds the node's files. */
export interface NodeDisk {
  readonly disk: SortedMap<FileTreeEntry>;
}

/** What the runtime starts a control plane component with: the `launch` of `Part.start` in a static Pod. */
export interface ComponentLaunch extends NodeDisk {
  readonly runtime: PartId;
  /** The container's ID, for writing to its log. */
  readonly container: string;
  readonly argv: readonly string[];
  readonly mounts: readonly CriMount[];
}
