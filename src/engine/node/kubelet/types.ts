import type { SmallMap } from '../../../base/collections/small-map.ts';
import type { SortedMap } from '../../../base/collections/sorted-map.ts';
import type { NodeAmounts } from '../../../kube/pods/node-resources.ts';
import type { Lease, Node, Taint } from '../../../kube/types/node.ts';
import type { ContainerStateTerminated, Pod, PodStatus } from '../../../kube/types/pod.ts';
import type { ProbeFailure } from '../../../protocol/view-state.ts';
import type { EventId, PartId } from '../../../protocol/ids.ts';
import type { MachineProblem } from '../../../protocol/machine-problem.ts';
import type { ClientState } from '../../client-go/client.ts';
import type { RecorderState } from '../../client-go/event-recorder.ts';
import type { InformerSet } from '../../client-go/informer.ts';
import type { NameLookup } from '../../os/net/name-lookup.ts';
import type { ProbeAttempt } from '../../os/net/prober.ts';
import type { Context } from '../../sim/part.ts';
import type { CriContainer, CriFile, CriSandbox, ProbeResult } from '../../wires/cri.ts';

/** What the kubelet has read from its flags and files (settings.ts). */
export interface KubeletSettings
  extends Pick<
    KubeletConfig,
    'staticPodPath' | 'clusterDns' | 'clusterDomain' | 'kubeconfig' | 'version' | 'lacksClientCa'
  > {
  readonly maxPods: number;
}

export interface KubeletConfig {
  readonly id: PartId;
  /** Name of its Node. */
  readonly node: string;
  readonly machine: string;
  readonly runtime: PartId;
  /** The node's kernel, where there is a network between Pods. */
  readonly kernel?: PartId;
  readonly apiserver: PartId;
  readonly podCidr: string;
  /** The range was planned together with the machine: the kubelet registers its Node with it. Real clusters have kube-controller-manager give it one. */
  readonly registersPodCidr?: boolean;
  /** What Pods may have; the node has no more than that. */
  readonly allocatable: NodeAmounts;
  /** Memory that it has besides, and keeps free for evictions; 0 when absent. */
  readonly keptBackInBytes?: number;
  /** The node's own address; default 192.0.2.10. */
  readonly address?: string;
  /** Beyond hostname, os and arch. */
  readonly labels?: Readonly<Record<string, string>>;
  readonly taints?: readonly Taint[];
  /** Default `containerd://2.1.4`. */
  readonly runtimeVersion?: string;
  /** Of the kubelet itself, where it is not that of the cluster. */
  readonly version?: string;
  /** Nothing is run here: see kwok.ts. */
  readonly isPlayed?: boolean;
  /** The static Pods that its machine begins with. */
  readonly manifests?: readonly Manifest[];
  /** Empty or absent if it reads no static Pods from files. */
  readonly staticPodPath?: string;
  /** If absent, those of `nodeDnsOf`. */
  readonly clusterDns?: readonly string[];
  readonly clusterDomain?: string;
  /** It has no client CA, so it cannot authenticate the API server's requests for logs and exec. */
  readonly lacksClientCa?: boolean;
  /** `error` is the result of every request, if `server` does not lead to the API server. */
  readonly kubeconfig?: { readonly file: string; readonly server: string; readonly error?: string };
}

/** The contents of `staticPodPath`. */
export interface ManifestFiles {
  readonly manifests: readonly Manifest[];
  readonly problems: readonly MachineProblem[];
  readonly isPathMissing: boolean;
}

/** A Pod in a file on the node's disk. */
export interface Manifest {
  readonly file: string;
  readonly pod: Pod;
}

/** The likeness of a static Pod in the API. */
export interface Mirror {
  /** UID of the static Pod. */
  readonly of: string;
  /** As the API server has it; null while there is none. */
  readonly pod: Pod | null;
  /** A request to make or delete it is under way. */
  readonly isAsked: boolean;
}

/** Waiting reasons are remembered from one sync to the next: a status shows what the sync before found. */
export interface Waiting {
  readonly reason: string;
  readonly message?: string;
}

