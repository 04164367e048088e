/** The history that etcd v3 keeps and that v2 would keep, and the watch cache that depends on it. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import { isSystemObject } from '../../../../kube/relations/app.ts';
import { citeMembers, memberAt } from './members.ts';
import type { HopEvent, TraceEvent } from '../../../../protocol/trace.ts';
import { lastHop, nextHop } from '../../../trace/hop-search.ts';
import { citePod } from '../../../cluster-model/pods/pod-evidence.ts';
import {
  type Cited,
  counted,
  type Evidence,
  inferred,
  observedAll,
  stateOf,
} from '../../../../protocol/evidence.ts';
import type { PartId } from '../../../../protocol/ids.ts';
import { type Box, column, row } from '../../../diagram/box.ts';
import { glide, ramp } from '../../../diagram/easing.ts';
import { bottomOf, inflate, lerp, point, type Rect, rect, rightOf } from '../../../diagram/geometry.ts';
import { APISERVER, ETCD } from '../../../cluster-model/components/topology.ts';
import { viewStateDetailOf } from '../../../cluster-model/components/view-state-detail.ts';
import {
  bold,
  centred,
  icon,
  INK,
  inkOf,
  LINE,
  paragraph,
  QUIET,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { outcomeMark, statusBox } from '../../parts/marks.ts';
import { etcdPanel, panel, titleRow } from '../../parts/panels.ts';
import type { Reading } from './declaration.ts';
import { ANCHORS, type Drawing, type Sketch } from '../../../shapes/sketch.ts';
import { type History, historyAt, V2_HISTORY_SIZE } from './history.ts';
import { drawArrow, NOW, pillBox, tagBox, WELL } from './pieces.ts';

const KEPT = 'var(--w-etcd)';
const DOTS_MAX = 100;

/** The axis has room for more than v2's whole history, also before that is full. */
const lengthOf = ({ revision }: History): number => Math.max(revision, V2_HISTORY_SIZE * 1.4) * 1.02;

interface State extends History {
  /** The user's Pods, in etcd and in the server's watch cache. */
  readonly stored: number;
  readonly cached: number;
  readonly pods: readonly Cited[];
}

interface Chart {
  readonly sketch: Sketch;
  readonly reading: Reading;
  readonly from: State;
  readonly to: State;
  readonly progress: number;
  /** The server has listed everything again, and started a new watch. */
  readonly hasListed: boolean;
  /** The members' states. */
  readonly stores: Evidence | undefined;
  /** What etcd has last sent to the server. */
  readonly stream: Evidence | undefined;
  readonly left: number;
  readonly right: number;
  readonly blend: (valueOf: (one: State) => number) => number;
  readonly xOf: (revision: number) => number;
}

const replayedOf = ({ from, to, progress }: Chart): number =>
  to.watch?.isBack ? (from.watch?.isBack ? 1 : glide(progress, 0.1, 0.8)) : 0;

/** The cluster runs no etcd v2. */
const citeStore = ({ stores }: Chart, store: 'v2' | 'v3'): Evidence | undefined =>
  store === 'v2' ? inferred('illustration', [stores]) : stores;

function drawBlocks(chart: Chart, store: string, bar: Rect, discarded: number): void {
  const { sketch, to, xOf } = chart;
  const [revision, size] = [
    chart.blend((one) => one.revision),
    25 * Math.ceil(lengthOf(to) / (sketch.isNarrow ? 700 : 1500)),
  ];
  const missedFrom =
    to.watch && !chart.hasListed && (!to.watch.isBack || to.watch.revision < discarded)
      ? to.watch.revision
      : Number.POSITIVE_INFINITY;
  for (let first = 0; first < revision; first += size) {
    const [isMissed, isKept] = [first + size / 2 > missedFrom, first + size / 2 > discarded];
    const colour = isMissed ? TONES.warning : KEPT;
    const paint = isKept
      ? surface(tint(colour, 0.45), { stroke: colour, radius: 3 })
      : surface('none', { stroke: isMissed ? TONES.bad : 'var(--line3)', radius: 3, isDashed: true });
    const width = Math.max(1, xOf(Math.min(revision, first + size)) - xOf(first) - 4);
    sketch.paint(`${store}:${first}`, paint, rect(xOf(first) + 2, bar.y + 5, width, bar.height - 10));
  }
}

