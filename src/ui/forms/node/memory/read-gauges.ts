/** Each container's memory on a node, and how it ended. */
import { scanFlags } from '../../../../base/getopt.ts';
import { keyOf } from '../../../../kube/json/value.ts';
import { quantityError, valueOf } from '../../../../kube/notation/quantity.ts';
import { isPodTerminal } from '../../../../kube/pods/pod-status.ts';
import { isSystemObject } from '../../../../kube/relations/app.ts';
import type { Container, Pod } from '../../../../kube/types/pod.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { inferred, type Cited } from '../../../../protocol/evidence.ts';
import type { ViewState } from '../../../../protocol/view-state.ts';
import { lastSegmentOf, SECOND_IN_US } from '../../../trace/hop-search.ts';
import { viewStateDetailOf } from '../../../cluster-model/components/view-state-detail.ts';
import { statusTextOf } from '../../../story/poses/fields.ts';
import { colourOfName, nextAppColour } from '../../../widgets/objects/app-colour.ts';
import {
  activeContainersOf,
  containerRowOf,
  containersOf,
  lastCallOf,
  podOnNode,
  type PodOnNode,
} from '../../parts/pod-on-node.ts';
import { type FormPod, formPodOf } from '../../parts/pods.ts';
import type { Reading } from './declaration.ts';

const PEAK_SPAN_IN_US = 600_000_000;
/** What the kubelet asks of the runtime at each kind of end. */
const CALLS = { Evicted: 'StopContainer', OOMKilled: 'StartContainer' } as const;
export const PLANNED = 'planned';

export const MIB = 2 ** 20;

export const amountText = (bytes: number, digits = 1): string =>
  bytes >= 1024 * MIB
    ? `${Number((bytes / MIB / 1024).toFixed(digits))} GiB`
    : `${Math.round(bytes / MIB)} MiB`;

/** How long the kubelet waits before a restart, which counts from 1. */
export interface Wait {
  readonly restart: number;
  readonly seconds: number;
}

/** Amounts are in bytes, and 0 if they are not set. */
export interface Gauge extends Cited {
  readonly id: string;
  readonly pod: FormPod;
  /** The container's name if the Pod has several, and otherwise the Pod's status. */
  readonly note: string;
  readonly used: number;
  /** What it is going to allocate, if its command says so. For an evicted Pod, what it used at most. */
  readonly demand: number;
  readonly request: number;
  readonly limit: number;
  readonly restarts?: number;
  readonly waits?: readonly Wait[];
  readonly exit?: { readonly code: number } | undefined;
  readonly qosClass?: string | undefined;
  /** The step supposes that it grows as far as it can. */
  readonly isSupposed?: boolean;
  /** The kubelet is drawn beside it. */
  readonly hasKubelet?: boolean;
  /** What the step compares: its need with its limit, or its usage with its request. */
  readonly compares?: 'need' | 'excess' | undefined;
  readonly end?: 'OOMKilled' | 'Evicted' | undefined;
  /** The kubelet's call that restarted the container after a kill, or stopped it for an eviction. */
  readonly call?: HopEvent | undefined;
}

/** Each of the memory workers of `stress` allocates `--vm-bytes`. */
function demandOf({ command = [], args = [] }: Container): number {
  const [program = '', ...words] = [...command, ...args];
  if (lastSegmentOf(program) !== 'stress') return 0;
  const flags = new Map(scanFlags(words));
  const workers = Number(flags.get('vm') ?? flags.get('m')) || 0;
  const [, amount, unit] = /^(\d+)([KMG])$/.exec(flags.get('vm-bytes')?.toUpperCase() ?? '') ?? [];
  return amount ? workers * valueOf(`${amount}${unit}i`) : 0;
}

function noteOf({ pod, main }: PodOnNode): string {
  if (containersOf(pod).length > 1) return main.name;
  return pod.status?.reason === 'Evicted' ? 'Failed' : statusTextOf(pod);
}

const exceeds = (bytes: number, limit: number): boolean => limit > 0 && bytes > limit;

/** A container that needs more than its limit is not cured by the moment for which it runs between two kills. */
function killOf(own: PodOnNode, limit: number): Gauge['exit'] {
  const container = containerRowOf(own);
  const { samples, main } = own;
  const exit =
    container?.state === 'Running'
      ? exceeds(demandOf(main), limit) &&
        samples
          .flatMap(({ row: pod }) => pod.containers)
          .findLast((one) => one.name === main.name && one.exit)?.exit
      : container?.exit;
  return exit && exit.reason === 'OOMKilled' ? exit : undefined;
}

