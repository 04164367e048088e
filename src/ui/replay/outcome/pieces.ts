/** What both arrangements of the Outcome are made of: trails, the components' panels and the verdict. */
import { memoizeByIdentity, memoizeRecent } from '../../../base/collections/memo.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { type Cited } from '../../../protocol/evidence.ts';
import { addsEphemeral, ephemeralOf } from '../../cluster-model/objects/ephemeral.ts';
import { isOffAt } from '../../cluster-model/objects/machines.ts';
import {
  type Box,
  type BoxOptions,
  type Child,
  column,
  firstFitting,
  row,
  SPACER,
} from '../../diagram/box.ts';
import type { Surface } from '../../diagram/frame.ts';
import type { Point } from '../../diagram/geometry.ts';
import { measureText } from '../../diagram/measure-text.ts';
import { outcomeMark } from '../../forms/parts/marks.ts';
import type { Translate } from '../../kit/i18n.ts';
import {
  bold,
  GROUND,
  icon,
  INK,
  inkOf,
  LINE,
  type Scale,
  SMALL,
  surface,
  tint,
  TONES,
  word,
} from '../../shapes/basics.ts';
import { OVERFLOW_ID, type Sketch } from '../../shapes/sketch.ts';
import { panelPaint } from '../../shapes/things/panel.ts';
import { blockLook, podId, type PodLook, podTarget } from '../../shapes/things/pod.ts';
import { spanOf } from '../../shapes/timing.ts';
import { trailLabel, verbLabel } from '../../shapes/trail-label.ts';
import { hasEverStarted } from '../../story/poses/fields.ts';
import { podStateOf } from '../../story/poses/nodes.ts';
import { Health } from '../parts/health.ts';
import { linesBox } from '../parts/lines-box.ts';
import { evidenceOfMessages, nodeOfMessage } from './messages.ts';
import type { Hop, Path, Stage } from './path.ts';
import { distinct, finalEvidenceOf, isSame, latestOf, releasedPodsOf, type Result, uidOf } from './result.ts';
import type { Slot } from './entry.ts';
import { moreCount } from './siblings.ts';
import { podStatusOf } from './slots.ts';
import type { Verdict, VerdictKind } from './verdict.ts';

export interface Conclusion extends Result {
  readonly path: Path;
  readonly verdict: Verdict;
}

export interface Outcome extends Conclusion {
  readonly slots: readonly Slot[];
  /** On the nodes, only a Pod with a problem has its name. */
  readonly hasNamelessPods?: boolean;
}

export interface NodePod extends PodLook, KeyedObject, Cited {
  /** Its key, and also its UID if another Pod has had the same name. */
  readonly id: string;
  readonly status: string;
  /** Its status says only that it runs. */
  readonly isRoutine?: boolean;
  /** Its record is deleted. A Pod on a machine that is off looks the same, but has a record. */
  readonly isGone?: boolean;
  readonly app?: string;
}

const COLOURS: Readonly<Record<VerdictKind, string>> = {
  succeeded: TONES.good,
  failed: TONES.bad,
  waiting: TONES.warning,
  ongoing: 'var(--st-pending)',
};

const VERDICT_CUE = 0.89;
/** From this width on, a stacked Outcome has room for a button beside the verdict. */
const BESIDE_FROM = 760;

export const spanOfHop = ({ index }: Hop, { path }: Outcome): readonly [number, number] =>
  spanOf(index, path.count);

export const hopId = ({ index, slot, isFork }: Hop): string => `hop:${index}:${isFork ? '' : slot}:`;

const hopsOf = ({ stages }: Path): readonly Hop[] => stages.flatMap(({ hops }) => hops);

/** How many numbered hops come before this turn. A watch only announces the write before it, and has no number. */
const numbersBefore = (turn: number, path: Path): number =>
  new Set(hopsOf(path).flatMap(({ kind, index }) => (kind !== 'watch' && index < turn ? index : []))).size;

/** The first watch says what the dotted lines are. */
export const isLabelled = (hop: Hop, { path }: Outcome): boolean =>
  hop.kind !== 'watch' || hop.index === hopsOf(path).find(({ kind }) => kind === 'watch')?.index;

