/** A decision among many nodes: all are filtered, the feasible ones are ranked, and one wins. */
import { Ban } from 'lucide-react';
import { ramp } from '../../diagram/easing.ts';
import { bottomOf, centreOf, inflate, point, type Rect, rect, rightOf } from '../../diagram/geometry.ts';
import { fitText } from '../../diagram/text-width.ts';
import { nodesInOrder, passesFilters } from '../../narration/decision/checks.ts';
import { shortName } from '../../widgets/objects/short-name.ts';
import type { PlacedNode } from '../frame.ts';
import { type Rejection, rejectionOf } from '../model/rejection.ts';
import { rankedRowsOf, type ScoreRow, scoreTableOf } from '../model/scores.ts';
import { Box, Fade, Glyph, Icon, Label } from '../shapes/basics.tsx';
import { FAILED } from '../shapes/block.tsx';
import { ThinTrack } from '../shapes/thin-track.tsx';
import type { DecisionProps } from './scheduler-view.tsx';
import { pluginTexts, segmentsOf, toneOf } from './score-bars.tsx';

const BINS = rect(812, 116, 500, 462);
const RANKING = rect(1380, 150, 430, 228);
const RANKED_MAX = 6;
const ROW_HEIGHT = RANKING.height / RANKED_MAX;
const LEGEND_LINES_MAX = 3;
/** Where the winner's name appears: on the first row of the ranking. */
export const WINNER_TAG = point(RANKING.x + 50, RANKING.y + ROW_HEIGHT / 2);

/** The cell of the nth of `count` nodes. */
export function binOf(index: number, count: number): Rect {
  const columns = [8, 20, 36, 64].filter((most) => count > most).length + 1;
  const rows = Math.ceil(count / columns);
  const [width, height] = [BINS.width / columns, Math.min(72, BINS.height / rows)];
  const top = BINS.y + (BINS.height - rows * height) / 2;
  return rect(BINS.x + Math.floor(index / rows) * width, top + (index % rows) * height, width, height);
}

const numberOf = (node: string): string => node.replace(/^node-/, '').slice(-4);

function RejectionMark({
  rejection,
  x,
  y,
  size,
}: {
  readonly rejection: Rejection;
  readonly x: number;
  readonly y: number;
  readonly size: number;
}) {
  return rejection.lid === undefined ? (
    <Glyph status="failed" x={x} y={y} size={size} />
  ) : (
    <Icon icon={Ban} x={x} y={y} size={size} colour="var(--st-warning)" />
  );
}

function Bin({
  frame,
  deciding,
  node,
  index,
}: DecisionProps & { readonly node: PlacedNode; readonly index: number }) {
  const { nodes, largest, colours, colour, subject, t } = frame;
  const { decision, chosen, preempted } = deciding;
  const cell = binOf(index, nodes.length);
  const y = cell.y + cell.height / 2;
  const isWide = cell.width > 200;
  const x = cell.x + (isWide ? 100 : 34);
  const mark = Math.min(22, cell.height - 6);
  const overflowMax = isWide ? 26 : 8;
  const scale = (rightOf(cell) - x - overflowMax - mark - 14) / largest.milliCpu;
  const judged = deciding.judged(index, nodes.length);
  const decided = decision.nodes.find(({ name }) => name === node.name);
  const rejection = decided && rejectionOf(t, decided, subject.object);
  const used = node.pods
    .filter(({ key, requests }) => key !== subject.key && requests.milliCpu > 0)
    .map(({ app, requests }) => ({ width: requests.milliCpu * scale, colour: colours(app) }));
  const won =
    node.name === decision.chosen ? chosen : node.name === decision.preemption?.chosen?.node ? preempted : 0;
  const markX = rightOf(cell) - 8 - mark / 2;
  return (
    <>
      <Fade opacity={decided !== undefined && rejection === undefined ? 1 : 1 - judged * 0.4}>
        <Label x={x - 8} y={y} size={isWide ? 18 : 15} anchor="end" fill="var(--t2)">
          {isWide ? shortName(node.name, 9) : numberOf(node.name)}
        </Label>
        <ThinTrack
          at={point(x, y)}
          height={Math.min(40, cell.height - 7)}
          capacity={node.allocatable.milliCpu * scale}
          used={used}
          asked={{ width: decision.asks.milliCpu * scale, colour, opacity: rejection?.lid ? 0 : judged }}
          overflowMax={overflowMax}
        />
      </Fade>
      <Fade opacity={decided === undefined ? 0 : judged}>
        {rejection ? (
          <RejectionMark rejection={rejection} x={markX} y={y} size={mark} />
        ) : (
          <Glyph status="ready" x={markX} y={y} size={mark} />
        )}
      </Fade>
      <Fade opacity={won}>
        <Box box={inflate(cell, -1)} stroke="var(--now)" strokeWidth={2} />
      </Fade>
    </>
  );
}

