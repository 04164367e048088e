/** The Pods and workloads that the narrator has seen so far. */
import { fullImageOf } from '../../../kube/notation/image-reference.ts';
import { type HasConditions, isReady } from '../../../kube/api/ready-condition.ts';
import { parseTimeUs } from '../../../kube/notation/time.ts';
import { containersOf, hasFailed, type PodContainer, waitingReasonOf } from '../../trace/pod-containers.ts';
import type { EventId } from '../../../protocol/ids.ts';
import { fieldOf, listAt, numberAt, textAt } from '../fields.ts';

/** What the story knows of a Pod. */
export interface PodSnapshot {
  /** `pods/default/web` */
  readonly key: string;
  /** Key of the ReplicaSet that made it; empty if a person did. */
  readonly owner: string;
  readonly node: string;
  readonly phase: string;
  readonly ready: boolean;
  readonly isLeaving: boolean;
  /** Its spec was changed, and its status still tells of what it was before. */
  readonly isBehind: boolean;
  /** Why a container waits (ImagePullBackOff, CrashLoopBackOff …); empty if none does. */
  readonly waiting: string;
  /** The image of that container. */
  readonly image: string;
  /** Its name, if it is not the Pod's only one. */
  readonly container: string;
  /** Why it was ended by something other than its program (Evicted, DeadlineExceeded …); else empty. */
  readonly reason: string;
  /** How its containers that were started again ended last; undefined if none was. */
  readonly lastEnd: LastEnd | undefined;
  /** Root of the run that it belongs to: of what made it, or of what ends it. */
  readonly run: EventId;
}

interface LastEnd {
  readonly livedInUs: number;
}

/** What keeps Pods: a Deployment, ReplicaSet, StatefulSet, DaemonSet, ReplicationController, or a Job. */
export interface WorkloadSnapshot {
  readonly key: string;
  /** Key of the Deployment that made it, if one did. */
  readonly owner: string;
  readonly wanted: number;
  /** True once its status has seen the last change and counts exactly the wanted Pods, all new and available. */
  readonly isSettled: boolean;
  /** Root of the run in which that number was last changed. */
  readonly resizedBy: EventId;
  /** How a Job may go on and how it ended; undefined for what never ends. */
  readonly job?: JobSnapshot;
}

export interface JobSnapshot {
  /** Attempts before it is given up. */
  readonly attempts: number;
  /** Complete, or the reason why it failed; empty while it is at work. */
  readonly outcome: string;
}

/** How many Pods an owner has: those that stay, those of them that are ready, and those that are leaving. */
export interface ReplicaCounts {
  readonly staying: number;
  readonly ready: number;
  readonly leaving: number;
}

const NOBODY: ReplicaCounts = { staying: 0, ready: 0, leaving: 0 };

const RESOURCES: Readonly<Record<string, string>> = {
  Deployment: 'deployments.apps',
  ReplicaSet: 'replicasets.apps',
  StatefulSet: 'statefulsets.apps',
  DaemonSet: 'daemonsets.apps',
  Job: 'jobs.batch',
  ReplicationController: 'replicationcontrollers',
};

const WORKLOAD_RESOURCES: ReadonlySet<string> = new Set(Object.values(RESOURCES));

/** Whether this is the key of something that keeps Pods. */
export function isWorkload(key: string): boolean {
  return WORKLOAD_RESOURCES.has(key.slice(0, key.indexOf('/')));
}

const hasEnded = ({ phase }: PodSnapshot) => phase === 'Succeeded' || phase === 'Failed';

/** Pods and what made them, as far as they were written by the instant that is told. */
export class StoryClusterState {
  readonly #pods: Map<string, PodSnapshot>;
  readonly #workloads: Map<string, WorkloadSnapshot>;
  readonly #crews: Map<string, ReplicaCounts>;
  /** The Deployment behind each ReplicaSet, also when both are gone: their Pods go last. */
  readonly #tops: Map<string, string>;

  constructor(other?: StoryClusterState) {
    this.#tops = new Map(other && other.#tops);
    this.#pods = new Map(other && other.#pods);
    this.#workloads = new Map(other && other.#workloads);
    this.#crews = new Map(other && other.#crews);
  }

  pod(key: string): PodSnapshot | undefined {
    return this.#pods.get(key);
  }

  workload(key: string): WorkloadSnapshot | undefined {
    return this.#workloads.get(key);
  }

  hasAny(): boolean {
    return this.#pods.size > 0 || this.#workloads.size > 0;
  }

  allPods(): Iterable<PodSnapshot> {
    return this.#pods.values();
  }

