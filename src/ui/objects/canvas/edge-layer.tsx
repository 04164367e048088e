/** The edges. They are not React Flow edges, which know only their two handles and would cross cards. */
import { useViewportStore, ViewportPortal } from '@xyflow/react';
import { memo } from 'react';
import type { Relation } from '../../../kube/relations/relation.ts';
import { ChartLabel } from '../../diagram/svg-text.tsx';
import type { Point } from '../../diagram/geometry.ts';
import { routeThrough } from '../../diagram/route.ts';
import { StatusShape } from '../../kit/status-glyph.tsx';
import type { Route } from '../layout/types.ts';
import type { SceneEdge } from '../scene-edges.ts';
import type { Scene } from '../scene.ts';
import css from './edge.module.css';
import { subjectAttribute } from '../../kit/subject.ts';
import { keyOfCard } from '../marks.ts';

const RADIUS = 8;
const LABEL_LINE_HEIGHT = 13;
/** Edges are culled in bands of this height, so that scrolling rarely renders the layer again. */
const BAND = 400;

const towards = (from: Point, to: Point, length: number): Point => ({
  x: from.x + Math.sign(to.x - from.x) * length,
  y: from.y + Math.sign(to.y - from.y) * length,
});
const at = ({ x, y }: Point): string => `${x} ${y}`;

function arrowHead(before: Point, tip: Point, length: number): string {
  const base = towards(tip, before, length);
  const [dx, dy] = base.y === tip.y ? [0, length / 2] : [length / 2, 0];
  return `M${at(tip)}L${base.x + dx} ${base.y + dy}L${base.x - dx} ${base.y - dy}Z`;
}

interface ArrowProps extends Pick<Route, 'points' | 'joinsAtEnd'> {
  /** Without one, the line is plain. */
  readonly type?: Relation['type'];
  readonly hasHead?: boolean;
  readonly headLength?: number;
  /** The value of `data-subject`. */
  readonly subject?: string;
}

/** A line in the pattern of its type. The legend draws it too. */
export function Arrow({ type, points, joinsAtEnd, hasHead = true, headLength = 7, subject }: ArrowProps) {
  const [start, before, tip] = [points[0], points.at(-2), points.at(-1)];
  if (start === undefined || before === undefined || tip === undefined) return null;
  const line = [...points.slice(0, -1), towards(tip, before, hasHead ? headLength - 2 : 0)];
  return (
    <g className={css.arrow} data-type={type} data-subject={subject}>
      <path className={css.line} d={routeThrough(joinsAtEnd ? line.reverse() : line, RADIUS).pathTo(1)} />
      {type === 'owns' && <circle cx={start.x} cy={start.y} r={3.5} />}
      {hasHead && <path d={arrowHead(before, tip, headLength)} />}
    </g>
  );
}

/** Up to two lines of a label are above its edge, and the rest below. */
function baselineOf(label: Route['label'], line: number, count: number): number {
  const { y = 0, isBeside = false, isBelow = false } = label ?? {};
  const above = isBelow ? 0 : Math.min(2, count);
  if (isBeside) return y + 4;
  return line < above
    ? y - 6 - (above - 1 - line) * LABEL_LINE_HEIGHT
    : y + 14 + (line - above) * LABEL_LINE_HEIGHT;
}

type Tone = 'plain' | 'lit' | 'broken';

interface EdgeProps {
  readonly edge: SceneEdge;
  readonly route: Route;
  readonly tone: Tone;
  readonly hasLabel: boolean;
}

const signatureOf = ({ edge, route, tone, hasLabel }: EdgeProps): string =>
  `${tone} ${hasLabel} ${edge.labelLines.join()} ${route.label?.isBelow} ${route.joinsAtEnd} ${route.points.map(at).join()}`;

const Edge = memo(
  function Edge({ edge, route, tone, hasLabel }: EdgeProps) {
    const { label, points } = route;
    const end = edge.to === '' ? points.at(-1) : undefined;
    // The ids of stacks contain spaces, and name no object.
    const wire = `${edge.from}~${keyOfCard(edge.to)}`;
    const subject = wire.includes(' ') ? undefined : subjectAttribute(wire);
    return (
      <g className={css.edge} data-tone={tone} data-edge={edge.id}>
        <Arrow
          type={edge.type}
          points={points}
          joinsAtEnd={route.joinsAtEnd}
          hasHead={end === undefined}
          subject={subject}
        />
        {end !== undefined && (
          <g transform={`translate(${end.x - 7} ${end.y - 4})`}>
            <StatusShape status="failed" />
          </g>
        )}
        {hasLabel &&
          edge.labelLines.map((line, i) => (
            <ChartLabel
              key={line}
              x={label?.x}
              y={baselineOf(label, i, edge.labelLines.length)}
              textAnchor={label?.anchor}
              room={320}
              text={line}
            />
          ))}
      </g>
    );
  },
  (a, b) => signatureOf(a) === signatureOf(b),
);

/** Later tones are drawn on top, where edges share a trunk. */
const TONES: readonly Tone[] = ['plain', 'lit', 'broken'];

export function EdgeLayer({ scene, lit }: { readonly scene: Scene; readonly lit: ReadonlySet<string> }) {
  const top = useViewportStore(({ transform: [, y, zoom] }) => Math.floor(-y / zoom / BAND) * BAND);
  const bottom = useViewportStore(
    ({ transform: [, y, zoom], height }) => Math.ceil((height - y) / zoom / BAND) * BAND,
  );
  const labelled = new Set<string>();
  const visible = scene.edges.flatMap((edge): EdgeProps[] => {
    const route = scene.layout.routes.get(edge.id);
    if (
      route === undefined ||
      route.points.every(({ y }) => y < top) ||
      route.points.every(({ y }) => y > bottom)
    )
      return [];
    // Edges that share a port share its label.
    const spot = route.label === undefined || edge.labelLines.length === 0 ? '' : at(route.label);
    const hasLabel = spot !== '' && !labelled.has(spot);
    labelled.add(spot);
    return [
      {
        edge,
        route,
        hasLabel,
        tone: edge.broken !== undefined ? 'broken' : lit.has(edge.id) ? 'lit' : 'plain',
      },
    ];
  });
  visible.sort((a, b) => TONES.indexOf(a.tone) - TONES.indexOf(b.tone));
  return (
    <ViewportPortal>
      <svg className={css.layer} aria-hidden>
        {visible.map((props) => (
          <Edge key={props.edge.id} {...props} />
        ))}
      </svg>
    </ViewportPortal>
  );
}
