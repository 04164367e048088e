/** Runs trial workloads on a copy of the world to see how far they get under the active faults. */
import type { Pod } from '../../../kube/types/pod.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { nameFor } from '../../../protocol/cluster-id.ts';
import type { TraceEvent } from '../../../protocol/trace.ts';
import type { Simulator } from '../../sim/simulator.ts';
import { hasFullDisk } from '../../sim/machine-faults.ts';
import { sendPings, type PingResult, readPings, pathsToPing } from './fault-impact-network.ts';

/** How far the experiment looks ahead: every kubelet renews its Lease once in that time. */
const LOOK_AHEAD_IN_US = 12_000_000;
/** And where something did not come to pass: until another leader would have taken over, and kubectl has given up. */
const LONG_LOOK_IN_US = 35_000_000;
/** And where a disk or a clock is wrong: until Pods have been evicted, and a node would be taken for silent. */
const LONGEST_LOOK_IN_US = 65_000_000;
/** A crowded cluster is not followed so far: the answer has to come while the question is still of interest. */
const STEPS_MAX = 60_000;
/** In this time a member of etcd meets its full disk with some Lease, and the others have elected. */
const SETTLING_IN_US = 8_000_000;
const PROBE = 'blast-probe';
/** On the disk of every node from the start: nothing has to be pulled. */
const IMAGE = 'registry.k8s.io/pause:3.10';

export const isProbe = (name: string): boolean => name.startsWith(PROBE);

type NonHopEvent = Exclude<TraceEvent, { readonly kind: 'hop' }>;

/** What became of the trial objects on the copy; instants in microseconds, -1 = it did not come to that. */
export interface Trial {
  /** When they were asked for. */
  readonly askedAtUs: number;
  /** A Pod without a node: stored, bound. */
  readonly storedAtUs: number;
  readonly boundAtUs: number;
  /** The Pod that a Deployment's controllers made. */
  readonly madeAtUs: number;
  /** When the Pod that was put on a node ran there. */
  readonly startedAtUs: ReadonlyMap<string, number>;
  /** Nodes whose kubelet renewed its Lease. */
  readonly heard: ReadonlySet<string>;
  /** So much happened that the experiment was ended early, at `untilUs`. */
  readonly isCutShort: boolean;
  readonly untilUs: number;
  /** What became of pings between nodes where a fault lies on the network. */
  readonly pinged: readonly PingResult[];
  /** Pods and Nodes as they were written, in order. */
  readonly written: readonly { readonly atUs: number; readonly object: KubeObject }[];
  /** Everything but messages, in order; what kubectl printed about the trial on nodes is left out. */
  readonly events: readonly NonHopEvent[];
}

function podOn(node: string): string {
  return `apiVersion: v1
kind: Pod
metadata: {name: ${PROBE}-${node}}
spec:
  nodeName: ${node}
  tolerations: [{operator: Exists}]
  containers: [{name: pause, image: "${IMAGE}"}]
`;
}

const isMemberDoomed = (simulator: Simulator): boolean =>
  simulator
    .present()
    .some(
      ([i, { kind, machine }]) =>
        kind === 'etcd' &&
        simulator.runningOf(i).status === 'running' &&
        hasFullDisk(simulator.faults, machine),
    );

