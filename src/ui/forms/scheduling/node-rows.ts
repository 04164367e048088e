/** The nodes, one below the other: a track of Pods, with the barriers above it and the labels and verdict below. */
import { type Box, type Child, column, firstFitting, row } from '../../diagram/box.ts';
import { clamp, type Size } from '../../diagram/geometry.ts';
import type { Translate } from '../../kit/i18n.ts';
import { cardOfNode } from '../../cluster-model/components/topology.ts';
import type { DecisionView } from '../../shapes/poses/close-up-pose.ts';
import {
  bold,
  centred,
  code,
  icon,
  INK,
  QUIET,
  type Scale,
  SMALL,
  surface,
  tint,
  TONES,
  word,
} from '../../shapes/basics.ts';
import { verdictLine } from '../../shapes/scheduling/candidates.ts';
import { barrierPaint, marksBox, POST_WIDTH, postBox } from '../../shapes/nodes/marks.ts';
import { scoreBar } from '../../shapes/scheduling/scores.ts';
import { ghostBox, OVERFLOW_SURFACE, WELL_SURFACE } from '../../shapes/nodes/track.ts';
import { nodeShape, nodeTarget, nodeTitle } from '../../shapes/things/node.ts';
import { outcomeMark } from '../parts/marks.ts';
import { foldPods, morePods } from '../parts/pods.ts';
import type { Ghost, NodeRow } from './read-nodes.ts';
import type { PodTile } from './read-placement.ts';
import { tileBox } from './tile.ts';

const INSET = 4;
const TRIED_CUE = 0.32;
const VERDICT_CUE = 0.45;
const TILES_MAX = 12;

export interface RowStyle extends Size {
  readonly scale: Scale;
  readonly t: Translate;
  readonly verdicts: DecisionView | undefined;
  /** What the longest track stands for, or 0 if it has `slotCount` equal places. */
  readonly trackInMilliCpu: number;
  readonly slotCount: number;
  /** The share of the width behind the track, for what overflows, is barred or has left. */
  readonly outsideShare: number;
  readonly hasFoot: boolean;
}

export const labelsId = (node: string): string => `labels:${node}`;

/** One place stays free, so that no node looks full. */
export const slotCountOf = (rows: readonly NodeRow[], least: number): number =>
  clamp(Math.max(...rows.map(({ pods }) => pods.length + 1)), least, TILES_MAX);

const slot = (width: number, build: (inner: number) => Box): Box =>
  centred({ width }, build(Math.max(width / 2, width - INSET)));

const colourOf = ({ kind, colour }: Ghost, overflows: boolean): string =>
  kind === 'refused' && !overflows ? TONES.bad : colour || QUIET;

function outsideBox({ name, ghost, gone }: NodeRow, size: Size, { scale, t }: RowStyle): Child {
  if (size.width < 40) return false;
  if (ghost?.kind !== 'barred')
    return gone && row({}, row({ width: 10 }), tileBox(gone, { ...size, width: size.width - 10 }, scale, t));
  const mark = outcomeMark(false, scale.label * 1.2);
  const own = { ...size, width: size.width - mark.width - 4 };
  const box = {
    ...ghostBox(`barred:${name}`, ghost.colour && ghost.name, TONES.bad, own, scale),
    evidence: ghost.evidence,
  };
  const words = [scale.label, SMALL.label].map((one) => bold(ghost.name, one, TONES.bad));
  const wrapped = centred({}, ...ghost.name.split(' ').map((part) => bold(part, SMALL.label, TONES.bad)));
  const label = firstFitting([...words, wrapped, row({})], { width: own.width - 4 }, (one) => one);
  return row({ gap: 2, cue: TRIED_CUE }, row({}), mark, ghost.colour ? box : { ...box, children: [label] });
}