/** Whether the watch can resume from this store. */
function drawVerdict(chart: Chart, store: 'v2' | 'v3', bar: Rect, discarded: number): void {
  const {
    sketch,
    to: { watch },
    xOf,
    reading: { t },
  } = chart;
  const replayed = replayedOf(chart);
  if (watch === undefined || chart.hasListed || (watch.revision >= discarded && replayed === 0)) return;
  const [isLost, x, y] = [watch.revision < discarded, xOf(watch.revision), bar.y + bar.height / 2];
  const [colour, size] = [TONES[isLost ? 'bad' : 'good'], Math.min(sketch.scale.subject, 20)];
  const end = Math.max(isLost ? x + size * 3 : xOf(chart.blend((one) => one.revision)), x + 16);
  drawArrow(sketch, `resume:${store}`, [point(x, y), point(end, y)], {
    share: replayed,
    evidence: citeStore(chart, store),
    colour: isLost ? colour : INK,
  });
  const lost = t(replayed > 0.5 ? `raft.rejects.${store}` : 'raft.lost', {
    count: Math.round(discarded - watch.revision),
  });
  const text = `${store} · ${isLost ? lost : t('raft.resumes')}`;
  const box = row(
    { gap: 4 },
    icon(isLost ? 'cross' : 'check', size, colour),
    sketch.isNarrow ? paragraph(text, size, bar.width - 30, colour) : bold(text, size, colour),
  );
  const fitsRight = x + 10 + box.width <= rightOf(bar);
  const left = sketch.isNarrow ? bar.x : fitsRight ? x + 10 : Math.max(bar.x, x - 10 - box.width);
  const evidence = citeStore(chart, store);
  sketch.place(`verdict:${store}`, { ...box, evidence }, point(left, bottomOf(bar) + 2), [0, 0]);
}

/** Where compaction has cut the history, or the changes that a question supposes. */
function drawSpans({ sketch, reading, to, xOf }: Chart, bar: Rect, discarded: number): void {
  const [{ t }, { label, subject }, x] = [reading, sketch.scale, xOf(discarded)];
  const tag = pillBox(t('raft.compacted'), INK, label);
  if (x - bar.x > tag.width + 6) {
    sketch.wire('compaction', [point(x, bar.y), point(x, bottomOf(bar))], { colour: INK, width: 3 });
    sketch.label('compaction', tag, point(x - 4, bar.y + 8), [1, 0]);
  }
  if (!reading.has('with:missed')) return;
  const left = xOf(to.revision) + 4;
  const paint = surface('none', { stroke: TONES.warning, strokeWidth: 2, isDashed: true });
  sketch.fill(
    centred(
      { id: 'missed', paint, evidence: inferred('supposed') },
      bold(t('raft.wouldMiss'), sketch.isNarrow ? label : subject, TONES.warning),
    ),
    rect(left, bar.y + 5, rightOf(bar) - left - 4, bar.height - 10),
  );
}

function legendBox({ sketch: { scale }, reading: { t } }: Chart): Box {
  const paints = [
    ['received', surface(tint(KEPT, 0.45), { stroke: KEPT, radius: 3 })],
    ['missed', surface(tint(TONES.warning, 0.45), { stroke: TONES.warning, radius: 3 })],
    ['discarded', surface('none', { stroke: QUIET, radius: 3, isDashed: true })],
  ] as const;
  return row(
    { gap: scale.padding },
    ...paints.map(([name, paint]) =>
      row(
        { gap: 5 },
        row({ width: scale.label * 0.7, height: scale.subject, paint }),
        word(t(`raft.change.${name}`), scale.label, 'var(--t2)'),
      ),
    ),
  );
}

