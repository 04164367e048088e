/**
 * What the programs of a command line did, as they and the shell report it. The reports ride on the terminal's log
 * events and requests, and are in no hash. Every list is bounded, and none holds a credential or a Secret's value.
 */
import type { EventId } from './ids.ts';
import type { ImageResult } from './images.ts';

export type ConnectionFailure =
  'noConfig' | 'address' | 'refused' | 'unreachable' | 'certificate' | 'handshake' | 'silent';

/** The first of a client's kubeconfig files, if none of them exists. */
export interface MissingConfig {
  readonly path: string;
  /** `$KUBECONFIG` names it. */
  readonly isFromVariable: boolean;
}

/** The part of a stored object because of which a client stops. */
export type CheckedField = 'revisions' | 'revision' | 'containerPort' | 'port' | 'containers' | 'paused';

/** What a program's requests and exit code do not show. */
export type ProgramResult =
  | ImageResult
  | { readonly kind: 'help' | 'extra-argument' | 'invalid-name' | 'no-editor' | 'timeout' }
  | { readonly kind: 'unknown-flag'; readonly name: string }
  | { readonly kind: 'unknown-command'; readonly name: string; readonly parent: string }
  | {
      readonly kind: 'bad-value';
      readonly flag: string;
      readonly type: 'int' | 'bool' | 'duration';
      readonly value: string;
    }
  /** `name` is a flag, or `TYPE` if the command needs nothing after that. */
  | { readonly kind: 'missing-argument'; readonly name?: string }
  /** A resource type, a kind of this API version, or an API group that the server does not have. `object` names the document that has the kind. */
  | {
      readonly kind: 'unknown-kind';
      readonly name: string;
      readonly version?: string;
      readonly object?: string;
    }
  | { readonly kind: 'missing-field'; readonly name: string }
  /** `address` is empty if the error names none. */
  | {
      readonly kind: 'no-connection';
      readonly failure: ConnectionFailure;
      readonly address: string;
      readonly missingConfig?: MissingConfig;
    }
  /** `not-found` is a 404 that the program reports. `unfinished` is a rollout that it does not wait for. */
  | { readonly kind: 'not-found' | 'missing-release' | 'unfinished' }
  | {
      readonly kind: 'missing-file';
      readonly path: string;
      readonly isChart?: true;
      readonly isKubeconfig?: true;
    }
  | { readonly kind: 'bad-manifest'; readonly path: string; readonly line?: number }
  /** A kubeconfig's entry, or a Helm repository. */
  | { readonly kind: 'missing-entry' | 'missing-repository'; readonly name: string }
  | { readonly kind: 'missing-chart'; readonly name: string; readonly repository: string }
  /** `part` is the file or the folder of a chart in which `helm lint` has found an error. */
  | { readonly kind: 'lint-error'; readonly part: string }
  | { readonly kind: 'no-dependencies' }
  /** `server` is absent unless kube-apiserver has answered. */
  | { readonly kind: 'version'; readonly client: string; readonly server?: string }
  /** `key` is set if the client has checked another object than the one that was named, such as a workload's Pod. */
  | { readonly kind: 'mismatch'; readonly field: CheckedField; readonly key?: string }
  /** A label or an annotation that may not be overwritten. */
  | { readonly kind: 'taken-key'; readonly name: string }
  /** `name` is the flag or the command that the model lacks, and `notice` the first line that says so. */
  | { readonly kind: 'not-simulated'; readonly name?: string; readonly notice?: string }
  /** It removes etcd's data where the model cannot follow. `notice` is the line that says so. */
  | { readonly kind: 'etcd-data-gap'; readonly notice: string }
  | { readonly kind: 'blocked-download'; readonly url: string }
  | { readonly kind: 'shell-error' | 'shell-syntax' }
  | { readonly kind: 'missing-program'; readonly name: string }
  /** One of several tables, in the order of the output. */
  | { readonly kind: 'table'; readonly resource: string; readonly rows: number }
  /** A container or its runtime has reported something that the model lacks. */
  | { readonly kind: 'remote-gap' }
  /** The exit code of a command in a container. */
  | { readonly kind: 'remote-exit'; readonly code: number }
  | { readonly kind: 'listening'; readonly host: string; readonly port: number; readonly podPort?: number }
  /** It connects to a forwarded port, or into the cluster's network. */
  | { readonly kind: 'tunnel' | 'network'; readonly host: string; readonly port: number };

