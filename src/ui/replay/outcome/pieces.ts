/** What both arrangements of the Outcome are made of: trails, the components' panels and the verdict. */
import type { Pod } from '../../../kube/types/pod.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { type Box, type Child, column, row, SPACER } from '../../diagram/box.ts';
import type { Surface } from '../../diagram/frame.ts';
import type { Point } from '../../diagram/geometry.ts';
import { type Font, measureText, wrapText } from '../../diagram/measure-text.ts';
import { outcomeMark } from '../../forms/parts/marks.ts';
import {
  bold,
  clipped,
  icon,
  INK,
  inkOf,
  QUIET,
  type Scale,
  surface,
  tint,
  TONES,
} from '../../shapes/basics.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { panelPaint } from '../../shapes/things/panel.ts';
import { blockLook, type PodLook } from '../../shapes/things/pod.ts';
import { spanOf } from '../../shapes/timing.ts';
import { trailLabel } from '../../shapes/trail-label.ts';
import { podStateOf } from '../../story/poses/nodes.ts';
import type { Hop, Path, Stage } from './path.ts';
import { podStatusOf } from './slots.ts';
import { latestOf, type Result, type Verdict, type VerdictKind } from './verdict.ts';

export interface Outcome extends Result {
  readonly path: Path;
  readonly verdict: Verdict;
}

export interface NodePod extends PodLook {
  readonly write: Write;
  readonly status: string;
}

const COLOURS: Readonly<Record<VerdictKind, string>> = {
  succeeded: TONES.good,
  failed: TONES.bad,
  waiting: TONES.warning,
  ongoing: 'var(--st-pending)',
};

export const VERDICT_CUE = 0.89;
const BLOCKS_MAX = 4;

export const spanOfHop = ({ index }: Hop, { path }: Outcome): readonly [number, number] =>
  spanOf(index, path.count);

export const hopId = ({ index }: Hop): string => `hop:${index}:`;

export const hopLabel = (hop: Hop, outcome: Outcome, scale: Scale): Box => ({
  ...trailLabel(hop.index, hop.verb, hop.colour, scale),
  cue: spanOfHop(hop, outcome)[0],
});

export interface Line {
  readonly points: readonly Point[];
  /** Where it passes kube-apiserver. */
  readonly junction?: Point;
  /** Tells the branches of one hop apart. */
  readonly branch?: string;
}

export function drawLine(
  sketch: Sketch,
  hop: Hop,
  outcome: Outcome,
  { points, junction, branch = '' }: Line,
): void {
  sketch.wire(hopId(hop) + branch, points, {
    colour: hop.colour,
    width: 3,
    hasArrow: hop.kind !== 'rejected',
    isDotted: hop.kind === 'watch',
    span: spanOfHop(hop, outcome),
    ...(junction && { junction }),
  });
}

function verdictMark(kind: VerdictKind, size: number): Box {
  if (kind === 'succeeded' || kind === 'failed') return outcomeMark(kind === 'succeeded', size);
  return icon(kind === 'waiting' ? 'warning' : 'more', size, COLOURS[kind]);
}

export function stagePaint({ isStop, place }: Stage, { verdict: { kind } }: Outcome): Surface {
  if (place === 'folded') return surface('var(--bg)', { stroke: QUIET, isDashed: true, radius: 10 });
  return {
    ...panelPaint({}),
    radius: 10,
    ...(isStop && { stroke: COLOURS[kind], strokeWidth: 2.5, fill: tint(COLOURS[kind], 0.06) }),
  };
}

/** A name such as CreateContainerConfigError breaks between its words if it is too wide. */
function breakable(content: string, font: Font, width: number): string {
  return content.replaceAll(/\b[A-Z][A-Za-z]+\b/g, (name) => {
    const lines = [''];
    for (const part of name.split(/(?=[A-Z][a-z])/)) {
      const line = lines.pop() ?? '';
      lines.push(...(line === '' || measureText(line + part, font) <= width ? [line + part] : [line, part]));
    }
    return lines.join(' ');
  });
}