function Heading({
  x,
  count,
  text,
  fill = 'var(--t1)',
}: {
  readonly x: number;
  readonly count: number;
  readonly text: string;
  readonly fill?: string;
}) {
  return (
    <Label x={x} y={x === BINS.x ? 86 : 122} size={22} fill="var(--t2)">
      <tspan fontSize={38} fontWeight={700} fill={fill}>
        {count}
      </tspan>{' '}
      {text}
    </Label>
  );
}

/** The feasible nodes before they have scores. */
function Feasible({ deciding: { decision, scoring } }: DecisionProps) {
  const names = nodesInOrder(decision)
    .filter(passesFilters)
    .map(({ name }) => name);
  const columns = Math.max(2, Math.ceil(Math.sqrt(names.length * 1.6)));
  const rows = Math.max(3, Math.ceil(names.length / columns));
  const [width, height] = [(RANKING.width - 20) / columns, (RANKING.height - 20) / rows];
  return (
    <Fade opacity={rankedRowsOf(decision).length > 0 ? 1 - scoring : 0}>
      {names.map((name, i) => {
        const box = inflate(
          rect(
            RANKING.x + 10 + (i % columns) * width,
            RANKING.y + 10 + Math.floor(i / columns) * height,
            width,
            height,
          ),
          -2,
        );
        return (
          <g key={name}>
            <Box box={box} radius={6} stroke="var(--st-ready)" strokeWidth={1.2} />
            <Label {...centreOf(box)} size={width > 60 ? 19 : 15} anchor="middle">
              {width > 120 ? shortName(name, 10) : numberOf(name)}
            </Label>
          </g>
        );
      })}
    </Fade>
  );
}

/** The best of the feasible nodes, or the only one. */
function Ranking({ frame: { t }, deciding }: DecisionProps) {
  const { decision, scoring, chosen } = deciding;
  const { plugins } = scoreTableOf(decision);
  const ranked = rankedRowsOf(decision);
  const unscored = decision.nodes
    .filter(passesFilters)
    .map(({ name }): ScoreRow => ({ node: name, points: [], total: 0 }));
  const rows = ranked.length > 0 ? ranked : unscored;
  const grown = plugins.map((_, i) => deciding.grown(i, plugins.length));
  const widthPerPoint = 250 / Math.max(1, ...rows.map(({ total }) => total));
  return (
    <Fade opacity={ranked.length > 0 ? scoring : deciding.judged(0, 1)}>
      {rows.slice(0, RANKED_MAX).map((row, at) => {
        const box = rect(RANKING.x, RANKING.y + at * ROW_HEIGHT, RANKING.width, ROW_HEIGHT);
        const y = box.y + ROW_HEIGHT / 2;
        const segments = segmentsOf(row, rect(box.x + 112, y - 12, 0, 24), widthPerPoint, grown);
        const last = segments.at(-1);
        return (
          <Fade key={row.node} opacity={at === 0 ? 1 : 1 - chosen * 0.35}>
            <Label x={box.x + 10} y={y} size={19} weight={600}>
              {shortName(row.node, 9)}
            </Label>
            {segments.map((segment, i) => (
              <Box
                key={i}
                box={{ ...segment, width: segment.width - Math.min(2, segment.width / 3) }}
                radius={3}
                fill={toneOf(i).fill}
              />
            ))}
            {last && (
              <Label x={rightOf(last) + 9} y={y} size={20} weight={700}>
                {Math.round(row.points.reduce((sum, points, i) => sum + points * (grown[i] ?? 1), 0))}
              </Label>
            )}
            <Fade opacity={at === 0 ? chosen : 0}>
              <Box box={box} stroke="var(--now)" strokeWidth={2} />
            </Fade>
          </Fade>
        );
      })}
      {rows.length > RANKED_MAX && (
        <Label x={rightOf(RANKING)} y={RANKING.y - 22} size={17} anchor="end" fill="var(--t3)">
          {t('scene.funnel.best', { count: RANKED_MAX })}
        </Label>
      )}
      {plugins.slice(0, 4).map((plugin, i) => {
        const at = point(RANKING.x + 10 + (i % 2) * 212, bottomOf(RANKING) + 22 + Math.floor(i / 2) * 26);
        return (
          <Fade key={plugin} opacity={ramp(grown[i] ?? 0, 0, 0.4)}>
            <Box box={rect(at.x, at.y - 8, 16, 16)} radius={3} fill={toneOf(i).fill} />
            <Label x={at.x + 23} y={at.y} size={17} fill="var(--t2)">
              {fitText(pluginTexts(t, plugin)[0], 188, 17)}
            </Label>
          </Fade>
        );
      })}
    </Fade>
  );
}