/** Why the kubelet ended a Pod. */
export interface Eviction extends Waiting {
  /** The message of the DisruptionTarget condition; absent if the Pod itself is at fault. */
  readonly disruption?: string;
}

export interface LookupResult {
  readonly value?: unknown;
  readonly error?: string;
}

export type ProbeKind = 'startup' | 'liveness' | 'readiness';

/** One probe of a running container. */
export interface ProbeState {
  readonly kind: ProbeKind;
  /** Its ticks are whole periods after this. */
  readonly sinceUs: number;
  /** What the container answers now; null before it was asked. */
  readonly answer: ProbeResult | null;
  /** `answer` may be out of date, so the next tick runs the probe. */
  readonly rerun?: ProbeResult['rerun'];
  readonly isRunning?: boolean;
  /** The latest result, and how many of its kind came in a row. */
  readonly last: boolean | null;
  readonly run: number;
  /** What counts, once a threshold was reached; null = nothing yet. */
  readonly result: boolean | null;
  /** Not asked again before the container is a new one. */
  readonly onHold: boolean;
  /** For the page: set if the latest run has failed or ended in an error. */
  readonly failure?: ProbeFailure | undefined;
}

/** How far the end of a container has come: its preStop hook runs, it waits for others that end first, it was told to stop. */
interface Ending {
  readonly phase: 'hook' | 'turn' | 'stop';
  readonly sinceUs: number;
  readonly graceInSeconds: number;
}

/** One container of a Pod as the kubelet knows it. */
export interface ContainerView {
  readonly name: string;
  readonly kind: 'init' | 'sidecar' | 'main' | 'ephemeral';
  /** What the runtime has of the latest attempt; null before the first. */
  readonly live: CriContainer | null;
  readonly restarts: number;
  /** How the attempt before ended. */
  readonly last: ContainerStateTerminated | null;
  readonly waiting: Waiting | null;
  /** Back-off before the next restart, when it was set, and until when it holds; 0 = none. */
  readonly backoffInUs: number;
  readonly backoffSetUs: number;
  readonly backoffUntilUs: number;
  /** When the latest attempt that ended by itself, or the one before, ended; 0 = none has. */
  readonly exitedAtUs: number;
  /** The image that the manifest named when the latest attempt was made; empty = not known. */
  readonly image: string;
  readonly probes: readonly ProbeState[];
  /** For the page: the probe that has caused the latest end. */
  readonly killedBy: ProbeFailure | null;
  readonly ending: Ending | null;
  /** It was ended to be started anew, whatever the restart policy says. */
  readonly isReplaced: boolean;
  /** Memory that its latest attempt takes, where it is much. */
  readonly usesInBytes: number;
  /** During a resize, the earlier Pod whose resources the container still has. */
  readonly actuated: Pod | null;
}

/** What is under way for a Pod; one thing at a time. */
export type Step =
  | { readonly at: 'idle' }
  | { readonly at: 'volumes' }
  | { readonly at: 'sandbox' }
  | { readonly at: 'sandbox-status' }
  | { readonly at: 'image'; readonly container: string }
  | { readonly at: 'pull'; readonly container: string }
  /** A pulled image is asked for its size. */
  | {
      readonly at: 'measure';
      readonly container: string;
      readonly request: PullRequest;
      readonly tookInUs: number;
    }
  | { readonly at: 'create'; readonly container: string }
  | { readonly at: 'start'; readonly container: string; readonly id: string }
  | { readonly at: 'inspect'; readonly container: string; readonly id: string }
  | { readonly at: 'post-start'; readonly container: string; readonly id: string }
  /** A container is ended to make room for its next attempt. */
  | { readonly at: 'replace'; readonly container: string; readonly restart: boolean }
  | { readonly at: 'resize' }
  | { readonly at: 'kill' }
  | { readonly at: 'stop-sandbox' }
  | { readonly at: 'cleanup' };