export function linesBox(
  content: string,
  width: number,
  { size, colour = INK, isBold = false }: Readonly<{ size: number; colour?: string; isBold?: boolean }>,
  { max = 2, align = 'centre' }: Readonly<{ max?: number; align?: 'start' | 'centre' }> = {},
): Box {
  const font = { size, isBold };
  // `wrapText` keeps room for an ellipsis.
  const wrap = (text: string) => wrapText(text, font, width + size * 0.6, max);
  const fits = (text: string) => measureText(text, font) <= width;
  // A name and its role break at their space, also in Chinese.
  const halves = content.split(' ');
  const isPair = halves.length === 2 && halves.every(fits);
  const lines = fits(content) ? [content] : isPair ? halves : wrap(breakable(content, font, width));
  return column({ align }, ...lines.map((line) => clipped(line.trimEnd(), size, width, colour, isBold)));
}

/** The Pods that a kubelet's turn is about, as they end up. */
export function podsOf({ hops, place }: Stage, outcome: Outcome): readonly NodePod[] {
  if (place !== 'nodes') return [];
  const { cluster, t } = outcome;
  const writes = hops.flatMap((hop) => (hop.kind === 'write' ? hop.writes : []));
  return [...new Map(writes.map((write) => [write.object.metadata.uid, write])).values()]
    .filter(({ object }) => object.kind === 'Pod')
    .map((write): NodePod => {
      const [pod, colour] = [latestOf(write, cluster) as Pod | undefined, cluster.colourOf(write.object)];
      if (pod === undefined) return { write, colour, state: 'off', status: t('stage.gone') };
      const { value, tone } = podStatusOf(write.key, pod, outcome);
      return { write, colour, state: tone === 'bad' ? 'failing' : podStateOf(pod), status: value };
    })
    .toSorted((a, b) => Number(b.state === 'failing') - Number(a.state === 'failing'));
}

export function blocksBox(pods: readonly NodePod[], size: number): Child {
  const shown = pods.slice(0, pods.length > BLOCKS_MAX ? BLOCKS_MAX - 1 : BLOCKS_MAX);
  const block = (pod: NodePod) =>
    row({ width: size * 1.2, height: size, paint: { ...blockLook(pod, pod.colour).paint, radius: 4 } });
  return (
    pods.length > 0 &&
    row(
      { gap: 4, justify: 'centre' },
      ...shown.map(block),
      shown.length < pods.length && bold(`+${pods.length - shown.length}`, 13, 'var(--t2)'),
    )
  );
}

export const noteColourOf = ({ isStop, hops }: Stage, { verdict }: Outcome): string =>
  inkOf(isStop ? COLOURS[verdict.kind] : (hops.at(-1)?.colour ?? TONES.plain));

export const stopMark = ({ isStop }: Stage, { verdict }: Outcome, size: number): Child =>
  isStop === true && { ...verdictMark(verdict.kind, size), cue: VERDICT_CUE };

export function verdictBox({ verdict, path: { loop }, t }: Outcome, width: number, sketch: Sketch): Box {
  const { scale, isNarrow } = sketch;
  const colour = COLOURS[verdict.kind];
  const [size, small] = isNarrow ? [Math.min(16, scale.subject), 13] : [scale.subject, scale.label];
  const repeats =
    loop &&
    row(
      { gap: 5 },
      icon('controllers', small, 'var(--t2)'),
      bold(t('replay.outcome.repeat', { from: loop[0], to: loop[1] }), small, 'var(--t2)'),
    );
  const room = width - size * 1.2 - 32 - (repeats && !isNarrow ? repeats.width + 16 : 0);
  return row(
    {
      id: 'verdict',
      gap: 8,
      padding: [isNarrow ? 4 : 7, 12],
      cue: VERDICT_CUE,
      paint: surface(tint(colour, 0.12), { stroke: colour, strokeWidth: 1.6, radius: 12 }),
    },
    verdictMark(verdict.kind, size * 1.2),
    column(
      {},
      linesBox(
        verdict.headline,
        room,
        { size, colour: inkOf(colour), isBold: true },
        { align: 'start', max: 3 },
      ),
      verdict.message !== '' &&
        linesBox(verdict.message, room, { size: small }, { align: 'start', max: isNarrow ? 4 : 2 }),
      isNarrow && repeats,
    ),
    !isNarrow && repeats && SPACER,
    !isNarrow && repeats,
  );
}

/** Makes this scale fail, so that the next one is tried. */
export function overflow(sketch: Sketch): void {
  sketch.fill(row({ id: 'overflow', width: sketch.area.width + 1 }));
}
