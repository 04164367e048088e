/** The state of the terminal: its sessions, their shells, the programs that run in them, and the disks. */
import type { ImageHost } from '../../../os/declared-images/stores.ts';
import type { CountedNotice } from '../../../../kube/support/notice-report.ts';
import type { AppliedManifests } from '../../../../protocol/applied-manifests.ts';
import type { DownloadResult } from '../../../../protocol/download.ts';
import type { EventId, PartId } from '../../../../protocol/ids.ts';
import type { ForwardedPort } from '../../../../protocol/port-forward.ts';
import type { Piece, ProgramCall } from '../../../../protocol/program-call.ts';
import type { FileListing, OpenFile, ShellHistory } from '../../../../protocol/terminal.ts';
import type { Output, Pause } from '../../../shell/host.ts';
import type { Shell as Interpreter } from '../../../shell/shell.ts';
import type { LocalAccess, LocalCluster, LocalRoute } from '../local-cluster/types.ts';
import type { Answer, CommandRequest, DiskFiles, Follow, InnerShell, Login, Shell } from '../types.ts';

export type Stream = Output['stream'];

/** Output that several programs may have printed. */
export interface Printed extends Output {
  readonly pieces: readonly Piece[];
}

export interface ProgramLog {
  /** The prompt event of the latest line. */
  readonly prompt: EventId;
  readonly lastId: number;
  /** Those that are running or unreported. */
  readonly calls: ReadonlyMap<number, ProgramCall>;
  readonly unreported: ReadonlySet<number>;
}

interface OuterLogin {
  readonly machine: string;
  readonly interpreter: Interpreter;
  readonly waitsFor: Login['by'];
}

/** One terminal, such as `t1`. It logs to the trace under its id. */
export interface Session {
  readonly id: string;
  /** The last line that was entered, with the files that came with it. */
  readonly line: string;
  readonly files: Readonly<Record<string, string>>;
  readonly hasEditor: boolean;
  readonly downloadKey: number | undefined;
  /** What the page has downloaded for the line, by address. */
  readonly downloads: Readonly<Record<string, DownloadResult>>;
  readonly running: boolean;
  /** The tickets of lines that wait for the running one, oldest first. */
  readonly heldLines: readonly number[];
  /** The machine that `ssh` has logged in to, or empty. */
  readonly machine: string;
  /** A login that begins when the line ends. */
  readonly nextLogin: Login | null;
  /** The logins that wait for a later one to end, oldest first. */
  readonly outerLogins: readonly OuterLogin[];
  readonly container: InnerShell | null;
  /** The last prompt that was logged. Empty for the terminal's own. */
  readonly prompt: string;
  /** Output that waits for the end of its line. */
  readonly unfinished: Printed | null;
  readonly programs: ProgramLog;
  readonly cwd: string;
  /** The user's aliases and functions. */
  readonly commands: readonly string[];
  readonly history: ShellHistory | null;
  /** The running line's last call of kubectl or helm. */
  readonly client?: Pick<Job, 'name' | 'invocation'> | undefined;
  /** The API server's warnings that the running line has shown. */
  readonly shownWarnings?: readonly string[] | undefined;
  /** The first disk that the running line has changed, as it was before. */
  readonly firstWrite?: { readonly machine: string; readonly layer: DiskFiles['layer'] } | undefined;
}

/** Which streams go straight to the screen, and not into a pipe or a file. */
export type Visibility = Readonly<Record<Stream, boolean>>;

/** The shell of a session or a login, or one that a program such as `ssh` or `watch` has started. */
export interface ShellProcess {
  readonly id: string;
  readonly session: string;
  /** Empty for the terminal's own machine. */
  readonly machine: string;
  readonly interpreter: Interpreter;
  /** Null if something has happened since it last ran. */
  readonly pause: Pause | null;
  /** The job that started it. */
  readonly parent: string | null;
  readonly depth: number;
  readonly isVisible: Visibility;
  readonly isTerminal: boolean;
  /** Its output so far, if its parent wants all of it at the end. */
  readonly captured: string | null;
}

export interface Pending {
  readonly id: number;
  readonly exchange: EventId;
  readonly ask: CommandRequest;
  readonly sentAtUs: number;
  readonly follow: Follow | null;
  /** The stream has begun. */
  readonly opened: boolean;
}

/** A running program. It is a generator that is replayed from its answers, so this is all there is to keep. */
export interface Job {
  /** The session's id, with a number if several programs run at once. */
  readonly id: string;
  readonly session: string;
  /** Null for a line that was typed in a container. */
  readonly caller: { readonly shell: string; readonly call: number } | null;
  readonly name: string;
  /** The id of its `ProgramCall`. */
  readonly program: number;
  readonly invocation: Shell;
  readonly isVisible: Visibility;
  readonly answers: readonly Answer[];
  /** The number of effects that have been carried out. */
  readonly done: number;
  readonly pending: Pending | null;
  /** The program on a machine that it waits for. */
  readonly process: PartId | null;
  readonly editor: OpenFile | null;
  /** Its program on a machine has asked a yes-or-no question. */
  readonly awaitsConfirmation?: boolean;
  /** It is `kubectl proxy`, which sends requests with the credentials of `ask`. */
  readonly proxy?: { readonly port: number; readonly ask: CommandRequest };
  /** It is `minikube tunnel`, with these ports. */
  readonly routes?: readonly LocalRoute[];
  /** The file that it waits for, and the event that led it to ask. */
  readonly download?: { readonly url: string; readonly cause: EventId } | undefined;
  /** The request of curl or wget that it waits for. `tunnel` is the port-forward request that carries it. */
  readonly connection?:
    | {
        readonly id: number;
        readonly localPort: number;
        readonly tunnel: number | undefined;
        readonly local?: LocalAccess;
      }
    | undefined;
}

/** The ports on which a job listens, if it is `kubectl port-forward`. */
export const forwardedPortsOf = ({ pending }: Job): readonly ForwardedPort[] =>
  pending?.opened && pending.follow?.kind === 'port-forward' ? pending.follow.ports : [];

/** The ports that tunnels and port mappings have open. A mapping was there first. */
export const localRoutesOf = ({ localClusters = [], jobs }: TerminalState): readonly LocalRoute[] =>
  [...localClusters.toReversed(), ...jobs.values()].flatMap(({ routes = [] }) => routes);

export interface Disk extends DiskFiles, ImageHost {
  readonly listing: FileListing;
  /** Files as an action supplied them. A later action replaces only those that are still unchanged. */
  readonly supplied: ReadonlyMap<string, string>;
  /** The runtime's files when they were last compared with these. */
  readonly seenInRuntime?: DiskFiles['layer'];
  /** What ~/.kube/config says, as in `KubectlDetail`. The view state cannot parse it, because the YAML parser loads later. */
  readonly contextNamespace?: string | undefined;
}

export interface TerminalState {
  readonly sessions: ReadonlyMap<string, Session>;
  readonly shells: ReadonlyMap<string, ShellProcess>;
  readonly jobs: ReadonlyMap<string, Job>;
  /** By machine, from its first use. The terminal's own has the empty name. */
  readonly disks: ReadonlyMap<string, Disk>;
  /** The shell that last finished a line. A new session starts with a copy of its variables and functions. */
  readonly lastShell: Interpreter | null;
  readonly localClusters?: readonly LocalCluster[];
  readonly notices?: readonly CountedNotice[];
  readonly manifests?: AppliedManifests;
  /** The id of the latest refusal. */
  readonly refusalCount?: number;
  /** How often a command has opened the Browser tab. */
  readonly browserOpenings?: number;
}