function drawStore(chart: Chart, store: 'v2' | 'v3', top: number, height: number): void {
  const {
    sketch,
    reading: { t },
    left,
    right,
    xOf,
    blend,
  } = chart;
  const { scale, area, isNarrow } = sketch;
  const bar = rect(left - 4, top, right - left + 8, height);
  const discarded =
    store === 'v3'
      ? blend((one) => one.discarded.v3)
      : Math.max(0, blend((one) => one.revision) - V2_HISTORY_SIZE);
  const name = (isNarrow ? row : column)(
    { gap: isNarrow ? 6 : 0 },
    bold(`etcd ${store}`, scale.subject),
    bold(t(`raft.medium.${store}`), scale.label, inkOf(KEPT)),
    word(t(`raft.keeps.${store}`), scale.label, 'var(--t2)'),
  );
  sketch.place(`name:${store}`, name, point(area.x + scale.padding, isNarrow ? top : top + height / 2), [
    0,
    isNarrow ? 1 : 0.5,
  ]);
  const evidence = citeStore(chart, store);
  sketch.fill(row({ id: `bar:${store}`, paint: WELL, evidence }), bar);
  drawBlocks(chart, store, bar, discarded);
  const window = rect(xOf(discarded), top, xOf(discarded + V2_HISTORY_SIZE) - xOf(discarded), height);
  if (store === 'v2') sketch.paint('window', surface('none', { stroke: INK, strokeWidth: 2.5 }), window);
  else drawSpans(chart, bar, discarded);
  drawVerdict(chart, store, bar, discarded);
}

/** One dot for each Pod. */
function podsBox(
  { sketch, reading, left, right, from, to }: Chart,
  name: string,
  count: number,
  colour: string,
): Box {
  const { scale, isNarrow, area } = sketch;
  const all = Math.max(from.stored, to.stored, from.cached, to.cached);
  const dots = Math.round(all > DOTS_MAX ? (count * DOTS_MAX) / all : count);
  const [columns, amount] = [
    DOTS_MAX / 2,
    bold(reading.t('raft.pods', { count: Math.round(count) }), scale.subject),
  ];
  const pitch = Math.min(scale.subject * 0.6, (right - left - (isNarrow ? 0 : scale.subject * 13)) / columns);
  const paint = {
    kind: 'dots',
    pitch,
    columns,
    colours: Array.from({ length: dots }, () => colour),
  } as const;
  const grid = row({ width: pitch * Math.min(columns, dots), height: pitch * 2, paint });
  const title = row(
    { width: isNarrow ? 0 : left - area.x - scale.padding - scale.gap },
    word(name, scale.label, 'var(--t2)'),
  );
  return isNarrow
    ? column({ align: 'start' }, row({ gap: scale.gap }, title, amount), grid)
    : row({ gap: scale.gap }, title, row({ width: scale.subject * 4.6 }, amount), grid);
}

function drawWatch(chart: Chart, etcd: Rect, server: Rect): void {
  const {
    sketch,
    hasListed,
    to: { watch, discarded },
    reading: { t },
  } = chart;
  const x = (chart.left + chart.right) / 2 - (sketch.isNarrow ? sketch.area.width / 3 : 0);
  const [points, y] = [[point(x, bottomOf(etcd)), point(x, server.y)], (bottomOf(etcd) + server.y) / 2];
  const isCanceled = watch !== undefined && watch.revision < discarded.v3;
  const state = !watch
    ? 'watching'
    : !watch.isBack
      ? 'cutOff'
      : hasListed
        ? 'list'
        : isCanceled
          ? 'canceled'
          : 'replay';
  const isBroken = state === 'cutOff';
  const colour = isBroken || state === 'canceled' ? TONES.bad : watch ? TONES.good : QUIET;
  const evidence = isBroken ? undefined : chart.stream;
  sketch.wire('watch', points, { colour, width: 3, evidence, isDotted: isBroken });
  if (!sketch.isNarrow)
    sketch.place('legend', legendBox(chart), point(etcd.x + sketch.scale.padding, y), ANCHORS.left);
  if (isBroken) sketch.label('watch:cut', outcomeMark(false, sketch.scale.subject), point(x, y));
  sketch.label(
    'watch:state',
    { ...pillBox(t(`raft.${state}`), colour, sketch.scale.label), evidence },
    point(x + sketch.scale.subject, y),
    ANCHORS.left,
  );
}

