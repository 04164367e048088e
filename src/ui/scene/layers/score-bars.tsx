/** A stacked bar for each feasible node. Ribbons join the same plugin in neighbouring bars. */
import { ramp } from '../../diagram/easing.ts';
import { bottomOf, centreOf, lerp, type Rect, rect, rightOf } from '../../diagram/geometry.ts';
import { textWidth } from '../../diagram/text-width.ts';
import type { Translate } from '../../kit/i18n.ts';
import { SCHEDULER_VIEW, trackOf, VERDICT_X } from '../layout.ts';
import { placeScoreLabels } from '../model/score-labels.ts';
import { hasPluginText, type ScoreRow, scoreTableOf } from '../model/scores.ts';
import { Box, Fade, Label, mix } from '../shapes/basics.tsx';
import type { DecisionProps } from './scheduler-view.tsx';

const BAR_X = VERDICT_X + 22;
const BAR_WIDTH_MAX = 380;
const WIDTH_PER_POINT_MAX = 3.5;

/** Shades of one hue, because the other colours belong to apps and statuses. Neighbours differ in lightness. */
const TONES = [
  { fill: mix('var(--w-http)', 'var(--t1)', 0.5), ink: 'var(--pill-ink)' },
  { fill: mix('var(--w-http)', 'var(--s1)', 0.5), ink: 'var(--t1)' },
  { fill: mix('var(--t3)', 'var(--t1)', 0.7), ink: 'var(--pill-ink)' },
  { fill: mix('var(--t3)', 'var(--s1)', 0.55), ink: 'var(--t1)' },
] as const;

export const toneOf = (index: number): (typeof TONES)[number] => TONES[index % TONES.length] ?? TONES[0];

/** What a plugin rewards, and its name. */
export function pluginTexts(t: Translate, plugin: string): readonly [meaning: string, name: string] {
  const name = plugin.replace('NodeResourcesBalanced', 'Balanced');
  return hasPluginText(plugin) ? [t.say({ code: `scene.plugin.${plugin}` }), name] : [name, ''];
}

/** `grown` says how far each segment has grown. */
export function segmentsOf(
  { points }: ScoreRow,
  start: Rect,
  widthPerPoint: number,
  grown: readonly number[],
): readonly Rect[] {
  const widths = points.map((value, i) => value * widthPerPoint * (grown[i] ?? 1));
  return widths.map((width, i) => ({
    ...start,
    x: start.x + widths.slice(0, i).reduce((sum, one) => sum + one, 0),
    width,
  }));
}

function Ribbon({ from, to, fill }: { readonly from: Rect; readonly to: Rect; readonly fill: string }) {
  const [top, bottom] = [bottomOf(from) + 2, to.y - 2];
  const middle = (top + bottom) / 2;
  const [a, b] = [rightOf(from), rightOf(to)];
  const d = `M${from.x} ${top}C${from.x} ${middle} ${to.x} ${middle} ${to.x} ${bottom}H${b}C${b} ${middle} ${a} ${middle} ${a} ${top}Z`;
  return <path d={d} fill={fill} opacity={0.14} />;
}

interface BarProps extends DecisionProps {
  readonly row: ScoreRow;
  readonly segments: readonly Rect[];
  readonly grown: readonly number[];
}

