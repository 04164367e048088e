import type { Resource } from '../../../kube/kinds/kinds.ts';
import type { Table } from '../../../kube/printers/table.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import type { EventId, PartId } from '../../../protocol/ids.ts';
import type { HttpRequest, HttpResponse } from '../../wires/http.ts';
import type { MachineOutput, MachineProgramConfig, WrittenFiles } from '../../wires/machine.ts';

export interface KubectlConfig {
  readonly id: PartId;
  readonly apiserver: PartId;
  /** The machine of a name or an address that ssh is given; absent where there is none to log in to. */
  readonly machineAt?: (host: string) => string | undefined;
  /** Who the kubeconfig says it is; default kubernetes-admin. */
  readonly user?: string;
  /** Files that a line names by their addresses on the web. */
  readonly filesOnTheWeb?: (line: string) => Readonly<Record<string, string>>;
  /** Where there are several clusters: each is a context of its name, and `apiserver` answers at `server` (`198.18.1.1:6443`). The first is current. */
  readonly contexts?: readonly {
    readonly name: string;
    readonly server: string;
    readonly apiserver: PartId;
  }[];
  /** A browser: whoever reads a token in the terminal copies it there. */
  readonly browser?: PartId;
}

/** A request as a command words it; the rest is the same for all. */
export interface CommandRequest {
  readonly method: HttpRequest['method'];
  readonly path: string;
  readonly query?: HttpRequest['query'];
  readonly accept?: string;
  readonly contentType?: string;
  readonly body?: unknown;
  readonly subject?: string;
  /** All of standard input, for a command in a container. */
  readonly stdin?: string;
  /** The headers of `--as`, names in lower case. */
  readonly impersonation?: HttpRequest['headers'];
  /** As in `HttpRequest`; left out for the administrator's client certificate. */
  readonly credential?: string;
  /** The command that asks, as its name stands in the grammar; set by the driver of commands. */
  readonly command?: string;
  /** `-v` of that command. */
  readonly verbosity?: number;
  /** Where the context of that command leads; left out in a world with one cluster. */
  readonly server?: string;
}

/**
 * Why no answer came: nobody listens; the connection was closed; it was given up because nothing came any more; it never came about, because
 * nothing gets through or because nobody spoke at the other end; it was closed in the middle of a stream.
 */
export type NoAnswer = 'refused' | 'broken' | 'lost' | 'unreachable' | 'mute' | 'cut-short';

/** What came of a request; with what a stream has told, where that is kept for a program behind it. */
export type Answer = { readonly told?: string; readonly server?: string } & (
  | { readonly kind: 'http'; readonly atUs: number; readonly response: HttpResponse }
  | { readonly kind: NoAnswer | 'ended'; readonly atUs: number }
  /** A stream that a follow brought to its end; with its last object, where the command wants it. */
  | { readonly kind: 'followed'; readonly atUs: number; readonly object?: KubeObject }
  /** The time given to a stream is over. */
  | { readonly kind: 'timed-out'; readonly atUs: number }
  /** A program on a machine has ended; `code` null: nobody answers there. */
  | {
      readonly kind: 'ran';
      readonly atUs: number;
      readonly code: number | null;
      readonly output: readonly MachineOutput[];
    }
  /** A pause that the command itself made. */
  | { readonly kind: 'slept'; readonly atUs: number }
);

/** What is done with the messages of a stream, as plain data. */
export type Follow =
  | {
      readonly kind: 'table';
      readonly wide: boolean;
      readonly showLabels: boolean;
      readonly withNamespace: boolean;
      readonly noHeaders: boolean;
      readonly seen: Table | null;
    }
  | { readonly kind: 'log'; readonly open: string }
  | { readonly kind: 'deleted'; readonly uid: string; readonly seen: boolean }
  /** Each state is told, or kept; `once`: only the first. */
  | { readonly kind: 'rollout'; readonly once: boolean; readonly kept?: string }
  /** `kubectl wait`: until one object is as the condition says. */
  | { readonly kind: 'condition'; readonly condition: WaitCondition; readonly seen: boolean };

/** What `kubectl wait --for` names, besides `create` and `delete`; and what `kubectl run` waits for. */
export type WaitCondition =
  | { readonly kind: 'condition'; readonly type: string; readonly status: string }
  | { readonly kind: 'json-path'; readonly path: string; readonly value: string }
  /** A container of the Pod runs, or has run. */
  | { readonly kind: 'started' }
  /** This container runs or has run, or it waits with a message other than the one that was reported. */
  | { readonly kind: 'container'; readonly name: string; readonly reported: string }
  /** The Pod is over. */
  | { readonly kind: 'ended' };

/** What a command yields: the driver carries it out and, for requests, gives the answer back. */
export type Yield =
  | { readonly do: 'request'; readonly ask: CommandRequest }
  | {
      readonly do: 'follow';
      readonly ask: CommandRequest;
      readonly follow: Follow;
      readonly untilUs?: number;
    }
  /** Runs a program on a machine. */
  | {
      readonly do: 'run there';
      readonly order: MachineCommand;
      /** A program behind it reads what it prints. */
      readonly isKept?: boolean;
    }
  /** Waits for so long, or until a virtual time. */
  | { readonly do: 'sleep'; readonly inUs: number }
  | { readonly do: 'sleep'; readonly untilUs: number }
  /** The line begins anew after a while, as `watch` does it. */
  | { readonly do: 'again'; readonly inUs: number; readonly memory: string }
  | { readonly do: 'print'; readonly stream: 'stdout' | 'stderr'; readonly text: string }
  /** A token was printed, for whoever is to sign in with it. */
  | { readonly do: 'copy'; readonly text: string }
  | { readonly do: 'discovered'; readonly custom: readonly Resource[]; readonly server?: string }
  /** What is typed next goes to a shell in a container or on a machine; null: to the terminal's own again. */
  | { readonly do: 'enter'; readonly inside: InnerShell | MachineLogin | null }
  | { readonly do: 'environment'; readonly environment: Environment };