function drawMarks(
  { sketch, reading: { t }, to: { watch }, blend, xOf, right, hasListed }: Chart,
  top: number,
  bottom: number,
): void {
  const size = Math.min(sketch.scale.subject, 20);
  const revision = blend((one) => one.revision);
  const now = bold(t('raft.revision', { revision: Math.round(revision) }), sketch.scale.label);
  const y = top - (sketch.isNarrow ? size * 1.4 : 0);
  if (!hasListed || !watch)
    sketch.place('revision', now, point(Math.min(xOf(revision) + 6, right - now.width), y - 2), [0, 1]);
  if (watch === undefined) return;
  const [x, tag, tagY] = [
    xOf(hasListed ? revision : watch.revision),
    tagBox(
      hasListed
        ? t('raft.newWatch', { revision: Math.round(revision) })
        : t('raft.watch', { revision: watch.revision }),
      size,
    ),
    y - size * 1.4,
  ];
  sketch.wire('interrupted', [point(x, sketch.isNarrow ? top : tagY), point(x, bottom)], {
    colour: NOW,
    width: 3.5,
  });
  sketch.place('interrupted', tag, point(Math.min(x - 1.75, right - tag.width), tagY), [0, 1]);
}

function statesOf({ trace, sinceUs, us, topology, subjects }: Reading, members: readonly PartId[]) {
  const server =
    historyAt(trace, members, us).watch?.server ??
    subjects.find((key) => key.startsWith(`${APISERVER}/`)) ??
    topology.components.find(({ id }) => id === APISERVER)?.parts.at(-1) ??
    '';
  const stateAt = (atUs: number): State => {
    const pods = trace.objectsAt(atUs, 'pods/');
    const system = pods.filter(({ object }) => isSystemObject(object as KubeObject)).length;
    const cache = viewStateDetailOf(trace.viewStateAt(server, atUs), 'kube-apiserver')?.caches.find(
      ({ resource }) => resource === 'pods',
    );
    return {
      ...historyAt(trace, members, atUs),
      stored: pods.length - system,
      pods: pods
        .map(({ object }) => object as KubeObject)
        .filter((pod) => !isSystemObject(pod))
        .map(citePod),
      cached: Math.max(0, (cache?.objects ?? 0) - system),
    };
  };
  return { server, from: stateAt(sinceUs), to: stateAt(us) };
}

const STREAM_SPAN_IN_SECONDS = 60;

/** The response to the server's list, the end of its watch, the first event that it had missed, or else the latest. */
function streamOf(
  { trace, us }: Reading,
  server: PartId,
  { watch, discarded }: History,
  list: TraceEvent | undefined,
): Evidence | undefined {
  const last = (test: (hop: HopEvent) => boolean) =>
    lastHop(
      trace,
      us,
      STREAM_SPAN_IN_SECONDS,
      (hop) => hop.wire === 'etcd' && hop.to === server && test(hop),
    );
  if (list) return observedAll([last(({ exchange }) => exchange === list.id)]);
  if (watch && watch.revision < discarded.v3) return observedAll([last(({ verb }) => verb === 'canceled')]);
  if (watch) {
    const healing = trace.faultHistory.findLast(
      ({ atUs }, i, all) =>
        atUs < us &&
        all[i - 1]?.faults.some(({ fault }) => fault.kind === 'isolate' && fault.part === server),
    );
    return observedAll([
      nextHop(
        trace,
        healing,
        us,
        ({ wire, role, to }) => wire === 'etcd' && role === 'event' && to === server,
      ),
    ]);
  }
  return observedAll([
    last(({ role, subject }) => role === 'event' && subject.startsWith('pods/')) ??
      last(({ role }) => role === 'event'),
  ]);
}

