/**
 * View state: the small, serialisable description of a part that the page renders, with the details for each
 * kind of part.
 */
import type { AppliedManifests } from './applied-manifests.ts';
import type { DeclaredTag, ImageStoresView, ImageSummary } from './images.ts';
import type { FileVersions } from './editable-files.ts';
import type { NamedCluster } from '../kube/support/load-command.ts';
import type { CountedNotice } from '../kube/support/notice-report.ts';
import type { PendingDownload } from './download.ts';
import type { ForwardedPort, LocalPort } from './port-forward.ts';
import type { DashboardPage } from './addons/dashboard.ts';
import type { CorednsDetail } from './addons/dns.ts';
import type { JsControllerDetail } from './addons/extension-controller.ts';
import type { IngressDetail } from './addons/ingress.ts';
import type { AlertmanagerDetail, PrometheusDetail } from './addons/metrics.ts';
import type { UserPlugins } from './addons/scheduler-plugins.ts';
import type { EventId, PartId, PartKind } from './ids.ts';
import type { MachineProblem } from './machine-problem.ts';
import type { FileListing, OpenFile, SourceFile, ShellHistory } from './terminal.ts';
import type { SchedulerProfile } from './scheduler-profile.ts';
import type { Text } from './text.ts';
import type { DeniedRequest, PodRequest } from './request-outcome.ts';

/** The six states of ux.md's status set, and `stopped` for a part that a fault stopped. */
export type Status = 'ready' | 'pending' | 'warning' | 'failed' | 'terminating' | 'unknown' | 'stopped';

/** A bar: `value` of `max`, in `unit`. */
export interface Gauge {
  readonly name: string;
  readonly value: number;
  readonly max: number;
  readonly unit: string;
}

/** A line of the generic card and inspector: a name from the translation files and a value as it is. */
export interface ViewStateRow {
  readonly name: string;
  readonly value: string;
}

/** Which state of which chart is lit. `chart` names a ChartPicture. */
export interface ViewStateChart {
  readonly chart: string;
  readonly subject: string;
  readonly value: string;
}

/** A pending timer that a person may wait for. */
export interface ViewStateTimer {
  readonly name: string;
  readonly sinceUs: number;
  readonly dueAtUs: number;
}

/** A part as the page sees it: small, serialisable, enough for a generic card and inspector; `detail` feeds a bespoke picture. */
export interface ViewState {
  readonly id: PartId;
  readonly kind: PartKind;
  readonly title: string;
  /** Machine it runs on: cp-1, node-2; empty for kubectl. */
  readonly place: string;
  readonly status: Status;
  /** What it waits for, in words; null while it works. */
  readonly waitingFor: Text | null;
  readonly badges: readonly Text[];
  readonly gauges: readonly Gauge[];
  readonly rows: readonly ViewStateRow[];
  readonly charts: readonly ViewStateChart[];
  readonly timers: readonly ViewStateTimer[];
  readonly detail: ViewStateDetail;
  /** The state of its systemd unit. Absent while it runs, and for a container. */
  readonly unit?: 'inactive' | 'failed' | 'auto-restart';
  /** Mistakes in its machine's configuration that affect it. Absent if there are none. */
  readonly problems?: readonly MachineProblem[];
}

export type ViewStateDetail =
  | { readonly kind: 'none' }
  | KubectlDetail
  | ApiserverDetail
  | LoadBalancerDetail
  | EtcdDetail
  | SchedulerDetail
  | ControllerManagerDetail
  | KubeletDetail
  | RuntimeDetail
  | OciToolDetail
  | NodeKernelDetail
  | ProcessDetail
  | ElasticsearchDetail
  | ClientsDetail
  | BrowserDetail
  | CorednsDetail
  | IngressDetail
  | JsControllerDetail
  | KarmadaDetail
  | KarmadaSchedulerDetail
  | MetricsServerDetail
  | PrometheusDetail
  | AlertmanagerDetail
  | LogAgentDetail
  | LogstashDetail;