  setPod(key: string, pod: PodSnapshot | undefined): void {
    const before = this.#pods.get(key);
    if (before !== undefined) this.#count(before, -1);
    if (pod === undefined) this.#pods.delete(key);
    else {
      this.#pods.set(key, pod);
      this.#count(pod, 1);
    }
  }

  setWorkload(key: string, note: WorkloadSnapshot | undefined): void {
    if (note === undefined) this.#workloads.delete(key);
    else {
      this.#workloads.set(key, note);
      if (note.owner === '') this.#tops.delete(key);
      else this.#tops.set(key, note.owner);
    }
  }

  /** The Deployment behind a ReplicaSet, or the owner itself. */
  topOf(owner: string): string {
    return this.#tops.get(owner) ?? owner;
  }

  /** Whether a ReplicaSet is not all that there is to its Deployment: another one wants Pods, or the Deployment wants another number. */
  isOneOfSeveral({ key, owner, wanted }: WorkloadSnapshot): boolean {
    const top = this.#workloads.get(owner);
    if (top === undefined) return false;
    if (top.wanted !== wanted) return true;
    for (const other of this.#workloads.values())
      if (other.owner === owner && other.key !== key && other.wanted > 0) return true;
    return false;
  }

  /** Whether a Deployment had ReplicaSets that were not taken from it. */
  hasMade(key: string): boolean {
    for (const top of this.#tops.values()) if (top === key) return true;
    return false;
  }

  /** Whether a Pod is left of what a deleted object had made. */
  hasLeft(key: string): boolean {
    for (const { owner } of this.#pods.values())
      if (owner !== '' && (owner === key || this.topOf(owner) === key)) return true;
    return false;
  }

  /** Pods of a ReplicaSet, or of all ReplicaSets of a Deployment. */
  crewOf(key: string): ReplicaCounts {
    let crew = this.#crews.get(key) ?? NOBODY;
    for (const workload of this.#workloads.values())
      if (workload.owner === key) crew = sumOf(crew, this.#crews.get(workload.key) ?? NOBODY);
    return crew;
  }

  /** A Pod of a workload that is not ready yet, or else one that is still leaving; also where the workload is gone. */
  unfinishedOf(key: string): PodSnapshot | undefined {
    if (!isWorkload(key)) return undefined;
    let leaving: PodSnapshot | undefined;
    for (const pod of this.#pods.values()) {
      if (hasEnded(pod) || (pod.owner !== key && this.topOf(pod.owner) !== key)) continue;
      if (pod.isLeaving) leaving ??= pod;
      else if (!pod.ready) return pod;
    }
    return leaving;
  }

  /** How many Pods of a Job have failed. */
  failuresOf(job: string): number {
    let count = 0;
    for (const pod of this.#pods.values()) if (pod.owner === job && pod.phase === 'Failed') count += 1;
    return count;
  }

  #count(pod: PodSnapshot, sign: 1 | -1): void {
    if (pod.owner === '') return;
    const crew = this.#crews.get(pod.owner) ?? NOBODY;
    this.#crews.set(pod.owner, {
      staying: crew.staying + (pod.isLeaving || hasEnded(pod) ? 0 : sign),
      ready: crew.ready + (pod.ready && !pod.isLeaving ? sign : 0),
      leaving: crew.leaving + (pod.isLeaving ? sign : 0),
    });
  }
}

function sumOf(a: ReplicaCounts, b: ReplicaCounts): ReplicaCounts {
  return { staying: a.staying + b.staying, ready: a.ready + b.ready, leaving: a.leaving + b.leaving };
}

function ownerOf(object: unknown): string {
  const [owner] = listAt(object, 'metadata', 'ownerReferences');
  const resource = RESOURCES[textAt(owner, 'kind')];
  if (resource === undefined) return '';
  return `${resource}/${textAt(object, 'metadata', 'namespace')}/${textAt(owner, 'name')}`;
}

/** Why a container waits. One that ended again after a restart is in back-off, although its status goes on telling how it ended until the next try. */
function troubleOf(container: PodContainer, isAlways: boolean): string {
  const { role, status } = container;
  const hasEndedTooSoon = isAlways && role !== 'init' && status?.state?.terminated !== undefined;
  const isLooping = (hasFailed(container) || hasEndedTooSoon) && (status?.restartCount ?? 0) > 0;
  return isLooping ? 'CrashLoopBackOff' : waitingReasonOf(container);
}

function lastEndAmong(containers: readonly PodContainer[]): LastEnd | undefined {
  const ends = containers.flatMap(({ role, status }) => {
    const end = status?.state?.terminated ?? status?.lastState?.terminated;
    return end === undefined || status?.restartCount === 0 || (role === 'init' && end.exitCode === 0)
      ? []
      : [end];
  });
  if (ends[0] === undefined) return undefined;
  const { startedAt, finishedAt } = ends[0];
  const [fromUs, toUs] = [parseTimeUs(startedAt ?? ''), parseTimeUs(finishedAt ?? '')];
  return { livedInUs: fromUs === undefined || toUs === undefined ? 0 : toUs - fromUs };
}

function troubleAmong(
  containers: readonly PodContainer[],
  isAlways: boolean,
): Pick<PodSnapshot, 'waiting' | 'image' | 'container'> {
  const troubled = containers.find((container) => troubleOf(container, isAlways) !== '');
  if (troubled === undefined) return { waiting: '', image: '', container: '' };
  return {
    waiting: troubleOf(troubled, isAlways),
    image: troubled.spec.image ?? '',
    container: containers.length > 1 ? troubled.spec.name : '',
  };
}

/** A runtime writes out what a spec may leave out; what is no image's name stays as it is. */
/** A container goes on with its old image until its kubelet has replaced it. */
function isBehind(object: unknown, containers: readonly PodContainer[]): boolean {
  const isOld = ({ role, spec, status }: PodContainer) =>
    role !== 'init' && !spec.image?.includes('@') && fullImageOf(status?.image) !== fullImageOf(spec.image);
  return numberAt(object, 'metadata', 'generation') > 1 && containers.some(isOld);
}

export function podSnapshotOf(key: string, object: unknown, run: EventId): PodSnapshot {
  const containers = containersOf(object);
  return {
    key,
    owner: ownerOf(object),
    node: textAt(object, 'spec', 'nodeName'),
    phase: textAt(object, 'status', 'phase'),
    ready: isReady(object as HasConditions),
    isLeaving: fieldOf(object, 'metadata', 'deletionTimestamp') !== undefined,
    isBehind: isBehind(object, containers),
    ...troubleAmong(containers, textAt(object, 'spec', 'restartPolicy') === 'Always'),
    reason: textAt(object, 'status', 'reason'),
    lastEnd: lastEndAmong(containers),
    run,
  };
}

/** Counts in the status that all have to be the number that is wanted. */
const COUNTS: Readonly<Record<string, readonly string[]>> = {
  'deployments.apps': ['replicas', 'availableReplicas', 'updatedReplicas'],
  'statefulsets.apps': ['replicas', 'availableReplicas', 'updatedReplicas'],
  'daemonsets.apps': ['currentNumberScheduled', 'numberAvailable', 'updatedNumberScheduled'],
};
const FEWER_COUNTS = ['replicas', 'availableReplicas'];

type Counted = Omit<WorkloadSnapshot, 'resizedBy'>;

function jobSnapshotOf(key: string, object: unknown): Counted {
  const ended = listAt(object, 'status', 'conditions').find(
    (one) => ['Complete', 'Failed'].includes(textAt(one, 'type')) && textAt(one, 'status') === 'True',
  );
  const type = textAt(ended, 'type');
  return {
    key,
    owner: '',
    wanted: Math.min(
      numberAt(object, 'spec', 'parallelism'),
      numberAt(object, 'spec', 'completions') || Number.POSITIVE_INFINITY,
    ),
    isSettled: type !== '',
    job: {
      attempts: numberAt(object, 'spec', 'backoffLimit') + 1,
      outcome: type === 'Failed' ? textAt(ended, 'reason') : type,
    },
  };
}

/** `run`: root of the run that has written it. */
export function workloadSnapshotOf(
  key: string,
  object: unknown,
  run: EventId,
  known?: WorkloadSnapshot,
): WorkloadSnapshot {
  const note = counted(key, object);
  return { ...note, resizedBy: known?.wanted === note.wanted ? known.resizedBy : run };
}

function counted(key: string, object: unknown): Counted {
  const resource = key.slice(0, key.indexOf('/'));
  if (resource === 'jobs.batch') return jobSnapshotOf(key, object);
  const replicas =
    fieldOf(object, 'spec', 'replicas') === undefined ? 1 : numberAt(object, 'spec', 'replicas');
  const wanted =
    resource === 'daemonsets.apps' ? numberAt(object, 'status', 'desiredNumberScheduled') : replicas;
  const isSeen =
    numberAt(object, 'status', 'observedGeneration') >= numberAt(object, 'metadata', 'generation');
  const counts = COUNTS[resource] ?? FEWER_COUNTS;
  return {
    key,
    owner: ownerOf(object),
    wanted,
    isSettled: isSeen && counts.every((count) => numberAt(object, 'status', count) === wanted),
  };
}
