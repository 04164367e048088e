/** What one kubelet has known about each of its Pods over time, indexed from its view states. */
import { jsonChange } from '../../../base/encoding/json-change.ts';
import type { KubeletDetail, PodRow, ViewState } from '../../../protocol/view-state.ts';
import { lastUpTo } from '../sorted-index.ts';
import type { TraceWindow } from '../trace-window.ts';

export interface PodSample {
  readonly atUs: number;
  /** In an absence, the last row before it. */
  readonly row: PodRow;
  readonly pullBackoff: KubeletDetail['pullBackoffs'][number] | undefined;
  /** `unobserved`: the kubelet is stopped or has not listed its Pods again yet. */
  readonly presence: 'present' | 'unobserved' | 'gone';
}

/** The samples of one Pod UID, oldest first. */
export type PodHistory = readonly [PodSample, ...PodSample[]];

interface Index {
  readonly cuts: number;
  version: number;
  untilUs: number;
  readonly pods: Map<string, [PodSample, ...PodSample[]]>;
  /** The UIDs that are not gone. */
  readonly live: Set<string>;
}

const indexes = new WeakMap<TraceWindow, Map<string, Index>>();

export const timeOf = ({ atUs }: { readonly atUs: number }): number => atUs;

function record(index: Index, sample: PodSample): void {
  const { uid } = sample.row;
  const samples = index.pods.get(uid);
  const last = samples?.at(-1);
  if (sample.presence === 'gone') index.live.delete(uid);
  else index.live.add(uid);
  if (samples === undefined || last === undefined) index.pods.set(uid, [sample]);
  else if (jsonChange({ ...last, atUs: sample.atUs }, sample) !== undefined) samples.push(sample);
}

function add(index: Index, atUs: number, { detail, status }: ViewState): void {
  const { pods = [], pullBackoffs = [] } = detail.kind === 'kubelet' && status !== 'stopped' ? detail : {};
  const listed = new Set(pods.map(({ uid }) => uid));
  for (const uid of index.live) {
    const last = index.pods.get(uid)?.at(-1);
    if (last === undefined || listed.has(uid)) continue;
    const isGone = status !== 'stopped' && (last.presence === 'present' || last.row.worker === 'Finished');
    record(index, { ...last, atUs, presence: isGone ? 'gone' : 'unobserved' });
  }
  for (const row of pods) {
    const pullBackoff = pullBackoffs.findLast(({ key }) => key.startsWith(row.uid));
    record(index, { atUs, row, pullBackoff, presence: 'present' });
  }
  index.untilUs = atUs;
}

function indexOf(trace: TraceWindow, kubelet: string): Index {
  const byPart = indexes.get(trace) ?? new Map<string, Index>();
  indexes.set(trace, byPart);
  let index = byPart.get(kubelet);
  if (index?.cuts !== trace.cuts) {
    index = { cuts: trace.cuts, version: -1, untilUs: 0, pods: new Map(), live: new Set() };
    byPart.set(kubelet, index);
  }
  if (index.version !== trace.version)
    for (const { atUs, viewState } of trace.viewStatesFrom(kubelet, index.untilUs))
      add(index, atUs, viewState);
  index.version = trace.version;
  return index;
}

export const sampleAt = (history: PodHistory, us: number): PodSample =>
  lastUpTo(history, us, timeOf) ?? history[0];

/** The Pods that the kubelet has had up to an instant, oldest first. Histories may extend past that instant. */
export function podHistories(trace: TraceWindow, kubelet: string, us: number): readonly PodHistory[] {
  return [...indexOf(trace, kubelet).pods.values()].filter(([first]) => first.atUs <= us);
}

export const podKeyOf = ([first]: PodHistory): string => `pods/${first.row.key}`;

/** For this long, a deleted Pod may be the one that the view opens with. */
const GONE_SHOWN_IN_US = 60_000_000;

/** The newest Pod with the first of the wanted keys that the node has had, else the one that changed last. */
export function pickPod(
  histories: readonly PodHistory[],
  wanted: readonly string[],
  us: number,
): PodHistory | undefined {
  for (const key of wanted) {
    const named = histories.filter((history) => podKeyOf(history) === key);
    // A static Pod whose manifest is reverted gets its earlier UID back, so the last history may be gone.
    const found = named.findLast((history) => sampleAt(history, us).presence !== 'gone') ?? named.at(-1);
    if (found !== undefined) return found;
  }
  const changedAtUs = (history: PodHistory) => sampleAt(history, us).atUs;
  const isLongGone = (history: PodHistory) =>
    sampleAt(history, us).presence === 'gone' && us - changedAtUs(history) > GONE_SHOWN_IN_US;
  const own = histories.filter(
    (history) => !history[0].row.key.startsWith('kube-system/') && !isLongGone(history),
  );
  return (own.length > 0 ? own : histories).toSorted((a, b) => changedAtUs(a) - changedAtUs(b)).at(-1);
}