/** Where a program's standard output goes. */
export type Destination =
  | { readonly to: 'terminal' | 'substitution' }
  | { readonly to: 'pipe'; readonly pipe: string }
  | { readonly to: 'file'; readonly path: string }
  /** The program that has started it, such as `xargs` or `ssh`. */
  | { readonly to: 'caller'; readonly id: number };

/** Where a client works. */
export interface CallScope {
  /** From its flag, or else from its context. */
  readonly namespace: string;
  /** The name of the Pod or workload that it runs or connects to. */
  readonly name?: string;
  /** The container that its flag names. */
  readonly container?: string;
}

export interface ProgramCall {
  /** Counts up from 1 in each terminal. */
  readonly id: number;
  /** The prompt of its line. A background job outlives that. */
  readonly prompt: EventId;
  /** Such as `kubectl rollout status` or `grep`. `shell` for an assignment, or an error outside any program. */
  readonly command: string;
  /** Where its words start and end in the line, without redirections. Empty if they were not typed there. */
  readonly words: readonly (readonly [start: number, end: number])[];
  /** Only of the programs whose arguments a picture needs. */
  readonly args: readonly string[];
  /** The flags that are set, by name. A value that no picture needs is empty. */
  readonly flags: Readonly<Record<string, string>>;
  /** It reads only to prepare a write, or a connection to a container. */
  readonly purpose?: 'write' | 'connect';
  readonly scope?: CallScope;
  /** The node on which it runs. */
  readonly machine?: string;
  readonly isBackground?: true;
  /** The pipe that it reads. */
  readonly stdin?: string;
  readonly stdout: Destination;
  readonly results: readonly ProgramResult[];
  /** Absent until an event follows its end. */
  readonly exitCode?: number;
}

/** Results are added to the earlier ones. */
export type ProgramUpdate = Partial<
  Pick<ProgramCall, 'command' | 'args' | 'flags' | 'purpose' | 'scope' | 'results' | 'exitCode'>
>;

/** A stretch of a log event's text, and the call that printed it. 0 stands for the shell or the terminal. */
export interface Piece {
  readonly by: number;
  readonly length: number;
  /** A client's warning or remark on stderr, which is no error even if the client fails later. */
  readonly isNotice?: true;
}

export interface OutputReport {
  /** The calls that have started or changed since the terminal's previous log event. */
  readonly calls: readonly ProgramCall[];
  readonly pieces: readonly Piece[];
}

export interface RequestReport {
  /** The sender, and the calls that no log event has reported yet. */
  readonly calls: readonly ProgramCall[];
  readonly by: number;
}

/** The latest report of each call, including those of earlier lines' background jobs. */
export function callsIn(
  events: readonly { readonly id: EventId; readonly programs?: OutputReport | RequestReport }[],
): ReadonlyMap<number, ProgramCall> {
  const calls = events.toSorted((a, b) => a.id - b.id).flatMap(({ programs }) => programs?.calls ?? []);
  return new Map(calls.map((call) => [call.id, call]));
}

export function resultOf<Kind extends ProgramResult['kind']>(
  { results }: Pick<ProgramCall, 'results'>,
  kind: Kind,
): (ProgramResult & { readonly kind: Kind }) | undefined {
  return resultsOf({ results }, kind)[0];
}

export function resultsOf<Kind extends ProgramResult['kind']>(
  { results }: Pick<ProgramCall, 'results'>,
  kind: Kind,
): readonly (ProgramResult & { readonly kind: Kind })[] {
  return results.filter((one): one is ProgramResult & { readonly kind: Kind } => one.kind === kind);
}