/** The Pods, and a nominated Pod below the victims whose place it will take. */
function blocksOf(
  node: NodeRow,
  widthOf: (pod: Pick<PodTile, 'milliCpu'>) => number,
  height: number,
  style: RowStyle,
) {
  const { scale, t, trackInMilliCpu, slotCount } = style;
  const { name, ghost } = node;
  const isCrowded = trackInMilliCpu === 0 && node.pods.length > slotCount;
  const [pods, folded] = foldPods(node.pods, isCrowded ? slotCount - 1 : node.pods.length);
  const block = (pod: PodTile, own = height) =>
    slot(widthOf(pod), (width) => tileBox(pod, { width, height: own }, scale, t));
  // A slot is too narrow for the words of `morePods`.
  const more = morePods(folded, scale, t);
  const rest =
    more &&
    centred(
      { ...more, padding: 0, width: widthOf({ milliCpu: 0 }), height },
      bold(`+${folded.length}`, SMALL.label),
    );
  if (ghost?.kind !== 'nominated') return row({}, ...pods.map((pod) => block(pod)), rest);
  const half = height / 2 - 1;
  return row(
    {},
    ...pods.filter(({ state }) => state !== 'terminating').map((pod) => block(pod)),
    column(
      { gap: 2, align: 'start' },
      row(
        {},
        ...pods
          .filter(({ state }) => state === 'terminating')
          .map((pod) => block({ ...pod, name: `${pod.name} · Terminating` }, half)),
      ),
      slot(widthOf(ghost), (width) => ({
        ...ghostBox(`tried:${name}`, ghost.name, ghost.colour, { width, height: half }, scale),
        evidence: ghost.evidence,
      })),
    ),
    rest,
  );
}

/** The waves of anti-affinity, the Pod that is tried, and the barrier share the free part of the track. */
function freePart(
  node: NodeRow,
  { width, height }: Size,
  needed: number,
  overflows: boolean,
  scale: Scale,
): Box {
  const { name, ghost, barrier, repelling } = node;
  const waves = repelling === '' ? 0 : Math.min(height * 0.5, width / 4);
  const fitting = Math.min(width - waves, needed);
  const rest = width - waves - fitting;
  return row(
    {},
    waves > 0 &&
      row({
        id: `waves:${name}`,
        width: waves,
        height,
        paint: { kind: 'barrier', shape: 'waves', colour: repelling },
      }),
    ghost &&
      fitting > 2 && {
        ...ghostBox(
          `tried:${name}`,
          ghost.name,
          colourOf(ghost, overflows),
          { width: fitting, height },
          scale,
          overflows ? 2 : 6,
        ),
        evidence: ghost.evidence,
        cue: TRIED_CUE,
      },
    barrier && rest > 14 && row({ id: `barrier:${name}`, width: rest, height, paint: barrierPaint(barrier) }),
  );
}

function trackRow(node: NodeRow, { width, height }: Size, style: RowStyle): Box {
  const { name, barrier, ghost, pods, allocatableInMilliCpu, isOpen } = node;
  const { trackInMilliCpu, slotCount, outsideShare, scale } = style;
  const longest = (width - POST_WIDTH) * (1 - outsideShare) - INSET;
  const length = longest * (trackInMilliCpu > 0 ? allocatableInMilliCpu / trackInMilliCpu : 1);
  // Pods that bypass the scheduler can request more than the node has.
  const capacity = Math.max(
    1,
    allocatableInMilliCpu,
    pods.reduce((sum, { milliCpu }) => sum + milliCpu, 0),
  );
  const widthOf = ({ milliCpu }: Pick<PodTile, 'milliCpu'>) =>
    trackInMilliCpu > 0 ? (milliCpu / capacity) * length : length / slotCount;
  const inner = height - 2 * INSET;
  const blocks = blocksOf(node, widthOf, inner, style);
  const free = Math.max(0, length - blocks.width);
  const needed = ghost && !/barred|nominated/.test(ghost.kind) ? widthOf(ghost) : 0;
  const excess = trackInMilliCpu > 0 ? needed - free : 0;
  const outside = { width: width - length - INSET - POST_WIDTH, height: inner };
  const ticks = trackInMilliCpu > 0 && allocatableInMilliCpu <= 16_000 && { division: 1000 / capacity };
  return row(
    {},
    row(
      {
        id: `track:${name}`,
        width: length + INSET,
        height,
        padding: [0, INSET / 2],
        paint: { ...WELL_SURFACE, ...ticks },
      },
      blocks,
      freePart(node, { width: free, height: inner }, needed, excess > 0.5, scale),
    ),
    barrier && {
      ...postBox(isOpen && ghost?.kind !== 'barred' ? 'open' : barrier, height),
      id: `post:${name}`,
    },
    excess > 0.5
      ? centred(
          {
            ...outside,
            id: `overflow:${name}`,
            width: Math.min(excess, outside.width),
            cue: TRIED_CUE,
            paint: OVERFLOW_SURFACE,
          },
          excess > outside.width + 1 && icon('more', Math.min(outside.width, inner * 0.6), INK),
        )
      : outsideBox(node, outside, style),
  );
}