/** One Pod worker. */
export interface PodWorker {
  readonly uid: string;
  /** namespace/name */
  readonly key: string;
  readonly pod: Pod;
  /** State of the chart `pod-worker`. */
  readonly value: string;
  readonly step: Step;
  /** Something happened while a sync was under way: another follows. */
  readonly again: boolean;
  /** When to come back for the errors that the sync under way met (a back-off, a failed pull); 0 = none. */
  readonly retryInUs: number;
  /** Containers that the sync under way has dealt with. */
  readonly tried: readonly string[];
  /** Its requests are counted against the node. */
  readonly counted: boolean;
  readonly sandbox: CriSandbox | null;
  readonly sandboxAttempt: number;
  /** The Pod's address once it may be told. */
  readonly ip: string;
  readonly mounted: boolean;
  /** ServiceAccount tokens, by `tokenKeyOf`. */
  readonly tokens: Readonly<Record<string, string>>;
  /** What stands in its volumes, by path on the node's disk. */
  readonly files: readonly CriFile[];
  /** When its first sync began. */
  readonly mountsSinceUs: number;
  readonly mountRetryInUs: number;
  /** The current backoff of each volume whose remount fails, by its name. */
  readonly remountBackoffsInUs: ReadonlyMap<string, number>;
  /** `configmaps/NAME` of deleted immutable objects. Upstream has stopped watching them, and keeps them cached. */
  readonly deletedImmutables: readonly string[];
  /** What its volumes depend on (volume-lookups.ts); null while an answer is outstanding. */
  readonly lookups: Readonly<Record<string, LookupResult | null>>;
  /** Bytes written, by container name and by emptyDir path. Only tracked for Pods with storage limits. */
  readonly diskUsage: Readonly<Record<string, number>> | null;
  /** A spec whose resources are not allocated yet, and why not. */
  readonly pendingResize: { readonly pod: Pod; readonly message: string } | null;
  /** An allocated resize that has not reached every container yet. */
  readonly resizing: { readonly generation: number; readonly error: string } | null;
  readonly containers: readonly ContainerView[];
  readonly startTime: string;
  /** Refused by admission. */
  readonly rejected: Waiting | null;
  /** Ended by the kubelet: evicted, or past its deadline. */
  readonly evicted: Eviction | null;
  readonly status: PodStatus;
  /** The status last sent to the API server. */
  readonly reported: PodStatus | null;
  readonly graceInSeconds: number;
  /** Its containers have ended for good and its sandbox is gone. */
  readonly terminated: boolean;
  /** The API object is gone. */
  readonly deleted: boolean;
}

export interface PullRequest {
  readonly uid: string;
  readonly container: string;
  readonly image: string;
  readonly askedAtUs: number;
  readonly cause: EventId;
}

interface ImageBackoff {
  readonly delayInUs: number;
  readonly untilUs: number;
  readonly message: string;
}

/** What to do with the answer of a CRI call. */
export type CriPurpose =
  | { readonly for: 'worker'; readonly uid: string; readonly what: string; readonly container: string }
  | { readonly for: 'list-sandboxes' | 'list-containers' | 'boot' | 'remove' | 'reclaim' }
  | { readonly for: 'host-path'; readonly uid: string; readonly key: string }
  | { readonly for: 'log'; readonly stream: number }
  | { readonly for: 'exec'; readonly reply: HttpReply; readonly command: readonly string[] }
  | {
      readonly for: 'tunnel';
      readonly reply: HttpReply;
      readonly pod: string;
      readonly sandbox: string;
      readonly isOpen?: true;
    }
  | { readonly for: 'forwarded'; readonly reply: HttpReply }
  | { readonly for: 'stats'; readonly reply: HttpReply; readonly path: string }
  /** `probe` follows the runtime's prediction, and `probe-run` is one real run. */
  | { readonly for: 'probe'; readonly key: string; readonly container: string }
  | { readonly for: 'probe-run'; readonly key: string; readonly container: string }
  | Dial;