export interface TerminalSession {
  readonly id: string;
  readonly line: string;
  /** The request it waits for (`POST /api/v1/namespaces/default/pods`), or empty. */
  readonly waitsFor: string;
  readonly running: boolean;
  /** The machine that it is logged in to, or empty. */
  readonly machine?: string;
  readonly cwd?: string;
  /** The user's aliases and functions. */
  readonly commands?: readonly string[];
  /** What `!` refers to. Null if history expansion is off. */
  readonly history?: ShellHistory | null;
  readonly editor?: OpenFile;
  readonly download?: PendingDownload;
}

export interface KubectlDetail {
  readonly kind: 'kubectl';
  readonly sessions: readonly TerminalSession[];
  /** By machine. The terminal's own has the empty name. */
  readonly files?: Readonly<Record<string, FileListing>>;
  /** Absent if there are none. */
  readonly sourceFiles?: readonly SourceFile[];
  /** Absent until the user has built or pulled an image. */
  readonly images?: ImageStoresView;
  /** Absent until the user has declared an image. */
  readonly declaredImages?: readonly DeclaredTag[];
  /** Absent until a manifest has been applied. */
  readonly manifests?: AppliedManifests;
  /** Absent if there are none. */
  readonly fileVersions?: FileVersions;
  /** Absent if no port is forwarded. */
  readonly forwards?: readonly ForwardedPort[];
  /** Absent if no tunnel or port mapping has a port open. */
  readonly localPorts?: readonly LocalPort[];
  /** The newest cluster that the user has created with minikube, kind or k3d. */
  readonly localCluster?: NamedCluster;
  /** How often a command has opened the Browser tab. Absent before the first time. */
  readonly browserOpenings?: number;
  /** What the terminal and the API's warnings have reported as not simulated. */
  readonly notices?: readonly CountedNotice[];
  /** The current context's namespace, unless it is `default`. Empty if only another cluster's context sets one. */
  readonly contextNamespace?: string;
  /** Its current context, in a world with several clusters. */
  readonly context?: string;
}

/** One stage of the request pipeline: begun at `atUs`; the last has no later stage yet. */
export interface StageMark {
  readonly stage: string;
  readonly atUs: number;
}

export interface RequestRow {
  /** Event id of the hop that brought it. */
  readonly exchange: number;
  readonly verb: string;
  readonly uri: string;
  readonly user: string;
  readonly agent: string;
  readonly receivedAtUs: number;
  readonly stages: readonly StageMark[];
}

export interface ApiserverDetail {
  readonly kind: 'kube-apiserver';
  /** Requests in flight, oldest first; long-running watches are counted, not listed. */
  readonly requests: readonly RequestRow[];
  readonly stageNames: readonly string[];
  readonly watches: readonly { readonly client: PartId; readonly uri: string }[];
  /** Watch cache per resource: objects held and the resourceVersion it has reached. */
  readonly caches: readonly {
    readonly resource: string;
    readonly objects: number;
    readonly resourceVersion: number;
  }[];
  readonly etcdEndpoint: PartId;
  /** The latest requests that authorization refused, oldest first. */
  readonly denied?: readonly DeniedRequest[];
}

export interface LoadBalancerDetail {
  readonly kind: 'load-balancer';
  /** The kube-apiservers behind it, each with the clients that talk with it. */
  readonly servers: readonly { readonly id: PartId; readonly clients: readonly PartId[] }[];
}