/** The reasons for rejection, the most frequent first. */
function Reasons({ frame: { t, subject }, deciding: { decision } }: DecisionProps) {
  const all = decision.nodes.flatMap((node) => rejectionOf(t, node, subject.object) ?? []);
  const counted = [...new Map(all.map((rejection) => [rejection.title, rejection])).values()]
    .map((rejection) => ({ rejection, count: all.filter(({ title }) => title === rejection.title).length }))
    .sort((a, b) => b.count - a.count);
  return counted.slice(0, LEGEND_LINES_MAX).map(({ rejection, count }, i) => (
    <g key={rejection.title}>
      <RejectionMark rejection={rejection} x={RANKING.x + 20} y={490 + i * 33} size={22} />
      <Label
        x={RANKING.x + 40}
        y={490 + i * 33}
        size={21}
        weight={600}
        fill={rejection.lid === undefined ? FAILED : 'var(--st-warning)'}
      >
        {fitText(`${count} × ${rejection.title}`, RANKING.width - 40, 21)}
      </Label>
    </g>
  ));
}

export function Funnel(props: DecisionProps) {
  const { frame, deciding } = props;
  const { nodes, t } = frame;
  const filtered = deciding.judged(nodes.length - 1, nodes.length);
  const feasible = deciding.decision.nodes.filter(passesFilters).length;
  const [left, right] = [rightOf(BINS) + 4, RANKING.x - 6];
  const middle = (left + right) / 2;
  const [top, bottom] = [RANKING.y, bottomOf(RANKING)];
  const victims = deciding.decision.preemption?.chosen;
  return (
    <>
      <Heading x={BINS.x} count={nodes.length} text={t('scene.funnel.nodes')} />
      {nodes.map((node, index) => (
        <Bin key={node.name} {...props} node={node} index={index} />
      ))}
      <Fade opacity={filtered}>
        <path
          d={`M${left} ${BINS.y}C${middle} ${BINS.y} ${middle} ${top} ${right} ${top}H${rightOf(RANKING)}V${bottom}H${right}C${middle} ${bottom} ${middle} ${bottomOf(BINS)} ${left} ${bottomOf(BINS)}Z`}
          fill="var(--s3)"
          opacity={0.5}
        />
        <Heading
          x={RANKING.x}
          count={feasible}
          text={t('scene.funnel.feasible', { count: feasible })}
          fill={feasible > 0 ? 'var(--st-ready)' : FAILED}
        />
        <Feasible {...props} />
        <Reasons {...props} />
      </Fade>
      <Ranking {...props} />
      {victims && (
        <Fade opacity={deciding.preempted}>
          <Label x={RANKING.x + 10} y={WINNER_TAG.y + 10} size={22} weight={600} fill="var(--st-terminating)">
            {`${shortName(victims.node, 12)}: ${t('scene.preempted', { count: victims.pods.length })}`}
          </Label>
        </Fade>
      )}
    </>
  );
}
