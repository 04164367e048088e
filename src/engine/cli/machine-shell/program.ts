/**
 * What a program of a machine is written with. A program is a generator in a file of its own: it gets its arguments and its surroundings, asks its neighbours on
 * their own wires, prints, and ends with an exit code. It is replayed from the answers so far (machine-shell.ts), so it must be a pure function of them.
 */
import type { PartId, Wire } from '../../../protocol/ids.ts';
import type { ClusterAddresses } from '../../os/kubeconfig-file.ts';
import type { ServiceState } from '../../sim/service-state.ts';
import type { EtcdEndpoint } from '../../wires/etcd.ts';
import type { Inode } from '../../wires/files.ts';
import type { MachineCall, MachineDisk, MachineFiles } from '../../wires/machine.ts';

/** Who and what is on a machine. Neighbours that it does not have are absent. */
export interface Machine {
  readonly name: string;
  readonly address: string;
  /** Who speaks CRI for its container runtime, on wire `cri`. */
  readonly runtime?: PartId;
  /** The runtime that holds the files of Pods' volumes. */
  readonly volumeHolder?: PartId;
  /** The path of the CRI socket. */
  readonly runtimeSocket: string;
  /** Below dockerd it is a part of its own, on wire `task`; else it is the runtime. CRI-O does without. */
  readonly containerd?: PartId;
  /** dockerd, on wire `docker`. */
  readonly docker?: PartId;
  /** The Linux kernel, on wire `netlink`. */
  readonly kernel?: PartId;
  /** Absent if the machine is not a node. */
  readonly memoryInBytes?: number;
  /** Each node's Pod range, and the address of that node. */
  readonly podRoutes?: () => readonly (readonly [cidr: string, via: string])[];
  /** What systemd looks after, by the name of its unit without `.service`. */
  readonly services: Readonly<Record<string, PartId>>;
  /** All members of etcd, on wire `etcd`; the one on this machine answers at 127.0.0.1, too. */
  readonly etcd: readonly EtcdEndpoint[];
  /** Only in a kubeadm cluster. The API server is on wire `http`. */
  readonly cluster?: { readonly apiserver: PartId; readonly addresses: ClusterAddresses };
  /** See `Topology.isLegacy`. */
  readonly isLegacy?: boolean;
  /** Every process on it, by the name that `ps` shows. */
  readonly processes: readonly { readonly part: PartId; readonly command: string }[];
  /** Files that were there when the world began, by path. Not called before somebody looks. */
  readonly files: () => Readonly<Record<string, string | Inode>>;
}

/** What a program may know besides the answers it gets. */
export interface ProgramContext {
  readonly machine: Machine;
  /** The words behind its name. */
  readonly args: readonly string[];
  /** All of standard input; null when nothing is piped into it. */
  readonly stdin: string | null;
  readonly cwd: string;
  readonly variables: Readonly<Record<string, string>>;
  /** The files that its arguments name. */
  readonly files: Readonly<Record<string, string>>;
  /** All files of the machine when the program started. Open it with `readOnlyView`. */
  readonly disk: MachineDisk;
  readonly startedAtUs: number;
  /** Wall-clock second of virtual time 0. */
  readonly epochSeconds: number;
  /** The same by the machine's clock as it was set at an earlier instant. */
  readonly epochSecondsAt: (atUs: number) => number;
  readonly isDiskFull?: boolean;
  /** What it left to itself when it began anew (`flushAndRestart`); undefined the first time. */
  readonly memory: unknown;
}

export interface ProgramRequest {
  readonly to: PartId;
  readonly wire: Wire;
  readonly verb: string;
  readonly label?: string;
  /** The message without its `id`, which it gets on its way. */
  readonly body: object;
}

/** The next message of an exchange, or why there is none. `late`: nothing came in the time that it was given. */
export type ReceivedMessage =
  | { readonly kind: 'message'; readonly atUs: number; readonly body: unknown }
  | { readonly kind: 'refused' | 'broken' | 'late'; readonly atUs: number };

/** An order to systemd. */
export type ServiceVerb = 'stop' | 'start' | 'restart';