export interface EtcdDetail {
  readonly kind: 'etcd';
  readonly clusterId: string;
  readonly memberId: string;
  /** The cluster as this member knows it. `part` is empty if no machine has that peer URL. */
  readonly members: readonly {
    readonly id: string;
    readonly part: PartId;
    readonly peerUrl: string;
    readonly isLearner: boolean;
  }[];
  readonly source: EtcdDataSource;
  readonly role: 'Follower' | 'PreCandidate' | 'Candidate' | 'Leader';
  readonly term: number;
  readonly leader: PartId;
  /** Last entries of the log, oldest first (at most 8). */
  readonly log: readonly {
    readonly index: number;
    readonly term: number;
    readonly onDisk: boolean;
    readonly about: string;
  }[];
  readonly firstIndex: number;
  readonly lastIndex: number;
  readonly onDiskIndex: number;
  readonly committed: number;
  readonly applied: number;
  /** The fsync that is under way. */
  readonly fsync: { readonly sinceUs: number; readonly untilUs: number; readonly entries: number } | null;
  /** When it will start an election (followers) or send the next heartbeat (leader). */
  readonly timer: {
    readonly name: 'election' | 'heartbeat';
    readonly sinceUs: number;
    readonly dueAtUs: number;
  } | null;
  /** On the leader: how far each member is known to be. */
  readonly progress: readonly {
    readonly member: PartId;
    readonly match: number;
    readonly next: number;
    readonly state: string;
    readonly active: boolean;
  }[];
  readonly wal: { readonly segment: number; readonly usedInBytes: number; readonly segmentInBytes: number };
  /** The last whole snapshot on its disk: where it ends, since when it is there, and whose store it was. */
  readonly snapshotIndex: number;
  readonly snapshotAtUs: number;
  readonly snapshotFrom: 'self' | 'leader';
  /** After so many entries more the next one is taken. */
  readonly snapshotEvery: number;
  /** Requests of clients that wait here (at most 8), each with its entry in the log; 0 = it has none, or not yet. */
  readonly requests: readonly { readonly exchange: EventId; readonly index: number }[];
  /** How it got back to where the others are, if it was ever started again. */
  readonly recovery: EtcdRecovery | null;
  readonly revision: number;
  readonly compactedRevision: number;
  readonly keys: number;
  readonly watchers: number;
  /** The newest revisions, for the picture of keys and revisions (at most 24). */
  readonly recent: readonly {
    readonly revision: number;
    readonly key: string;
    readonly version: number;
    readonly deleted: boolean;
  }[];
}

/** How a member's data directory began: with the world, from a snapshot, by joining, or as a new cluster. */
export type EtcdDataSource = 'original' | 'restored' | 'joined' | 'empty';

/** From what a member of etcd that was started again has recovered, in this order. Positions are indices of the log. */
export interface EtcdRecovery {
  readonly sinceUs: number;
  /** The snapshot on its disk ends here. */
  readonly snapshotIndex: number;
  /** It read the records of its WAL up to here. */
  readonly readIndex: number;
  /** The leader sent a whole snapshot that ends here; 0 = none. */
  readonly sentSnapshot: number;
  /** What the cluster had committed when the leader was heard again; 0 = not heard yet. */
  readonly aimIndex: number;
  /** When all of that was applied; 0 = not yet. */
  readonly doneAtUs: number;
}

/** An amount of CPU and memory. */
export interface ResourceAmounts {
  readonly milliCpu: number;
  readonly memoryInBytes: number;
}

/** A resource of which a node has too little: CPU in thousandths, everything else in bytes or whole units. */
export interface ResourceShortfall {
  readonly resource: string;
  readonly asked: number;
  readonly free: number;
}

/** What one plugin said of one node. */
export interface FilterVerdict {
  readonly plugin: string;
  readonly fits: boolean;
  readonly reasons: readonly string[];
  /** NodeResourcesFit's figures, when it refused. */
  readonly lacks?: readonly ResourceShortfall[];
  /** The first taint that is not tolerated (`gpu=yes:NoSchedule`), when TaintToleration refused. */
  readonly taint?: string;
  /** A user's plugin has returned false, and no reason of its own. */
  readonly isUnexplained?: true;
  /** The message of the error in a user's plugin. */
  readonly error?: string;
}

export interface PluginScore {
  readonly plugin: string;
  readonly raw: number;
  /** After NormalizeScore, 0 to 100. */
  readonly normalized: number;
  readonly weight: number;
}