/** Not a CRI call: a connection that the kubelet makes itself, for a probe or a hook. */
export interface Dial {
  readonly for: 'dial';
  readonly attempt: ProbeAttempt;
  /** Null once the address is known. */
  readonly lookup: NameLookup | null;
  readonly address: string;
  /** Who gets the result, as the answer to a Probe call. */
  readonly caller: CriPurpose;
}

/** Whom to answer over HTTP. */
export interface HttpReply {
  readonly id: number;
  readonly to: PartId;
  readonly exchange: EventId;
}

export interface LogStream extends HttpReply {
  readonly follow: boolean;
  readonly timestamps: boolean;
  readonly tailLines: number;
  readonly sinceUs: number;
  readonly begun: boolean;
}

interface NodeAgent {
  readonly phase: 'booting' | 'registering' | 'registered';
  /** The runtime answers; the node is called unready only some time after it has stopped. */
  readonly runtimeReady: boolean;
  /** The runtime has a CNI configuration. */
  readonly networkReady: boolean;
  readonly lease: Lease | null;
  readonly leaseRenewedAtUs: number;
  readonly ready: boolean;
  readonly readySince: string;
  /** Since when there has been no pressure on the node. */
  readonly calmSince: string;
  /** Renewals of the Lease that failed one after the other, and the pause before it is asked for again. */
  readonly leaseFailures: number;
  readonly leaseBackoffInUs: number;
  readonly registerBackoffInUs: number;
  /** Since when memory is short; empty = it is not. */
  readonly pressureSince: string;
  /** Since when there is enough memory again; empty = as long as there is of everything else. */
  readonly memorySince: string;
  readonly nodeUid: string;
  /** Something in the Node's status changed and waits for the next tick. */
  readonly statusDue: boolean;
}

export interface KubeletState {
  readonly informers: InformerSet;
  /** Pods, statuses, tokens: 50 requests a second, burst 100. */
  readonly client: ClientState;
  readonly heartbeat: ClientState;
  readonly eventClient: ClientState;
  readonly recorder: RecorderState;
  readonly nextCall: number;
  readonly calls: SmallMap<number, CriPurpose>;
  readonly pods: SortedMap<PodWorker>;
  readonly milliCpu: number;
  readonly memoryInBytes: number;
  /** The status manager handles one Pod at a time. */
  readonly statusQueue: readonly { readonly uid: string; readonly cause: EventId }[];
  readonly statusOf: string;
  readonly pullQueue: readonly PullRequest[];
  readonly pulling: PullRequest | null;
  readonly imageBackoff: SortedMap<ImageBackoff>;
  readonly images: SortedMap<number>;
  /** UIDs of Pods in which a container ended: the next tick lists what is there. With the cause of each sync; 0 if that is the listing. */
  readonly dirty: SortedMap<EventId>;
  readonly listed: {
    readonly sandboxes: readonly CriSandbox[] | null;
    readonly containers: readonly CriContainer[] | null;
  };
  /** What the first listing after a start found, by Pod UID, until its Pod is met. */
  readonly found: SortedMap<{ readonly sandbox: CriSandbox; readonly containers: readonly CriContainer[] }>;
  readonly garbage: readonly string[];
  readonly logs: SortedMap<LogStream>;
  readonly agent: NodeAgent;
  /** The Node as last seen; null before registration. */
  readonly node: Node | null;
  /** What the last Event about cordoning said. */
  readonly isCordoned: boolean;
  /** It has run on this machine before. */
  readonly isRestarted: boolean;
  /** How often the machine has been rebooted. */
  readonly reboots: number;
  /** Whether the node says DiskPressure, and since when it says what it does; absent while it never has. */
  readonly disk?: { readonly isShort: boolean; readonly since: string };
  /** By namespace/name; only of a kubelet that has a folder for static Pods. */
  readonly mirrors?: SortedMap<Mirror>;
  /** The contents of that folder, if they were read from the machine's disk. */
  readonly manifestFiles?: ManifestFiles;
  /** The part's configuration with the settings applied, if the kubelet has read any. */
  readonly config?: KubeletConfig;
}

/** Everything a handler needs besides the state. */
export interface Env {
  readonly config: KubeletConfig;
  readonly context: Context;
}