/** What a program yields. The driver carries it out, and gives an answer to those that have one. */
export type Step =
  | { readonly do: 'open'; readonly ask: ProgramRequest }
  | { readonly do: 'hear'; readonly exchange: number; readonly timeoutInUs: number }
  | { readonly do: 'sleep'; readonly inUs: number }
  | { readonly do: 'look'; readonly part: PartId }
  | { readonly do: 'print'; readonly stream: 'stdout' | 'stderr'; readonly text: string }
  | { readonly do: 'write'; readonly written: MachineFiles }
  | { readonly do: 'serve'; readonly part: PartId; readonly verb: ServiceVerb }
  | { readonly do: 'service'; readonly part: PartId }
  | { readonly do: 'reload'; readonly part: PartId; readonly files: MachineDisk['layer'] }
  | { readonly do: 'link'; readonly path: string; readonly target: string | null }
  | { readonly do: 'reboot' }
  | { readonly do: 'call terminal'; readonly call: MachineCall }
  | { readonly do: 'go on'; readonly memory: unknown };

export type Answer =
  ReceivedMessage | { readonly kind: 'known'; readonly atUs: number; readonly value: unknown };

/** A part of a program that gives something back. */
export type Subroutine<T> = Generator<Step, T, Answer | undefined>;

/** A program; it gives back its exit code. */
export type Program = (run: ProgramContext) => Subroutine<number>;

const FOREVER = 0;

/** Sends a request and keeps its exchange open, for a stream; gives the exchange's own number. */
export function* open(ask: ProgramRequest): Subroutine<number> {
  const answer = (yield { do: 'open', ask }) as Extract<Answer, { kind: 'known' }>;
  return answer.value as number;
}

/** The next message of an open exchange. `timeoutInUs` 0 = as long as it takes. */
export function* receive(exchange: number, timeoutInUs = FOREVER): Subroutine<ReceivedMessage> {
  return (yield { do: 'hear', exchange, timeoutInUs }) as ReceivedMessage;
}

/** Sends a request and waits for its answer. */
export function* ask(request: ProgramRequest, timeoutInUs = FOREVER): Subroutine<ReceivedMessage> {
  return yield* receive(yield* open(request), timeoutInUs);
}

/** Prints lines; a line break at the end is understood. */
export function* print(text: string, stream: 'stdout' | 'stderr' = 'stdout'): Subroutine<void> {
  if (text !== '') yield { do: 'print', stream, text: text.endsWith('\n') ? text : `${text}\n` };
}

/** Says on standard error what is wrong, and gives the exit code. */
export function* fail(text: string, code = 1): Subroutine<number> {
  yield* print(text, 'stderr');
  return code;
}

/** What ends a program, in its own words: it says them in its own way at its end. */
export class ProgramError extends Error {}

/** Waits; gives the virtual time that it has become. */
export function* sleep(inUs: number): Subroutine<number> {
  return ((yield { do: 'sleep', inUs }) as Answer).atUs;
}

/** The command line of a process in a container. Empty for any other process, and null if it is not running. */
export function* argvOf(part: PartId): Subroutine<readonly string[] | null> {
  return ((yield { do: 'look', part }) as Extract<Answer, { kind: 'known' }>).value as string[] | null;
}

/** Whether a process of the same machine runs, as one sees by looking. */
export function* isRunning(part: PartId): Subroutine<boolean> {
  return (yield* argvOf(part)) !== null;
}

/** What systemd knows about a service of the same machine. */
export function* serviceOf(part: PartId): Subroutine<ServiceState | undefined> {
  return ((yield { do: 'service', part }) as Extract<Answer, { kind: 'known' }>).value as ServiceState;
}

/** Writes files on the machine when the program ends. */
export function* write(written: MachineFiles): Subroutine<void> {
  yield { do: 'write', written };
}

/**
 * Shows what was printed so far and begins the program anew, which finds `memory` in its Run and exchanges that it opened still open. For what goes on for a long
 * time: so it need not be replayed from its first line.
 */
export function* flushAndRestart(memory: unknown): Subroutine<never> {
  yield { do: 'go on', memory };
  throw new Error('a program that goes on is begun anew');
}