/** Pods that would have to go from a node so that another finds room there. */
export interface Victims {
  readonly node: string;
  /** Keys, the most important first. */
  readonly pods: readonly string[];
}

/** What preemption came to when no node fits. `chosen` is null when nobody is evicted. */
export interface PreemptionResult {
  readonly candidates: readonly Victims[];
  readonly chosen: Victims | null;
}

/** One scheduling decision, whole: the table node × plugin. */
export interface Decision {
  readonly pod: string;
  readonly attempt: number;
  readonly startedAtUs: number;
  /** What the Pod asks for. */
  readonly asks: ResourceAmounts;
  /** How many nodes there are; `nodes` has those that were looked at. */
  readonly nodesInAll: number;
  readonly nodes: readonly {
    readonly name: string;
    readonly filters: readonly FilterVerdict[];
    readonly scores: readonly PluginScore[];
    readonly total: number;
    /** What Pods may ask for on it. */
    readonly capacity: ResourceAmounts;
    /** Milli-CPU and bytes not yet requested on it before this Pod. */
    readonly freeMilliCpu: number;
    readonly freeMemoryInBytes: number;
  }[];
  /** Plugins that had nothing to do for this Pod. */
  readonly skippedFilters: readonly string[];
  readonly skippedScores: readonly string[];
  readonly chosen: string;
  /** Names of the nodes that shared the highest total; more than one means that the choice was drawn. */
  readonly tied: readonly string[];
  /** Kubernetes' own sentence when no node fits: `0/3 nodes are available: …`. */
  readonly message: string;
  /** The same without what the PostFilter plugins add. Empty after a plugin's error. */
  readonly fitError: string;
  /** Null while a node fits, or when no node was even looked at. */
  readonly preemption: PreemptionResult | null;
  /** How NodeResourcesFit scores, unless it is LeastAllocated. */
  readonly strategy?: 'MostAllocated' | 'RequestedToCapacityRatio';
  /** Set while the user's plugins are loaded. */
  readonly user?: UserPlugins;
}

export interface QueuedPodRow {
  readonly pod: string;
  readonly attempts: number;
  readonly sinceUs: number;
  /** Back-off ends; 0 if none. */
  readonly untilUs: number;
  readonly reasons: readonly string[];
  /** Plugins that refused it last: only what they wait for wakes it. */
  readonly rejectors: readonly string[];
}

export interface SchedulerDetail {
  readonly kind: 'kube-scheduler';
  readonly leader: boolean;
  readonly active: readonly QueuedPodRow[];
  readonly backoff: readonly QueuedPodRow[];
  readonly unschedulable: readonly QueuedPodRow[];
  /** The Pod in the scheduling cycle with the extension points passed so far; null when idle. */
  readonly cycle: {
    readonly pod: string;
    readonly points: readonly StageMark[];
    /** False as soon as the decision is made. */
    readonly isDeciding: boolean;
  } | null;
  readonly binding: readonly {
    readonly pod: string;
    readonly node: string;
    readonly points: readonly StageMark[];
  }[];
  /**
   * The latest decision. It is known whole from its cycle's begin on: whoever draws it shows only what the playhead has reached. One follows the other in this
   * one place, so that only their difference crosses the wall.
   */
  readonly decision: Decision | null;
  readonly profiles: readonly SchedulerProfile[];
  /** The plugins of the profile that made the latest decision. */
  readonly profile: readonly { readonly point: string; readonly plugins: readonly string[] }[];
}

export interface ControllerManagerDetail {
  readonly kind: 'kube-controller-manager';
  readonly leader: boolean;
  readonly controllers: readonly {
    readonly name: string;
    readonly queue: readonly string[];
    readonly working: string;
    readonly backoff: readonly {
      readonly key: string;
      readonly untilUs: number;
      readonly failures: number;
    }[];
    readonly cached: number;
    /** What the last reconcile saw and did, one line each. */
    readonly last: readonly string[];
    /** Requests that wait for the client's rate limit (20 a second, burst 30). */
    readonly throttled: number;
  }[];
}