export function hopLabel(hop: Hop, outcome: Outcome, scale: Scale): Box {
  const branches = hop.isFork ? hopsOf(outcome.path).filter(({ isFork }) => isFork) : [hop];
  const evidence = evidenceOfMessages(branches.flatMap(({ messages }) => messages));
  return {
    ...(hop.kind === 'watch' || hop.isAside
      ? verbLabel(hop.verb, hop.colour, scale.label, evidence)
      : trailLabel(numbersBefore(hop.index, outcome.path), hop.verb, hop.colour, scale, evidence)),
    cue: spanOfHop(hop, outcome)[0],
  };
}

/** Records that the story has left alone appear with the last write, which refers to them. */
export function cueOfSlot({ hops, entries }: Slot, outcome: Outcome): number {
  const writes = hopsOf(outcome.path).filter(({ kind }) => kind === 'write');
  const hop = hops[0] ?? (entries.every(({ isUnwritten }) => isUnwritten) ? writes.at(-1) : undefined);
  return hop ? spanOfHop(hop, outcome)[1] : VERDICT_CUE;
}

/** A place along the path: a line, or a stage or a slot that has none. */
export interface Station {
  readonly stage?: Stage;
  readonly hop?: Hop;
  /** An index, or -1. */
  readonly slot: number;
}

export function stationsOf(stages: readonly Stage[], slots: readonly Slot[]): readonly Station[] {
  const bare = (slot: number) => (slots[slot]?.hops.length === 0 ? [{ slot }] : []);
  const path = stages.flatMap((stage): readonly Station[] => {
    const lines = stage.hops.filter(({ kind }) => kind !== 'local');
    const stationOf = (hop: Hop) => ({ stage, hop, slot: slots.findIndex(({ hops }) => hops.includes(hop)) });
    return lines.length > 0 ? lines.map(stationOf) : [{ stage, slot: -1 }];
  });
  return [...bare(0), ...path, ...bare(slots.length - 1)];
}

/** Work on a node has little room. */
export const workLabel = (hop: Hop, width: number, outcome: Outcome, scale: Scale): Box =>
  firstFitting([scale, { ...scale, subject: 13, label: 13 }], { width }, (one) =>
    hopLabel(hop, outcome, one),
  );

export interface Line {
  readonly points: readonly Point[];
  /** Where it passes kube-apiserver. */
  readonly junction?: Point;
  /** Tells the branches of one hop apart. */
  readonly branch?: string;
}

/** The part of a hop that takes place on one node. */
export const onNode = (hop: Hop, name: string): Hop => ({
  ...hop,
  messages: hop.messages.filter((message) => nodeOfMessage(message) === name),
});

export function drawLine(
  sketch: Sketch,
  hop: Hop,
  outcome: Outcome,
  { points, junction, branch = '' }: Line,
): void {
  sketch.wire(hopId(hop) + (hop.isFork ? hop.slot : branch), points, {
    colour: hop.colour,
    width: 3,
    evidence: evidenceOfMessages(hop.messages),
    isDotted: hop.kind === 'watch',
    span: spanOfHop(hop, outcome),
    ...(junction && { junction }),
  });
}

function verdictMark(kind: VerdictKind, size: number): Box {
  if (kind === 'succeeded' || kind === 'failed') return outcomeMark(kind === 'succeeded', size);
  return icon(kind === 'waiting' ? 'warning' : 'more', size, COLOURS[kind]);
}

/** A component that is down is red, as in the story of its fault, although the command only waits. */
const stopKindOf = ({ isDown }: Stage, { verdict }: Outcome): VerdictKind =>
  isDown ? 'failed' : verdict.kind;

export function stagePaint(stage: Stage, outcome: Outcome): Surface {
  const { isStop } = stage;
  const kind = stopKindOf(stage, outcome);
  return {
    ...panelPaint({}),
    radius: 10,
    ...(isStop && { stroke: COLOURS[kind], strokeWidth: 2.5, fill: tint(COLOURS[kind], 0.06) }),
  };
}

