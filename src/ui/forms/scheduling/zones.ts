/** The nodes on the floors of their zones. With a spread constraint, each floor counts its Pods against the limit. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { citeNodes } from '../parts/sources.ts';
import { counted } from '../../../protocol/evidence.ts';
import { type Box, column, row } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import { bold, code, FLOOR, icon, INK, inkOf, paragraph, surface, TONES, word } from '../../shapes/basics.ts';
import { OVERFLOW_SURFACE, WELL_SURFACE } from '../../shapes/nodes/track.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { podKeyOf } from '../parts/pods.ts';
import { nodeRowBox, type RowStyle } from './node-rows.ts';
import type { NodeRow, Spread } from './read-nodes.ts';
import type { Placement } from './read-placement.ts';

const CELLS_MAX = 40;

function tallyBox(zone: string, spread: Spread, isRefused: boolean, width: number, height: number): Box {
  const { counts, colour, fewest, maxSkew } = spread;
  const [count, limit] = [counts.get(zone) ?? 0, fewest + (maxSkew ?? 0)];
  const length = Math.max(5, limit + 1, ...counts.values());
  const pitch = (width - 8) / length;
  const cell = (i: number) =>
    row(
      { width: pitch, justify: 'centre' },
      i < count &&
        row({
          id: `tally:${zone}:${i}`,
          width: pitch * 0.88,
          height,
          cue: 0.35,
          paint: surface(inkOf(colour), { radius: 4 }),
        }),
      i >= count &&
        !(i === count && isRefused) &&
        row({ width: pitch * 0.88, height, paint: { ...WELL_SURFACE, radius: 4 } }),
      i === count && isRefused && row({ width: pitch * 0.88, height, cue: 0.45, paint: OVERFLOW_SURFACE }),
    );
  const cells = length > CELLS_MAX ? [] : Array.from({ length }, (_, i) => cell(i));
  const line = row(
    { width: 8, justify: 'centre' },
    row({ id: `limit:${zone}`, width: 4, height: height * 1.5, paint: surface(TONES.bad, { radius: 1 }) }),
  );
  return row(
    { height: height * 1.5, evidence: counted(spread.pods.get(zone) ?? []) },
    ...(maxSkew === undefined || cells.length === 0 ? cells : cells.toSpliced(limit, 0, line)),
  );
}

function zoneHead(
  zone: string,
  rows: readonly NodeRow[],
  spread: Spread | undefined,
  style: RowStyle,
  isNarrow: boolean,
): Box {
  const { scale, t, width } = style;
  const count = spread?.counts.get(zone);
  const title = row(
    { gap: scale.gap },
    icon('zone', scale.subject, INK),
    code(elide(zone || '–', 10), scale.subject),
    count !== undefined && {
      ...word(t('form.placement.pods', { count }), scale.label, 'var(--t2)'),
      evidence: counted(spread?.pods.get(zone) ?? []),
    },
  );
  if (!spread || count === undefined) return column({ width, justify: 'centre' }, title);
  const { fewest, maxSkew } = spread;
  const isRefused =
    maxSkew !== undefined && count >= fewest + maxSkew && rows.some(({ ghost }) => ghost?.kind === 'refused');
  if (isNarrow)
    return row({}, row({ width: width * 0.5 }, title), tallyBox(zone, spread, isRefused, width * 0.5, 15));
  const hasRule = maxSkew !== undefined && zone === spread.counts.keys().next().value;
  return column(
    { width, gap: scale.gap, justify: 'centre' },
    title,
    tallyBox(zone, spread, isRefused, width, scale.subject * 1.9),
    hasRule && bold(t('form.placement.limit', { count: fewest + maxSkew }), scale.subject, TONES.bad),
    hasRule &&
      paragraph(
        t(`form.placement.skew.${spread.basis}`, { fewest, maxSkew }),
        scale.label,
        width,
        'var(--t2)',
      ),
  );
}

/** `style` has the size of all rows together. */
function floorsBox(
  rows: readonly NodeRow[],
  spread: Spread | undefined,
  style: RowStyle,
  isNarrow: boolean,
): Box {
  const { scale } = style;
  const gap = isNarrow ? 4 : scale.gap * 1.4;
  const heightOf = (taken: number) => (style.height - taken - gap * (rows.length - 1)) / rows.length;
  const stack = (some: readonly NodeRow[], width: number, height: number) =>
    column({ gap, grow: 1 }, ...some.map((node) => nodeRowBox(node, { ...style, width, height })));
  if (rows.every(({ zone }) => zone === '')) return stack(rows, style.width, heightOf(0));
  const zones = [...groupBy(rows, ({ zone }) => zone)];
  const padding = isNarrow ? 3 : 6;
  const inner = style.width - 2 * padding;
  const headWidth = isNarrow ? inner : spread ? inner * 0.34 : scale.subject * 7.6;
  const height = heightOf(zones.length * (2 * padding + (isNarrow ? 23 : 0)));
  return column(
    { gap, grow: 1 },
    ...zones.map(([zone, own]) => {
      const head = zoneHead(zone, own, spread, { ...style, width: headWidth }, isNarrow);
      const options = {
        id: `zone:${zone}`,
        grow: own.length,
        padding,
        paint: FLOOR,
        align: 'stretch',
      } as const;
      return isNarrow
        ? column(options, head, stack(own, inner, height))
        : row({ ...options, gap: 14 }, stack(own, inner - headWidth - 14, height), head);
    }),
  );
}

/** The rows, and a count of the nodes that have none and of the subject's Pods on those. */
export function nodesBox(
  { nodes, ownPods, reading }: Placement,
  rows: readonly NodeRow[],
  spread: Spread | undefined,
  style: Omit<RowStyle, 'scale' | 't'>,
  { scale, isNarrow }: Sketch,
): Box {
  const { t } = reading;
  const keys = ownPods
    .filter(({ spec: { nodeName } }) => nodeName && rows.every(({ name }) => name !== nodeName))
    .map(podKeyOf);
  const others = nodes.filter((node) => rows.every(({ name }) => name !== node.name));
  const label = t('form.placement.moreNodes', { count: others.length, pods: keys.length });
  const target = { kind: 'group', id: 'nodes:more', label, keys } as const;
  const rest =
    nodes.length > rows.length &&
    row(
      { id: target.id, evidence: counted(citeNodes(reading, others)), ...(keys.length > 0 && { target }) },
      word(label, scale.label),
    );
  const height = style.height - (rest ? rest.height : 0);
  return column({ grow: 1 }, floorsBox(rows, spread, { ...style, height, scale, t }, isNarrow), rest);
}