export interface ProbeFailure {
  readonly probe: ProbeRow['kind'];
  readonly atUs: number;
  /** As in the kubelet's Event. */
  readonly message: string;
}

export interface ProbeRow {
  readonly kind: 'startup' | 'liveness' | 'readiness';
  /** The probe runs whole periods after this instant. */
  readonly sinceUs: number;
  readonly periodInUs: number;
  readonly failureThreshold: number;
  /** The latest result, and how often it has occurred in a row; null before the first. */
  readonly last: boolean | null;
  readonly streak: number;
  /** True while it keeps succeeding. The kubelet does not record these runs one by one. */
  readonly isSteady: boolean;
  /** Set if its latest run has failed or ended in an error. */
  readonly failure?: ProbeFailure;
}

export interface ContainerRow {
  readonly name: string;
  readonly state: string;
  readonly restarts: number;
  readonly backoffUntilUs: number;
  /** Absent for an app container. */
  readonly kind?: 'init' | 'sidecar' | 'ephemeral';
  readonly isReady?: true;
  readonly isPulling?: true;
  /** The length of the current CrashLoopBackOff. */
  readonly backoffInUs?: number;
  /** Why it is waiting. */
  readonly message?: string;
  /** How the latest attempt ended, if it has. */
  readonly exit?: { readonly atUs: number; readonly code: number; readonly reason: string };
  /** `hook`: preStop runs; `turn`: a sidecar waits for the other containers; `stop`: it has been signalled. */
  readonly stopping?: { readonly phase: 'hook' | 'turn' | 'stop'; readonly deadlineUs: number };
  readonly probes?: readonly ProbeRow[];
  /** Set if a probe has caused the latest end of the container. */
  readonly killedBy?: ProbeFailure;
}

export interface PodRow {
  /** namespace/name */
  readonly key: string;
  readonly uid: string;
  /** Printed STATUS, as kubectl's: ContainerCreating, Running, CrashLoopBackOff … */
  readonly status: string;
  readonly phase: string;
  /** State of the Pod worker's chart. */
  readonly worker: string;
  readonly ready: string;
  readonly containers: readonly ContainerRow[];
  readonly isMounted?: true;
  /** The sandbox's address. */
  readonly ip?: string;
  /** Why the kubelet rejected or evicted the Pod. */
  readonly message?: string;
  /** The first few files of its ConfigMap volumes as they are on the node, with shortened contents. */
  readonly files?: readonly (readonly [volume: string, path: string, text: string])[];
}

export interface KubeletDetail {
  readonly kind: 'kubelet';
  readonly node: string;
  readonly pods: readonly PodRow[];
  readonly allocatable: { readonly milliCpu: number; readonly memoryInBytes: number; readonly pods: number };
  readonly requested: { readonly milliCpu: number; readonly memoryInBytes: number };
  readonly podCidr: string;
  readonly leaseRenewedAtUs: number;
  readonly memoryCapacityInBytes: number;
  readonly hasMemoryPressure: boolean;
  /** After failed image pulls. The key is `POD-UID_IMAGE`. */
  readonly pullBackoffs: readonly {
    readonly key: string;
    readonly delayInUs: number;
    readonly untilUs: number;
  }[];
  /** The files of its static Pods, by the Pod's namespace/name. */
  readonly manifests: readonly {
    readonly pod: string;
    readonly file: string;
    /** The words of its command that the machine's original file lacks. Absent if there are none. */
    readonly newArguments?: readonly string[];
  }[];
}

export interface ImageRow {
  readonly name: string;
  readonly id: string;
  readonly sizeInBytes: number;
  /** A number or a name. Absent means root, and null that the model does not know. */
  readonly user?: string | null;
  /** The usual places for its configuration, its data and its temporary files. */
  readonly directories: readonly (readonly [path: string, uid: number, mode: number])[];
  /** Set for an image that the user has loaded or pushed. */
  readonly own?: ImageSummary;
  readonly builtAtUs?: number;
  /** It was pulled from the user's declaration. */
  readonly isDeclared?: boolean;
}