/** What is left on its node of a Pod whose record has gone. A forced deletion does not wait for its containers. */
function remainsOf(pod: KeyedObject, { cluster, writes, t }: Outcome): Pick<NodePod, 'state' | 'status'> {
  const versions = [pod, ...writes.filter((write) => isSame(write, pod))].map(({ object }) => object as Pod);
  const [health, last] = [new Health(cluster.trace, cluster.us), versions.at(-1) as Pod];
  if (health.runs(pod.key, last) || health.isStopping(pod.key, last))
    return { state: 'terminating', status: t('replay.outcome.stillRunning') };
  const status = t(versions.some(hasEverStarted) ? 'replay.outcome.stopped' : 'replay.outcome.neverStarted');
  return { state: 'off', status };
}

function finalPodsOf(stage: Stage | undefined, outcome: Outcome): readonly NodePod[] {
  const { cluster } = outcome;
  const rankOf = (pod: NodePod) =>
    Number(pod.isGone === true) -
    Number(pod.state === 'failing') -
    Number(isSame(pod, outcome.verdict.trouble));
  const all = distinct([...(stage?.pods ?? []), ...releasedPodsOf(outcome), ...outcome.path.kept]);
  const idOf = (pod: KeyedObject) =>
    all.some((one) => one.key === pod.key && !isSame(one, pod)) ? `${pod.key}:${uidOf(pod)}` : pod.key;
  return all
    .map(({ key, object }): NodePod => {
      const [pod, colour] = [latestOf({ key, object }, cluster) as Pod | undefined, cluster.colourOf(object)];
      const evidence = finalEvidenceOf({ key, object }, outcome);
      const id = idOf({ key, object });
      if (pod === undefined)
        return { id, key, object, evidence, colour, ...remainsOf({ key, object }, outcome), isGone: true };
      const { value, tone } = podStatusOf(key, pod, outcome);
      const added = ephemeralOf(pod);
      const isDebugged = added && outcome.writes.some(addsEphemeral);
      const status = isDebugged ? `+ ${added.name}` : value;
      const state = tone === 'bad' ? 'failing' : podStateOf(pod);
      const isOff = state === 'ready' && isOffAt(cluster.trace, cluster.us, pod.spec.nodeName ?? '');
      return {
        id,
        key,
        object: pod,
        evidence,
        colour,
        state: isOff ? 'off' : state,
        status,
        isRoutine: state === 'ready' && !isDebugged,
      };
    })
    .toSorted((a, b) => rankOf(a) - rankOf(b));
}

/** A layout asks once for each node of each arrangement that it tries. */
const podsByStage = memoizeByIdentity((outcome: Outcome) =>
  memoizeRecent(2, (stage: Stage | undefined) => finalPodsOf(stage, outcome)),
);

/** The Pods that a kubelet's turn is about and those that were left alone, as they end up. The troubled one is first. */
export const podsOf = (stage: Stage | undefined, outcome: Outcome): readonly NodePod[] =>
  podsByStage(outcome)(stage);

/** Its ID differs from the steps', so that it appears again when its kubelet starts it. */
export const podOptions = ({ id, key, isGone, status, evidence }: NodePod): BoxOptions => ({
  id: `${podId(id)}:outcome`,
  evidence,
  ...(!isGone && { target: podTarget(key, status) }),
});

export function blocksBox(pods: readonly NodePod[], size: number, width: number): Child {
  const max = Math.floor((width + 4) / (size * 1.2 + 4));
  const shown = pods.slice(0, pods.length > max ? Math.max(1, max - 1) : max);
  const block = (pod: NodePod) =>
    row({
      ...podOptions(pod),
      width: size * 1.2,
      height: size,
      paint: { ...blockLook(pod, pod.colour).paint, radius: 4 },
    });
  return (
    pods.length > 0 &&
    row(
      { gap: 4 },
      ...shown.map(block),
      shown.length < pods.length && moreCount(pods.slice(shown.length), 13),
    )
  );
}

export const noteColourOf = (stage: Stage, outcome: Outcome): string =>
  inkOf(stage.isStop ? COLOURS[stopKindOf(stage, outcome)] : (stage.hops.at(-1)?.colour ?? TONES.plain));

export const stopMark = (stage: Stage, outcome: Outcome, size: number): Child =>
  stage.isStop === true && { ...verdictMark(stopKindOf(stage, outcome), size), cue: VERDICT_CUE };