/** Runs a copy of the world with a trial Pod, a trial Deployment, and one Pod on each of the `nodes`; in one cluster of several, if there are. */
export function runTrial(simulator: Simulator, cluster: string, nodes: readonly string[]): Trial {
  const copy = simulator.fork();
  const before = copy.trace.size;
  let steps = 0;
  const runTo = (goalUs: number) => {
    for (; steps < STEPS_MAX && copy.nextDueUs() <= goalUs; steps += 1) copy.step();
  };
  // Else the trial's own write would be the one that ends it, and be lost with it.
  if (isMemberDoomed(simulator)) runTo(simulator.nowUs + SETTLING_IN_US);
  const askedAtUs = copy.nowUs;
  const type = (session: string, line: string, files?: Readonly<Record<string, string>>) =>
    copy.inject({
      kind: 'kubectl',
      session,
      line: cluster === '' ? line : `${line} --context ${cluster}`,
      ...(files ? { files } : {}),
    });
  type(PROBE, `kubectl run ${PROBE} --image=${IMAGE}`);
  type(`${PROBE}-2`, `kubectl create deployment ${PROBE}s --image=${IMAGE}`);
  if (nodes.length > 0)
    type(`${PROBE}-3`, 'kubectl create -f pods.yaml', { 'pods.yaml': nodes.map(podOn).join('---\n') });
  const ways = pathsToPing(copy);
  const pings = sendPings(copy, ways);
  const runFor = (us: number): Trial => {
    const goalUs = simulator.nowUs + us;
    runTo(goalUs);
    const trial = readTrial(copy, before, cluster, copy.nextDueUs() <= goalUs);
    return { ...trial, askedAtUs, pinged: readPings(copy, before, ways, pings) };
  };
  const isSlowToShow = simulator.faults.active.some(
    ({ fault }) => 'machine' in fault && fault.kind !== 'power-off',
  );
  if (isSlowToShow) return runFor(LONGEST_LOOK_IN_US);
  const soon = runFor(LOOK_AHEAD_IN_US);
  const isThere = soon.storedAtUs >= 0 && soon.boundAtUs >= 0 && soon.madeAtUs >= 0;
  return isThere || soon.isCutShort ? soon : runFor(LONG_LOOK_IN_US);
}

function readTrial(
  copy: Simulator,
  before: number,
  cluster: string,
  isCutShort: boolean,
): Omit<Trial, 'askedAtUs' | 'pinged'> {
  const reached = { storedAtUs: -1, boundAtUs: -1, madeAtUs: -1 };
  const startedAtUs = new Map<string, number>();
  const heard = new Set<string>();
  const events: NonHopEvent[] = [];
  const written: Trial['written'][number][] = [];
  for (let place = before; place < copy.trace.size; place += 1) {
    const event = copy.trace.otherAt(place);
    if (event === null) continue;
    if (event.kind !== 'log' || event.source === PROBE) events.push(event);
    if (event.kind !== 'object') continue;
    const key = nameFor(cluster, event.key);
    if (key.startsWith(LEASES)) heard.add(key.slice(LEASES.length));
    if (/^(pods|nodes)\//.test(key))
      written.push({ atUs: event.atUs, object: copy.trace.payloadOf(event.id) as KubeObject });
    if (!key.startsWith(PODS)) continue;
    const name = key.slice(PODS.length);
    const pod = copy.trace.payloadOf(event.id) as Pod;
    const first = (known: number) => (known < 0 ? event.atUs : known);
    if (name === PROBE) {
      reached.storedAtUs = first(reached.storedAtUs);
      if (pod.spec.nodeName) reached.boundAtUs = first(reached.boundAtUs);
    } else if (name.startsWith(`${PROBE}s-`)) reached.madeAtUs = first(reached.madeAtUs);
    else if (name.startsWith(`${PROBE}-`))
      noteStart(startedAtUs, name.slice(PROBE.length + 1), pod, event.atUs);
  }
  return { ...reached, startedAtUs, heard, isCutShort, untilUs: copy.nowUs, written, events };
}

/** A Pod that is evicted as soon as it runs has not started. */
function noteStart(startedAtUs: Map<string, number>, node: string, { status }: Pod, atUs: number): void {
  if (status?.reason === 'Evicted') startedAtUs.delete(node);
  else if (status?.phase === 'Running' && !startedAtUs.has(node)) startedAtUs.set(node, atUs);
}

const PODS = 'pods/default/';
export const LEASES = 'leases.coordination.k8s.io/kube-node-lease/';