/** Where a database keeps its data. */
export interface DataDirectory {
  readonly path: string;
  /** The directory around it that the image declares with VOLUME. */
  readonly imageVolume?: string;
}

/** A write that permissions or a read-only mount have denied to a server at its start. */
export interface DeniedWrite {
  readonly path: string;
  /** What the server logs about it. */
  readonly message: string;
}

export interface RuntimeDetail {
  readonly kind: 'runtime';
  readonly name: string;
  readonly sandboxes: readonly {
    readonly id: string;
    readonly pod: string;
    readonly state: string;
    readonly ip: string;
  }[];
  readonly containers: readonly {
    readonly id: string;
    readonly pod: string;
    readonly name: string;
    readonly image: string;
    readonly state: string;
    /** What its processes use or are trying to allocate; 0 unless it runs. */
    readonly memoryInBytes: number;
    /** What its processes use, without the work that they do for requests. */
    readonly milliCpu: number;
    /** A stand-in answers in place of its program. */
    readonly isStandIn?: boolean;
    /** The user has declared what its image does. */
    readonly isDeclared?: boolean;
    readonly dataDirectory?: DataDirectory;
    /** What its image runs without a command. Absent if the model does not know the image. */
    readonly imageProgram?: string;
    readonly deniedWrite?: DeniedWrite;
  }[];
  /** The first few files in dynamically provisioned volumes, with shortened contents. Absent if there are none. */
  readonly volumeFiles?: readonly (readonly [path: string, text: string])[];
  readonly images: readonly ImageRow[];
  readonly pulling: readonly {
    readonly image: string;
    readonly sinceUs: number;
    readonly untilUs: number;
    readonly sizeInBytes: number;
  }[];
}

/** runc, a shim or conmon. */
export interface OciToolDetail {
  readonly kind: 'oci-tool';
  /** Of the first few containers that run, by `NAMESPACE/POD/CONTAINER`. A sandbox is called `POD`. */
  readonly pids: Readonly<Record<string, number>>;
}

/** The kernel of a node: the connections that it opened or translated last, the newest first. */
export interface NodeKernelDetail {
  readonly kind: 'node-kernel';
  readonly connections: readonly {
    readonly protocol: string;
    readonly from: string;
    /** Where the program wanted to go. */
    readonly asked: string;
    /** Where it went. */
    readonly became: string;
  }[];
  readonly pods: number;
  readonly translations: number;
  /** The TCP ports that processes listen on, by IP address. Port 0 stands for every port. */
  readonly listening: Readonly<Record<string, readonly number[]>>;
  /** Those of them that are bound to 127.0.0.1, as `10.244.1.5:80`. Absent if there are none. */
  readonly loopback?: readonly string[];
  /** The latest requests of the node's Pods, except those of add-ons. */
  readonly requests: readonly PodRequest[];
}

/** A rule of a node's kernel, and what it was to the first packet of one connection. */
export interface TraversedRule {
  /** Position in its chain, from 1 on. */
  readonly place: number;
  /** As its tool lists it, without the name of its chain. */
  readonly text: string;
  readonly outcome: 'passed-over' | 'matched' | 'not-read';
  /** Connections that have matched it, this one included; null when the rules were written anew since and nobody knows any more. */
  readonly count: number | null;
  /** What was drawn for it, in [0, 1), where it leaves to chance. */
  readonly drawn?: number;
}

/** A chain that the packet came through. Of a long one only the rules around those that matched are told. */
export interface TraversedChain {
  readonly table: string;
  readonly name: string;
  /** How many rules it has. */
  readonly size: number;
  readonly rules: readonly TraversedRule[];
}