function outcomeBox({ candidate, idle, name }: NodeRow, size: Size, { scale, verdicts, t }: RowStyle): Child {
  const { subject, label } = scale;
  if (idle !== '') {
    const words = bold(idle, subject);
    const paint = surface(tint('var(--barrier)', 0.6), { isGrowing: true });
    const bar = row({
      id: `idle:${name}`,
      width: Math.max(0, size.width - words.width - 10),
      height: label,
      paint,
    });
    return row({ gap: 10 }, bar, { ...words, cue: 0.5 });
  }
  if (!candidate || !verdicts) return false;
  if (candidate.points.length > 0) {
    const title = word(t('form.placement.score'), label, 'var(--t2)');
    return row(
      { gap: 8, evidence: verdicts.evidence },
      title,
      scoreBar(verdicts, candidate, { width: size.width - title.width - 8, height: size.height - 2 }),
    );
  }
  const { verdict, error, detail } = candidate;
  const line = verdictLine(error ?? verdict, Math.min(subject, 22), size.width);
  const reason = word(error ? t('form.placement.passed') : detail, label, 'var(--t2)');
  return row(
    { id: `verdict:${name}`, evidence: verdicts.evidence, gap: 12, cue: VERDICT_CUE },
    line,
    line.width + reason.width + 12 <= size.width && reason,
  );
}

/** A taint that also evicts is solid red, if there is room for it. */
function taintsBox({ taints }: NodeRow, size: number, width: number): Box {
  const evicting = taints.find(({ text }) => text.endsWith(':NoExecute'));
  const plain = marksBox(taints, size, width);
  if (!evicting) return plain;
  const ticket = row(
    { gap: 4, padding: [2, 9], paint: { ...surface(TONES.bad), kind: 'ticket' } },
    icon('eviction', size, 'var(--s1)'),
    code(evicting.text, size, 'var(--s1)'),
  );
  const others = marksBox(
    taints.filter((one) => one !== evicting),
    size,
    width,
  );
  return firstFitting([row({ gap: 5 }, ticket, others), plain], { width }, (one) => one);
}

export const needsFoot = ({ labels, candidate, idle }: NodeRow): boolean =>
  labels.length > 0 || candidate !== undefined || idle !== '';

export function nodeRowBox(node: NodeRow, style: RowStyle): Box {
  const { name, taints, labels, free, candidate, fault } = node;
  const { scale, hasFoot } = style;
  const { subject, label, gap, padding } = scale;
  const width = style.width - 2 * padding;
  const line = Math.max(subject * 1.3, label * 1.25 + 4);
  const foot = Math.max(line, style.verdicts?.plugins.length ? subject * 1.65 : 0);
  const taken = line + gap * 2.5 + (hasFoot ? foot + gap / 2 : gap / 2);
  const height = clamp(style.height - taken, 46, Math.max(80, subject * 4));
  const isBroken = fault !== '';
  const heading = nodeTitle(name, subject);
  const title = isBroken ? row({ gap }, heading, bold(fault, label, TONES.bad)) : heading;
  const barriers = {
    ...taintsBox(node, label, width - title.width - 2 * gap),
    id: `taints:${name}`,
    cue: 0.3,
  };
  const amount = word(free, label, 'var(--t2)');
  const tags = { ...marksBox(labels, label, width * 0.5), id: labelsId(name) };
  const tagsWidth = labels.length > 0 ? tags.width + 12 : 0;
  const isChosen = candidate?.isChosen === true && !isBroken;
  return column(
    {
      ...nodeShape(name, {
        isBroken,
        outline: isChosen ? 'var(--now)' : node.isSubject === true && 'var(--barrier)',
      }),
      evidence: node.evidence,
      grow: 1,
      width: style.width,
      justify: 'centre',
      gap: gap / 2,
      padding: [gap, padding],
      target: {
        ...nodeTarget(name, fault, ...taints.map(({ text }) => text), free, candidate?.verdict.text),
        card: cardOfNode(name),
      },
    },
    row(
      { gap, height: line },
      title,
      free !== '' &&
        title.width + barriers.width + amount.width + 4 * gap < width &&
        row({ padding: [0, gap / 2] }, amount),
      row({ grow: 1, justify: 'end' }, barriers),
    ),
    trackRow(node, { width, height }, style),
    hasFoot &&
      row(
        { gap: 12, height: foot },
        labels.length > 0 && tags,
        outcomeBox(node, { width: width - tagsWidth, height: foot }, style),
      ),
  );
}
