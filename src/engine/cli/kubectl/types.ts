import type { LineSession } from '../../shell/line-session.ts';
import type { Resource } from '../../../kube/kinds/kinds.ts';
import type { Table } from '../../../kube/printers/table.ts';
import type { JsonObject, KubeObject } from '../../../kube/json/value.ts';
import type { ContainerLog, CountedNotice } from '../../../kube/support/notice-report.ts';
import type { Container } from '../../../kube/types/pod.ts';
import type { Refusal } from '../../../protocol/applied-manifests.ts';
import type { DownloadResult } from '../../../protocol/download.ts';
import type { EventId, PartId } from '../../../protocol/ids.ts';
import type { EditorRequest, OpenFile } from '../../../protocol/terminal.ts';
import type { NoteEvent } from '../../../protocol/trace.ts';
import type { DeclaredImage, Registry } from '../../os/declared-images/registry.ts';
import type { ImageHost, ImageStores, StoredImage } from '../../os/declared-images/stores.ts';
import type { PublicImage } from '../../os/catalogue.ts';
import type { ImageReference } from '../../../kube/notation/image-reference.ts';
import type { ImageProgram, ImageStore } from '../../../protocol/images.ts';
import type { CriImage } from '../../wires/cri.ts';
import type { MountedLogs } from '../../os/files/store.ts';
import type { ClusterAddresses } from '../../os/kubeconfig-file.ts';
import type { Inode } from '../../wires/files.ts';
import type { MachineDisk } from '../../wires/machine.ts';
import type { ForwardedPort } from '../../../protocol/port-forward.ts';
import type { ProgramUpdate } from '../../../protocol/program-call.ts';
import type { IoResult } from '../../os/clients/script.ts';
import type { Endpoint, Payload } from '../../wires/packet.ts';
import type { HttpRequest, HttpResponse } from '../../wires/http.ts';
import type { LocalAccess, LocalCluster, LocalRoute } from './local-cluster/types.ts';

/** What the runtimes know about images. */
export interface ImageKnowledge {
  /** A string is gRPC's code for the registry's refusal. */
  readonly publicImageOf: (reference: ImageReference) => PublicImage | string;
  readonly programOf: (image: StoredImage) => ImageProgram;
  /** Every node has these from the start, whereas a real one pulls them when the add-on is installed. */
  readonly addOnImages: readonly string[];
}

/** A node's image store. */
export interface NodeImages {
  readonly node: string;
  readonly address: string;
  readonly isRunning: boolean;
  readonly images: readonly (CriImage & { readonly own?: StoredImage; readonly isUsed: boolean })[];
}

export interface KubectlConfig {
  readonly id: PartId;
  readonly apiserver: PartId;
  /** The machine of a name or an address that ssh is given; absent where there is none to log in to. */
  readonly machineAt?: (host: string) => string | undefined;
  /** The files that a machine starts with, and its systemd services by unit name. */
  readonly machineOf?: (name: string) => {
    readonly files: () => Readonly<Record<string, string | Inode>>;
    readonly services: Readonly<Record<string, PartId>>;
    readonly volumeHolder?: PartId;
  };
  /** The container logs on a node, from its runtime's saved state. */
  readonly logsOnNode?: (runtimeDisk: unknown) => MountedLogs;
  /** The same logs, each with its image. */
  readonly containerLogsOnNode?: (runtimeDisk: unknown) => readonly ContainerLog[];
  /** Predicts whether a container gets a stand-in. */
  readonly runsStandIn?: (container: Container, host: ImageHost) => boolean;
  /** Absent in a world with several clusters. */
  readonly images?: ImageKnowledge;
  /** Who the kubeconfig says it is; default kubernetes-admin. */
  readonly user?: string;
  /** Set in a cluster that kubeadm has made. */
  readonly kubeadmControlPlanes?: readonly string[];
  /** Set in the replay of an old attempt: kubectl ignores `$KUBECONFIG` and the machines' own kubeconfig files. */
  readonly isLegacy?: true;
  /** Absent if there are no machines to log in to. */
  readonly addresses?: () => ClusterAddresses;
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
  /** A body that is sent as it is. The response is then left as it is, too. */
  readonly text?: string;
  readonly subject?: string;
  /** `--request-timeout`: the client gives up after this long, also in the middle of a stream. */
  readonly timeoutInUs?: number;
  /** All of standard input, for a command in a container. */
  readonly stdin?: string;
  /** On `attach`: no more input follows. */
  readonly closesStdin?: true;
  /** A command's output is printed as it arrives. A terminal gets stdout and stderr `merged`. */
  readonly streams?: 'separate' | 'merged';
  /** The headers of `--as`, names in lower case. */
  readonly impersonation?: HttpRequest['headers'];
  /** As in `HttpRequest`; left out for the administrator's client certificate. */
  readonly credential?: string;
  /** The command that asks, as its name stands in the grammar; set by the driver of commands. */
  readonly command?: string;
  /** Set by a program other than kubectl. */
  readonly userAgent?: string;
  /** `-v` of that command. */
  readonly verbosity?: number;
  /** Where the context of that command leads; left out in a world with one cluster. */
  readonly server?: string;
}