function waitsOf({ samples, main }: PodOnNode): readonly Wait[] {
  const rows = samples.map(({ row: pod }) => pod.containers.find(({ name }) => name === main.name));
  const byRestart = new Map(
    rows.flatMap((one) => (one?.backoffInUs ? [[one.restarts + 1, one.backoffInUs] as const] : [])),
  );
  // The back-off starts with the second restart.
  const first = byRestart.has(2) && !byRestart.has(1) ? [[1, 0] as const] : [];
  return [...first, ...byRestart].map(([restart, length]) => ({
    restart,
    seconds: Math.round(length / SECOND_IN_US),
  }));
}

function blockOf(
  reading: Reading,
  own: PodOnNode,
  isKilled: boolean,
): Pick<Gauge, 'pod' | 'note' | 'isSupposed' | 'compares'> {
  const [pod, note] = [formPodOf(own.pod, reading), noteOf(own)];
  return {
    pod: isKilled ? { ...pod, state: 'failing' } : pod,
    note: isKilled && note === 'Running' ? reading.t('form.memory.restarted') : note,
    isSupposed: reading.setting('with:worst-case') === (pod.app || pod.name),
    compares: reading.has('with:needs') ? 'need' : reading.has('with:excess') ? 'excess' : undefined,
  };
}

function gaugeOf(reading: Reading, own: PodOnNode): Gauge {
  const [{ trace, us }, { pod, main, runtime }] = [reading, own];
  const { restarts = 0 } = containerRowOf(own) ?? {};
  const [request = 0, limit = 0] = [main.resources?.requests, main.resources?.limits].map((amounts) =>
    valueOf(amounts?.['memory']),
  );
  const isEvicted = pod.status?.reason === 'Evicted';
  const usageOf = (viewState: ViewState | undefined) =>
    viewStateDetailOf(viewState, 'runtime')?.containers.find(
      (one) => one.pod === keyOf(pod) && one.name === main.name && one.memoryInBytes > 0,
    )?.memoryInBytes ?? 0;
  const wanted = usageOf(trace.viewStateAt(runtime, us));
  const peak = () =>
    Math.max(
      0,
      ...[...trace.viewStatesFrom(runtime, us - PEAK_SPAN_IN_US)].map(({ atUs, viewState }) =>
        atUs <= us ? usageOf(viewState) : 0,
      ),
    );
  const exit = killOf(own, limit);
  const isKilled = exit !== undefined || exceeds(wanted, limit);
  const end = isEvicted ? 'Evicted' : isKilled ? 'OOMKilled' : undefined;
  return {
    id: `${keyOf(pod)}/${main.name}`,
    evidence: own.onNode,
    call: end && lastCallOf(reading, own, CALLS[end]),
    ...blockOf(reading, own, isKilled),
    used: Math.min(wanted, limit || wanted),
    demand: isEvicted ? peak() : demandOf(main),
    request,
    limit,
    restarts,
    exit,
    waits: waitsOf(own),
    qosClass: pod.status?.qosClass,
    end,
  };
}

/** Oldest first. A Pod that has ended holds no memory, and is shown only if memory was the cause. */
export const gaugesOf = (reading: Reading, node: string): readonly Gauge[] =>
  reading.cluster.index
    .list<Pod>('pods')
    .filter(({ object }) => object.spec.nodeName === node && !isSystemObject(object))
    .flatMap(({ key }) => podOnNode(reading, key) ?? [])
    .toSorted(
      (a, b) =>
        (a.pod.metadata.creationTimestamp ?? '').localeCompare(b.pod.metadata.creationTimestamp ?? '') ||
        demandOf(a.main) - demandOf(b.main),
    )
    .flatMap((own) =>
      activeContainersOf(own)
        .map((main) => gaugeOf(reading, { ...own, main }))
        .filter(({ end }) => end !== undefined || !isPodTerminal(own.pod)),
    );

/** The Pod that a task is about to create, from `with:next=NAME,NEED,REQUEST,LIMIT`. */
export function plannedOf(reading: Reading): readonly Gauge[] {
  const { t, trace } = reading;
  const [name, ...amounts] = reading.setting('with:next')?.split(',') ?? [];
  if (name === undefined) return [];
  const [demand = 0, request = 0, limit = 0] = amounts.map((amount) =>
    quantityError(amount) ? 0 : valueOf(amount),
  );
  const evidence = inferred('supposed');
  const pod: FormPod = {
    key: PLANNED,
    evidence,
    app: '',
    name,
    colour: colourOfName(trace, name) ?? nextAppColour(trace),
    state: 'starting',
    isOutdated: false,
    isSubject: false,
  };
  return [{ id: PLANNED, evidence, pod, note: t('form.memory.planned'), used: 0, demand, request, limit }];
}