export function revisionsDrawing(reading: Reading, members: readonly PartId[], hasV2: boolean): Drawing {
  const { trace, t, sinceUs, us, subjects, cluster } = reading;
  const { server, from, to } = statesOf(reading, members);
  const list = trace
    .eventsBetween(sinceUs - 1, us)
    .find(
      (event) =>
        event.kind === 'hop' &&
        event.from === server &&
        event.verb === 'Range' &&
        event.label.includes('/registry/pods/'),
    );
  const stores = citeMembers(members.map((id) => memberAt(trace, id, us)));
  const stream = streamOf(reading, server, to, list);
  const pod = cluster.index.list('pods').find(({ object }) => !isSystemObject(object));
  const colour = pod ? cluster.colourOf(pod.object) : LINE;
  const keys = [ETCD, 'raft:v3', ...(hasV2 ? ['raft:v2'] : []), ...(to.watch ? ['raft:watch'] : [])].filter(
    (key) => subjects.includes(key) || reading.keys.some((view) => key === `raft:${view}`),
  );
  return (sketch) => {
    const { area, scale, isNarrow } = sketch;
    const [unit, progress] = [scale.subject, sketch.play()];
    const [left, right] = [
      area.x + (isNarrow ? scale.padding + 4 : unit * 8.4),
      rightOf(area) - scale.padding - 4,
    ];
    const blend: Chart['blend'] = (valueOf) => lerp(valueOf(from), valueOf(to), glide(progress, 0, 0.8));
    const length = lerp(lengthOf(from), lengthOf(to), glide(progress, 0, 0.4));
    const chart: Chart = {
      sketch,
      reading,
      from,
      to,
      progress,
      hasListed: list !== undefined,
      stores,
      stream,
      left,
      right,
      blend,
      xOf: (value) => lerp(left, right, value / length),
    };
    const isStale = to.watch !== undefined && to.cached !== to.stored;
    const cache = panel(
      {
        id: 'apiserver',
        gap: 0,
        padding: [scale.gap, scale.padding],
        isBroken: to.watch?.isBack === false,
        target: { kind: 'part', id: server, label: server, keys: [APISERVER, server] },
      },
      scale,
      titleRow('apiserver', server, scale),
      row(
        { gap: scale.padding, evidence: stateOf(server) },
        podsBox(chart, t('raft.cache'), lerp(from.cached, to.cached, ramp(progress, 0.3, 0.9)), colour),
        isStale && !isNarrow && statusBox({ text: t('raft.stale'), tone: 'bad' }, scale),
      ),
    );
    const etcd = rect(area.x, area.y, area.width, area.height - cache.height - unit * 1.9);
    const stored = podsBox(
      chart,
      t('raft.stored'),
      blend((one) => one.stored),
      colour,
    );
    sketch.fill(
      etcdPanel(
        scale,
        {
          // With larger text, a phone would have no room for the bars.
          width: unit * 22,
          padding: [scale.gap, scale.padding],
          target: { kind: 'group', id: ETCD, label: ETCD, keys },
        },
        row({ grow: 1 }),
        { ...stored, evidence: counted(to.pods) },
      ),
      etcd,
    );
    const top = etcd.y + unit * (isNarrow ? 6.4 : 3);
    const pitch =
      (bottomOf(inflate(etcd, -scale.gap)) - stored.height - top + (isNarrow ? unit * 1.4 : 0)) /
      (hasV2 ? 2 : 1);
    const height = Math.min(unit * 8, pitch - unit * (isNarrow ? 4.6 : 1.5));
    if (hasV2) drawStore(chart, 'v2', top, height);
    drawStore(chart, 'v3', top + (hasV2 ? pitch : 0), height);
    drawMarks(chart, top, top + (hasV2 && !isNarrow ? pitch : 0) + height);
    drawWatch(chart, etcd, sketch.fill(cache, rect(area.x, bottomOf(area) - cache.height, area.width, 0)));
  };
}