/** A command: it asks, prints, and ends with an exit code. */
export type Script = Generator<Yield, number, Answer | undefined>;

/** A step of a command that gives something back. */
export type Step<T> = Generator<Yield, T, Answer | undefined>;

interface KubeconfigContext {
  readonly name: string;
  readonly cluster: string;
  readonly user: string;
  /** Empty = default. */
  readonly namespace: string;
}

export interface KubeconfigUser {
  readonly name: string;
  /** Whether the entry holds the administrator's client certificate. */
  readonly isAdministrator?: boolean;
  /** A client certificate in PEM. */
  readonly certificate?: string;
  readonly token?: string;
}

/** What `kubectl config` shows and changes. */
export interface Kubeconfig {
  readonly currentContext: string;
  readonly contexts: readonly KubeconfigContext[];
  readonly clusters: readonly { readonly name: string; readonly server: string }[];
  readonly users: readonly KubeconfigUser[];
}

/** What outlives a line: the kubeconfig file, variables and aliases of the shell. */
export interface Environment {
  readonly kubeconfig: Kubeconfig;
  readonly variables: Readonly<Record<string, string>>;
  readonly aliases: Readonly<Record<string, string>>;
}

/** A shell in a container that a terminal talks to, opened by `kubectl exec`, `attach` or `run`. */
export interface InnerShell {
  /** The request that carries a line there, but for the line. */
  readonly ask: CommandRequest;
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
  /** `attach`: the shell that the container began with. */
  readonly isAttached: boolean;
  /** bash says who and where it is. */
  readonly isBash: boolean;
  readonly cwd: string;
  /** Lines that set variables: each line runs in a shell of its own, after these. */
  readonly variables: readonly string[];
  /** What `kubectl run` does when the shell is over. */
  readonly afterwards: AfterDetachOptions;
}

/** A shell on a machine that a terminal talks to, opened by `ssh`. */
export interface MachineLogin {
  readonly machine: string;
  readonly cwd: string;
}

/** A program that is to run on a machine. */
export type MachineCommand = Pick<MachineProgramConfig, 'machine' | 'argv' | 'stdin' | 'cwd' | 'variables'>;

export interface AfterDetachOptions {
  /** `--rm` */
  readonly deletes: boolean;
  /** The Pod will end too, and says how. */
  readonly waitsForEnd: boolean;
  readonly isQuiet: boolean;
}

/** What a command may know besides the answers it got. */
export interface Shell {
  readonly words: readonly string[];
  readonly files: Readonly<Record<string, string>>;
  /** Whether the discovery cache is fresh. */
  readonly discovered: boolean;
  /** Resources that the server was found to have beside the built-in ones. */
  readonly custom: readonly Resource[];
  /** The same of each server of a world with several, where the cache is fresh. */
  readonly servers?: Readonly<Record<string, readonly Resource[]>>;
  readonly epochSeconds: number;
  /** Virtual time at which the line began. */
  readonly startedAtUs: number;
  readonly environment: Environment;
  /** Where the line was typed, if not at the terminal's own sign. */
  readonly inside: InnerShell | MachineLogin | null;
  /** What the line left to itself when it began anew; empty the first time. */
  readonly memory: string;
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

interface MachineProcess {
  readonly id: PartId;
  readonly machine: string;
  readonly isKept: boolean;
  /** What it has printed so far, if that is kept. */
  readonly output: readonly MachineOutput[];
}

/** A terminal session. A command is replayed from its answers, so this is all there is to keep. */
export interface Session {
  readonly id: string;
  readonly line: string;
  readonly shell: Shell;
  readonly answers: readonly Answer[];
  /** Effects (prints, notes) that were carried out already. */
  readonly done: number;
  readonly pending: Pending | null;
  /** The program on a machine that it waits for. */
  readonly process?: MachineProcess | undefined;
  readonly running: boolean;
  /** `-v`: 6 and more shows each request. */
  readonly verbosity: number;
}

/** What a server was found to have beside the built-in kinds, and how long that is good. */
export interface Discovered {
  readonly untilUs: number;
  readonly custom: readonly Resource[];
}

export interface KubectlState {
  readonly nextId: number;
  /** The discovery cache is good until then. */
  readonly discoveryUntilUs: number;
  readonly custom: readonly Resource[];
  /** The same of each server of a world with several. */
  readonly servers?: Readonly<Record<string, Discovered>>;
  readonly environment: Environment;
  /** Terminals that talk to a shell in a container or on a machine, by session. */
  readonly inside: ReadonlyMap<string, InnerShell | MachineLogin>;
  /** What was written on the disks of machines from here, by machine; absent before anybody did. */
  readonly written?: ReadonlyMap<string, WrittenFiles>;
  readonly sessions: ReadonlyMap<string, Session>;
  /** Requests of clients outside the world that are still open, by their number on the wire. */
  readonly outside: ReadonlyMap<number, ExternalCall>;
}

/** An open request of a client outside the world. */
export interface ExternalCall {
  /** The client's own number for it. */
  readonly request: number;
  readonly exchange: EventId;
  readonly uri: string;
  /** Which command asks, if it says so. */
  readonly command: string;
  /** The client's name for the port-forward tunnel that this request opens. */
  readonly tunnel?: string;
}