const othersOf = ({ path: { others }, t }: Conclusion): string =>
  others ? t('replay.outcome.othersNamed', { names: others.names.join(t('replay.outcome.list')) }) : '';

export function diagnoseBox(key: string, size: number, t: Translate): Box {
  const label = t('shell.diagnose');
  return row(
    {
      id: 'diagnose',
      gap: 6,
      padding: [4, 12],
      paint: surface(INK, { radius: 9 }),
      target: { kind: 'diagnosis', id: key, label },
    },
    icon('search', size, GROUND),
    bold(label, size, GROUND),
  );
}

const diagnoseButton = ({ verdict: { diagnosed }, t }: Conclusion, size: number): Child =>
  diagnosed !== undefined && diagnoseBox(diagnosed, size, t);

function loopBox({ path, t }: Conclusion, size: number): Child {
  if (path.loop === undefined) return false;
  const numbers = { from: numbersBefore(path.loop, path) + 1, to: numbersBefore(path.count, path) };
  return row(
    { gap: 5 },
    icon('controllers', size, 'var(--t2)'),
    bold(t('replay.outcome.repeat', numbers), size, 'var(--t2)'),
  );
}

export const standInBox = (t: Translate): Box =>
  row(
    { padding: [1, 8], paint: surface(GROUND, { stroke: LINE, radius: 10 }) },
    word(t('replay.outcome.standInImage'), SMALL.label, 'var(--t2)'),
  );

/** Beside the headline, they are stacked to leave it more room. */
function asidesBox(outcome: Conclusion, size: number, isNarrow: boolean): Child {
  const tag = outcome.verdict.hasStandIn === true && standInBox(outcome.t);
  const loop = loopBox(outcome, size);
  if (!tag || !loop) return tag || loop;
  return isNarrow ? row({ gap: 10 }, tag, loop) : column({ gap: 2, align: 'end' }, tag, loop);
}

/** On a narrow canvas, everything is below the headline, and it also names the components that have no panel. */
export function verdictBox(outcome: Conclusion, width: number, { scale, isNarrow }: Sketch): Box {
  const { verdict } = outcome;
  const colour = COLOURS[verdict.kind];
  const [size, small] = isNarrow ? [Math.min(16, scale.subject), 13] : [scale.subject, scale.label];
  const end = diagnoseButton(outcome, small) || asidesBox(outcome, small, isNarrow);
  const isBeside = !isNarrow || width >= BESIDE_FROM;
  const room = width - size * 1.2 - 32 - (end && isBeside ? end.width + 16 : 0);
  const lines = (content: string, style: Parameters<typeof linesBox>[2], max: number) =>
    content !== '' && linesBox(content, room, style, { align: 'start', max });
  const isLong = measureText(verdict.headline, { size, isBold: true }) > room;
  const messageSize =
    [small, 14].find((one) => one <= small && measureText(verdict.message, { size: one }) < room * 1.7) ?? 13;
  const texts = [
    lines(
      verdict.headline,
      { size: isLong ? Math.max(small, Math.round(size * 0.87)) : size, colour: inkOf(colour), isBold: true },
      3,
    ),
    lines(verdict.message, { size: messageSize }, isNarrow ? 4 : 3),
  ];
  const inline = row({ gap: 10 }, ...texts);
  return row(
    {
      id: 'verdict',
      evidence: verdict.evidence,
      gap: 8,
      padding: [isNarrow ? 4 : 6, 12],
      cue: VERDICT_CUE,
      paint: surface(tint(colour, 0.12), { stroke: colour, strokeWidth: 1.6, radius: 12 }),
    },
    verdictMark(verdict.kind, size * 1.2),
    column(
      { align: 'start' },
      ...(inline.width <= room ? [inline] : texts),
      isNarrow && lines(othersOf(outcome), { size: small, colour: 'var(--t2)' }, 2),
      !isBeside && end,
    ),
    ...(end && isBeside ? [SPACER, end] : []),
  );
}

/** Makes this scale fail, so that the next one is tried. */
export function overflow(sketch: Sketch): void {
  sketch.fill(row({ id: OVERFLOW_ID, width: sketch.area.width + 1 }));
}