/** Why a connection goes where it goes: the way of its first packet through the rules of the kernel that gave it other addresses. */
export interface RuleTraversal {
  readonly kernel: PartId;
  /** The event with which the packet left that kernel, or reached a program on its node. */
  readonly event: EventId;
  readonly protocol: string;
  /** Addresses as the packet had them, then as it got them. */
  readonly from: string;
  readonly to: string;
  readonly newFrom: string;
  readonly newTo: string;
  /** In the order in which they were asked; those of which no rule matched are left out. */
  readonly chains: readonly TraversedChain[];
  /** Rules that were read for it, and rules that the kernel has. */
  readonly readCount: number;
  readonly ruleCount: number;
  /** Rules were written since: what is told of neighbours is as it is now. */
  readonly isRewritten: boolean;
  /** The last rule that matched rejected the packet, so it has no new addresses. */
  readonly isRejected?: true;
}

/** A program in a container that talks to others. */
export interface ProcessDetail {
  readonly kind: 'process';
  /** namespace/pod/container */
  readonly container: string;
  readonly address: string;
  readonly command: string;
  /** Ports on which it listens. */
  readonly ports: readonly number[];
  /** Requests under way. */
  readonly open: number;
  /** Answers given, by their code. */
  readonly answers: readonly { readonly code: string; readonly count: number }[];
}

export type ElasticsearchHealth = 'green' | 'yellow' | 'red';

/** A member of a cluster of Elasticsearch, with what it knows of the cluster. */
export interface ElasticsearchDetail {
  readonly kind: 'elasticsearch';
  readonly cluster: string;
  readonly name: string;
  /** Empty while there is none. */
  readonly master: string;
  readonly term: number;
  readonly members: readonly string[];
  readonly health: ElasticsearchHealth;
  /** The newest first; of many the others are only counted. */
  readonly indices: readonly ElasticsearchIndexRow[];
  readonly indexCount: number;
  /** Copies of shards on this member's disk. */
  readonly shards: readonly {
    readonly index: string;
    readonly shard: number;
    readonly docs: number;
    /** Written, and not found before the next refresh. */
    readonly buffered: number;
    readonly segments: number;
    readonly sizeInBytes: number;
    readonly isRecovering: boolean;
  }[];
  /** Bulk requests that wait, and how many may. */
  readonly queue: number;
  readonly queueMax: number;
  readonly written: number;
  readonly rejected: number;
}

export interface ElasticsearchIndexRow {
  readonly name: string;
  readonly health: ElasticsearchHealth;
  readonly copies: readonly {
    readonly shard: number;
    readonly isPrimary: boolean;
    readonly state: 'UNASSIGNED' | 'INITIALIZING' | 'STARTED';
    /** Of one that nobody has: who had it last. */
    readonly member: string;
    /** Until when its place is kept for that member; 0: it is not. */
    readonly keptUntilUs: number;
  }[];
}

/** People outside the cluster who send requests. */
export interface ClientsDetail {
  readonly kind: 'clients';
  readonly url: string;
  readonly perSecond: number;
  readonly keptConnections: number;
  readonly sent: number;
  /** Requests without an answer yet. */
  readonly waiting: number;
  /** The Host header, if the requests set one. It and `recent` are kept when the traffic stops. */
  readonly host: string;
  /** The status codes or errors of the last few requests, oldest first, and when the last one ended. */
  readonly recent: readonly string[];
  readonly recentAtUs: number;
  /** By code, and by error for those that got none. */
  readonly answers: readonly { readonly code: string; readonly count: number }[];
}

export interface MetricsServerDetail {
  readonly kind: 'metrics-server';
  /** The latest CPU usage of the first few Pods outside kube-system, by namespace/name. */
  readonly milliCpu: Readonly<Record<string, number>>;
}

/** A person's browser with the dashboard's page in it. */
export interface BrowserDetail {
  readonly kind: 'browser';
  readonly page: DashboardPage;
}