function Bar({ deciding: { decision, chosen }, row, segments, grown }: BarProps) {
  const won = row.node === decision.chosen ? chosen : 0;
  const last = segments.at(-1) as Rect;
  const { y } = centreOf(last);
  const total = row.points.reduce((sum, points, i) => sum + points * (grown[i] ?? 1), 0);
  return (
    <Fade opacity={1 - (chosen - won) * 0.3}>
      {scoreTableOf(decision).foldedPoints > 0 && (
        <path
          d={`M${VERDICT_X} ${y - 24}h18l-6 8 6 8-6 8 6 8-6 8 6 8h-18Z`}
          fill="var(--line3)"
          opacity={0.7}
        />
      )}
      {segments.map((box, i) => (
        <g key={i}>
          <Box
            box={{ ...box, width: box.width - Math.min(2.5, box.width / 3) }}
            radius={4}
            fill={toneOf(i).fill}
          />
          <Fade opacity={ramp(box.width, 30, 42)}>
            <Label {...centreOf(box)} size={21} weight={600} anchor="middle" fill={toneOf(i).ink}>
              {Math.round((row.points[i] ?? 0) * (grown[i] ?? 1))}
            </Label>
          </Fade>
        </g>
      ))}
      <Label
        x={rightOf(last) + 12}
        y={y}
        size={lerp(30, 42, won)}
        weight={700}
        fill={mix('var(--t2)', 'var(--now)', won)}
      >
        {Math.round(total)}
      </Label>
    </Fade>
  );
}

export function ScoreBars({ frame, deciding }: DecisionProps) {
  const { nodes, t } = frame;
  const { plugins, rows, foldedPoints } = scoreTableOf(deciding.decision);
  const widthPerPoint = Math.min(
    WIDTH_PER_POINT_MAX,
    BAR_WIDTH_MAX / Math.max(1, ...rows.map(({ total }) => total)),
  );
  const grown = plugins.map((_, i) => deciding.grown(i, plugins.length));
  const bars = rows.flatMap((row) => {
    const index = nodes.findIndex(({ name }) => name === row.node);
    const node = nodes[index];
    if (node === undefined || plugins.length === 0) return [];
    const start = rect(BAR_X, trackOf(node.box).y + 4, 0, 48);
    return [
      {
        row,
        index,
        segments: segmentsOf(row, start, widthPerPoint, grown),
        final: segmentsOf(row, start, widthPerPoint, []),
      },
    ];
  });
  const texts = plugins.map((plugin) => pluginTexts(t, plugin));
  const right = rightOf(SCHEDULER_VIEW);
  const labels = placeScoreLabels(
    texts.map(([meaning, name], i) => ({
      labelWidth: Math.max(textWidth(meaning, 19), textWidth(name, 16)),
      segments: bars.map(({ final }) => final[i] as Rect),
    })),
    rect(BAR_X, SCHEDULER_VIEW.y, right - 12 - BAR_X, SCHEDULER_VIEW.height),
    // The view's title.
    [rect(right - 270, SCHEDULER_VIEW.y, 270, 44)],
  );
  const { decision, chosen } = deciding;
  return (
    <Fade opacity={deciding.scoring}>
      {bars.map(({ row, index, segments }, at) => (
        <g key={row.node}>
          {segments.map((from, i) => {
            const next = bars[at + 1];
            const to = next?.index === index + 1 ? next.segments[i] : undefined;
            return to && <Ribbon key={i} from={from} to={to} fill={toneOf(i).fill} />;
          })}
          <Bar frame={frame} deciding={deciding} row={row} segments={segments} grown={grown} />
        </g>
      ))}
      {labels.map(
        (box, i) =>
          box && (
            <Fade key={i} opacity={ramp(grown[i] ?? 0, 0, 0.4)}>
              <Label x={box.x} y={box.y + 12} size={19} weight={600}>
                {texts[i]?.[0]}
              </Label>
              <Label x={box.x} y={box.y + 35} size={16} weight={400} fill="var(--t2)">
                {texts[i]?.[1]}
              </Label>
            </Fade>
          ),
      )}
      <Label
        x={right - 16}
        y={bottomOf(SCHEDULER_VIEW) - 13}
        size={16}
        weight={400}
        anchor="end"
        fill="var(--t3)"
      >
        {decision.tied.length > 1 && chosen > 0.5
          ? t('scene.tie')
          : foldedPoints > 0
            ? t('scene.folded', { points: foldedPoints })
            : ''}
      </Label>
    </Fade>
  );
}