/**
 * Why no answer came: nobody listens; the connection was closed; it was given up because nothing came any more; it never came about, because
 * nothing gets through or because nobody spoke at the other end; it was closed in the middle of a stream; the request
 * timeout passed before the response, or in the middle of a log.
 */
export type NoAnswer =
  'refused' | 'broken' | 'lost' | 'unreachable' | 'mute' | 'cut-short' | 'deadline' | 'log-deadline';

/** The result of a step that a command waits for. */
export type Answer = { readonly server?: string } & (
  | { readonly kind: 'http'; readonly atUs: number; readonly response: HttpResponse }
  | { readonly kind: NoAnswer | 'ended'; readonly atUs: number }
  /** A stream that a follow brought to its end; with its last object, where the command wants it. */
  | { readonly kind: 'followed'; readonly atUs: number; readonly object?: KubeObject }
  /** The time given to a stream is over. */
  | { readonly kind: 'timed-out'; readonly atUs: number }
  /** A program or a shell has ended. `code` is null if its machine could not be reached. */
  | { readonly kind: 'ran'; readonly atUs: number; readonly code: number | null; readonly output: string }
  /** `error` is empty after a success. */
  | { readonly kind: 'written'; readonly atUs: number; readonly error: string }
  | { readonly kind: 'edited'; readonly atUs: number; readonly request: EditorRequest }
  | { readonly kind: 'interrupted'; readonly atUs: number }
  | { readonly kind: 'downloaded'; readonly atUs: number; readonly result: DownloadResult }
  | {
      readonly kind: 'connected';
      readonly atUs: number;
      readonly result: IoResult;
      readonly local?: LocalAccess;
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
      readonly labelColumns?: readonly string[];
      readonly namePrefix?: string;
      readonly seen: Table | null;
    }
  /** `rows` are the latest ones, which keep the columns as wide as they were. */
  | {
      readonly kind: 'events';
      readonly everywhere: boolean;
      readonly types: readonly string[];
      readonly header: readonly (readonly string[])[];
      readonly rows: readonly (readonly string[])[];
    }
  /** With `isTty`, Ctrl-C does not end the command, which is answered with `interrupted`. */
  | { readonly kind: 'log'; readonly open: string; readonly prefix?: string; readonly isTty?: boolean }
  /** Listens on each port at each of the `hosts`. A local port 0 is chosen when the tunnel opens. */
  | {
      readonly kind: 'port-forward';
      readonly hosts: readonly string[];
      readonly ports: readonly ForwardedPort[];
    }
  | { readonly kind: 'deleted'; readonly uid: string; readonly seen: boolean }
  /** Prints each state, or only the first if `once`. */
  | { readonly kind: 'rollout'; readonly once: boolean }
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
  | { readonly kind: 'ended' }
  /** Helm takes the object for ready or failed. Ctrl-C does not end the command, which is answered with `interrupted`. */
  | { readonly kind: 'helm'; readonly wait: HelmWait };

/** A hook has to finish. A Job among the resources only has to start, unless `--wait-for-jobs` is given. */
export type HelmWait = 'hook' | 'resources' | 'resources and jobs';

/** What became of the manifests of a command. A source is a file or directory as errors name it. */
export interface ManifestOutcomes {
  readonly isDeletion?: true;
  readonly isKustomization: boolean;
  /** Those whose objects have all been dealt with. */
  readonly sources: readonly string[];
  readonly done: readonly {
    readonly source: string;
    readonly key: string;
    readonly kind: string;
    readonly name: string;
  }[];
  readonly refused: readonly { readonly source: string; readonly details: RefusalDetails }[];
}

export type RefusalDetails = Pick<Refusal, 'reason' | 'objects' | 'error' | 'field' | 'value' | 'range'>;

/** What a command yields: the driver carries it out and, for requests, gives the answer back. */
export type Yield =
  | { readonly do: 'request'; readonly ask: CommandRequest }
  | {
      readonly do: 'follow';
      readonly ask: CommandRequest;
      readonly follow: Follow;
      readonly untilUs?: number;
    }
  /** Runs the command as a part on its machine. */
  | { readonly do: 'run program' }
  | { readonly do: 'run shell'; readonly child: ChildShell }
  /** Writes to the disk of the command's own machine, unless another is named. */
  | { readonly do: 'write'; readonly files: readonly FileWrite[]; readonly machine?: string }
  /** Shows the page's editor, and waits for the user to save or close. */
  | { readonly do: 'edit'; readonly file: OpenFile }
  /** Sends one request from the terminal's own machine. */
  | {
      readonly do: 'connect';
      readonly to: Endpoint;
      readonly payload: Payload;
      readonly connectInUs?: number;
      readonly withinUs?: number;
    }
  /** Listens as `kubectl proxy`, and sends each request with the credentials of `ask`. It is answered only if the port is taken. */
  | { readonly do: 'proxy'; readonly host: string; readonly port: number; readonly ask: CommandRequest }
  /** Waits until the page has downloaded a file. */
  | { readonly do: 'download'; readonly url: string }
  /** Waits for so long, or until a virtual time. */
  | { readonly do: 'sleep'; readonly inUs: number }
  | { readonly do: 'sleep'; readonly untilUs: number }
  /** Restarts the command after a while, as `watch` does. Its `routes` are open until it ends. */
  | {
      readonly do: 'again';
      readonly inUs: number;
      readonly memory: string;
      readonly routes?: readonly LocalRoute[];
    }
  /** Replaces the list of what minikube, kind and k3d have created. */
  | { readonly do: 'local clusters'; readonly clusters: readonly LocalCluster[] }
  /** Loads an address in the page's Browser tab. */
  | { readonly do: 'browse'; readonly url: string; readonly inUs: number }
  /** A newline is added, unless `isExact`. */
  | {
      readonly do: 'print';
      readonly stream: 'stdout' | 'stderr';
      readonly text: string;
      readonly isExact?: true;
      /** kubectl goes on, but ends with exit code 1. */
      readonly isFailure?: true;
      /** See `Piece.isNotice`. */
      readonly isNotice?: true;
      /** The simulator explains a result that a real program would also have. It is no gap in the model. */
      readonly isAdvice?: true;
    }
  /** Tells the page what the program is doing. It leaves no event in the trace. */
  | { readonly do: 'report'; readonly update: ProgramUpdate }
  /** A token was printed, for whoever is to sign in with it. */
  | { readonly do: 'copy'; readonly text: string }
  /** Adds a note to the trace, with the session's id as its param `terminal`. */
  | {
      readonly do: 'note';
      readonly code: string;
      readonly params?: NoteEvent['params'];
      readonly data?: unknown;
    }
  | { readonly do: 'discovered'; readonly custom: readonly Resource[]; readonly server?: string }
  /** Changes the registry of declared images. Null removes the image. */
  | { readonly do: 'declare image'; readonly key: string; readonly image: DeclaredImage | null }
  /** Sets a tag in a store. Null removes it. */
  | {
      readonly do: 'tag image';
      readonly store: ImageStore;
      readonly name: string;
      readonly image: StoredImage | null;
    }
  | { readonly do: 'remember manifests'; readonly outcomes: ManifestOutcomes }
  /** The next lines go to a shell in a container, or no longer if null. */
  | { readonly do: 'enter'; readonly inside: InnerShell | null }
  /** The next lines go to a shell on a machine. */
  | ({ readonly do: 'log in' } & Login);

export interface Login {
  readonly machine: string;
  readonly by: 'ssh' | 'sudo -i' | 'sudo -s';
}

/** A command: it asks, prints, and ends with an exit code. */
export type Script = Generator<Yield, number, Answer | undefined>;

/** A step of a command that gives something back. */
export type Step<T> = Generator<Yield, T, Answer | undefined>;

export interface KubeconfigContext {
  readonly name: string;
  readonly cluster: string;
  readonly user: string;
  /** Empty = default. */
  readonly namespace: string;
  /** The file that it was read from. */
  readonly file?: string;
}

/** A cluster or a user, with its fields as they are in the file. */
export interface KubeconfigEntry {
  readonly name: string;
  readonly fields: JsonObject;
  readonly file?: string;
}

/** What `kubectl config` shows and changes. */
export interface Kubeconfig {
  readonly currentContext: string;
  readonly contexts: readonly KubeconfigContext[];
  readonly clusters: readonly KubeconfigEntry[];
  readonly users: readonly KubeconfigEntry[];
}

export interface KubeconfigFile {
  readonly path: string;
  /** Undefined if the file does not exist. */
  readonly config: Kubeconfig | undefined;
}

/** What a kubeconfig is checked against. */
export interface ClusterAccess {
  /** As the command's machine sees them. */
  readonly addresses: ClusterAddresses;
  /** The certificate in the terminal's own kubeconfig, in PEM. */
  readonly adminCertificate: string;
  /** Those of the first few workers that exist. `addresses` also has the ones that could be added. */
  readonly firstWorkers: readonly string[];
  readonly isKubeadm: boolean;
}

/** The kubeconfig, and the shell's exported variables. */
export interface Environment {
  /** All files of `source`, merged. */
  readonly kubeconfig: Kubeconfig;
  readonly source: {
    readonly machine: string;
    readonly files: readonly KubeconfigFile[];
    readonly error?: string;
  };
  readonly access: ClusterAccess;
  readonly variables: Readonly<Record<string, string>>;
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
  /** Set if the lines go to a database client in place of a shell. */
  readonly clientPrompt?: string;
  readonly cwd: string;
  readonly saved?: NonNullable<LineSession['saved']>;
  /** What `kubectl run` does when the shell is over. */
  readonly afterwards: AfterDetachOptions;
}

/** A shell that a program starts. */
export interface ChildShell {
  /** A script, or one command. */
  readonly command: string | readonly string[];
  /** The machine to log in to. Without it, the shell inherits the program's machine, directory and variables. */
  readonly login?: string;
  /** The output is returned instead of printed. */
  readonly isCaptured?: boolean;
}

export type DiskFiles = MachineDisk;

export interface FileWrite {
  readonly path: string;
  /** Null for a directory, which needs `makesParents`. */
  readonly text: string | null;
  readonly makesParents?: boolean;
}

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
  /** The files that came with the line, and standard input as `-`. Read files with `readLocalFile`. */
  readonly files: Readonly<Record<string, string>>;
  /** Empty for the terminal's own machine. */
  readonly machine: string;
  /** That machine's files when the command started. */
  readonly disk: DiskFiles;
  readonly cwd: string;
  readonly hasEditor: boolean;
  /** The declared images when the command started. */
  readonly registry?: Registry;
  readonly images?: ImageStores;
  /** Only for the programs that handle images, and not in a run of a release that lacked them. */
  readonly nodeImages?: readonly NodeImages[];
  /** It runs in a lab, and is not part of its setup or checks. */
  readonly isStudent?: true;
  /** What minikube, kind and k3d had created when the command started, oldest first. */
  readonly localClusters?: readonly LocalCluster[];
  /** It replays a release without those, whose Pod names depend on the requests that it sent. */
  readonly isBeforeLocalClusters?: true;
  /** It replays a release whose kustomize accepted a number as `newTag`. */
  readonly allowsNumericTags?: true;
  /** It replays a release that accepted an env file in any encoding. */
  readonly allowsInvalidUtf8?: true;
  /** The API server's warnings that earlier commands of the line have shown. */
  readonly shownWarnings?: readonly string[];
  /** Set only for `orrery notices`. */
  readonly notices?: readonly CountedNotice[];
  /** Whether the page will download files for the command. */
  readonly canDownload?: boolean;
  /** Whether the command has the terminal to itself: its output is not redirected, and it is not in the background. */
  readonly isForeground: boolean;
  /** Whether the discovery cache is fresh. */
  readonly discovered: boolean;
  /** Resources that the server was found to have beside the built-in ones. */
  readonly custom: readonly Resource[];
  /** The same of each server of a world with several, where the cache is fresh. */
  readonly servers?: Readonly<Record<string, readonly Resource[]>>;
  readonly epochSeconds: number;
  /** For the random values of helm. */
  readonly seed?: number;
  /** When the command started. */
  readonly startedAtUs: number;
  readonly environment: Environment;
  /** The container in which the line was typed. */
  readonly inside: InnerShell | null;
  /** What the command kept when it restarted. Empty the first time. */
  readonly memory: string;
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