/** What ships the logs of a node: how far each file has come, and what holds it up. */
export interface LogAgentDetail {
  readonly kind: 'log-agent';
  /** Those that are furthest behind first. */
  readonly files: readonly {
    /** `shop/web-1/nginx` */
    readonly name: string;
    readonly sizeInBytes: number;
    readonly readInBytes: number;
    /** Up to here the next one has it. */
    readonly ackedInBytes: number;
  }[];
  readonly fileCount: number;
  /** It has the processor `add_kubernetes_metadata`. */
  readonly addsPodMetadata: boolean;
  readonly queue: { readonly events: number; readonly max: number };
  /** Events that were sent and are not acknowledged. */
  readonly underWay: number;
  /** `logstash:5044` */
  readonly server: string;
  /** `held-up`: it has no room for what was sent; `resting`: the last try to connect has failed. */
  readonly link: 'closed' | 'connecting' | 'open' | 'held-up' | 'resting';
  readonly readLines: number;
  readonly ackedEvents: number;
  readonly resentEvents: number;
  readonly lostLines: number;
  readonly lostInBytes: number;
}

/** A pipeline of logs between its senders and its outputs. */
export interface LogstashDetail {
  readonly kind: 'logstash';
  /** Events of senders that find no room in the queue. */
  readonly waiting: number;
  readonly queue: { readonly events: number; readonly max: number };
  readonly workers: readonly {
    readonly phase: 'idle' | 'filtering' | 'sending' | 'resting';
    readonly sinceUs: number;
    readonly events: number;
    /** Tries that have failed one after the other. */
    readonly failures: number;
  }[];
  readonly outputs: readonly string[];
  readonly inEvents: number;
  readonly outEvents: number;
  readonly droppedEvents: number;
  readonly refusedEvents: number;
}

/** A state chart as a picture, made from the definition that drives the behaviour. */
export interface ChartPicture {
  readonly id: string;
  readonly initial: string;
  readonly states: readonly { readonly name: string; readonly parent: string; readonly final: boolean }[];
  readonly transitions: readonly {
    readonly from: string;
    readonly to: string;
    readonly event: string;
    readonly guard: string;
    readonly delay: string;
  }[];
}

/** A member of a federation, as its control plane knows it. */
export interface MemberRow {
  readonly name: string;
  /** Status of the condition Ready; empty before the first look. */
  readonly ready: string;
  /** `cluster.karmada.io/not-ready:NoSchedule` */
  readonly taints: readonly string[];
}

/** What became of an object in one member. */
export interface PlacementRow {
  readonly cluster: string;
  /** Null for what has no replicas. */
  readonly replicas: number | null;
  readonly readyReplicas: number;
  /** The member has taken it. */
  readonly applied: boolean;
  /** Healthy, Unhealthy or Unknown. */
  readonly health: string;
  /** The cluster was given up, and keeps it until the others are healthy. */
  readonly leaving: boolean;
}

export interface KarmadaDetail {
  readonly kind: 'karmada-controller-manager';
  readonly leader: boolean;
  readonly members: readonly MemberRow[];
  /** Templates that a policy sends to members. */
  readonly bindings: readonly {
    /** `deployments.apps/default/web` */
    readonly template: string;
    readonly policy: string;
    readonly replicas: number | null;
    readonly places: readonly PlacementRow[];
  }[];
}

export interface KarmadaSchedulerDetail {
  readonly kind: 'karmada-scheduler';
  readonly leader: boolean;
  readonly queue: readonly string[];
  /** The last decisions, the newest first. */
  readonly decisions: readonly {
    readonly binding: string;
    readonly atUs: number;
    /** Karmada's own sentence when it could not be scheduled. */
    readonly message: string;
    readonly clusters: readonly {
      readonly cluster: string;
      /** Why it does not fit; empty when it does. */
      readonly refused: string;
      readonly score: number;
      /** Replicas that it has room for. */
      readonly room: number;
      readonly replicas: number;
    }[];
  }[];
}
