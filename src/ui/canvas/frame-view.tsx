/** Paints a frame as SVG. It knows nothing about what the frame shows. */
import { memo, type ReactNode } from 'react';
import { groupBy } from '../../base/collections/group-by.ts';
import { jsonEqual } from '../../kube/json/value.ts';
import { isInferred } from '../../protocol/evidence.ts';
import {
  type Frame,
  hasArrowhead,
  type Item,
  mix,
  type Paint,
  SLAB_RISE,
  type Surface,
  type Wire,
} from '../diagram/frame.ts';
import { BoxText } from '../diagram/svg-text.tsx';
import { centreOf, type Rect } from '../diagram/geometry.ts';
import { routeThrough } from '../diagram/route.ts';
import { simplified } from '../diagram/wiring.ts';
import { subjectAttribute } from '../kit/subject.ts';
import { BARRIER_VIEWS } from './barrier-view.tsx';
import { type IconName, ICONS } from '../shapes/icons.ts';
import { ClockView } from './clock-view.tsx';

const HATCH_STEP = 11;
const ARROW_LENGTH = 11;
/** An inferred arrow is a hollow tube with a larger head. A short one is slimmer, so that it keeps a shaft. */
const HOLLOW = {
  long: { width: 8, wall: 1.5, dashes: '3 3', headLength: 14, headReach: 9 },
  short: { width: 5, wall: 1.2, dashes: '2 2', headLength: 9, headReach: 6 },
} as const;
const SHORT_LENGTH_MAX = 56;
const RING_WIDTH = 7;
/** The metrics know single characters only. */
const TEXT_STYLE = {
  fontKerning: 'none',
  fontVariantLigatures: 'none',
  fontVariantNumeric: 'normal',
  textRendering: 'geometricPrecision',
} as const;

/** Lines instead of a pattern, which would need a definition for each colour. */
function hatchPath({ x, y, width, height }: Rect): string {
  const [w, h] = [width - 4, height - 4];
  return Array.from({ length: Math.max(0, Math.floor((w + h) / HATCH_STEP)) }, (_, i) => {
    const at = (i + 0.7) * HATCH_STEP;
    return `M${x + 2 + Math.min(at, w)} ${y + 2 + Math.max(0, at - w)}L${x + 2 + Math.max(0, at - h)} ${y + 2 + Math.min(at, h)}`;
  }).join('');
}

const gridPath = ({ x, y, width, height }: Rect, division: number): string =>
  Array.from(
    { length: Math.ceil(1 / division - 1.01) },
    (_, i) => `M${x + (i + 1) * division * width} ${y}v${height}`,
  ).join('');

const patternOf = ({ isDashed, isDotted, strokeWidth = 1 }: Surface) =>
  isDotted
    ? ({ strokeDasharray: `0.1 ${strokeWidth * 2.3}`, strokeLinecap: 'round' } as const)
    : { strokeDasharray: isDashed ? '5 4' : undefined };

export function SurfaceView({ paint, rect }: { readonly paint: Surface; readonly rect: Rect }) {
  const { kind, fill, stroke, strokeWidth, isDashed, hatch } = paint;
  const { x, y, width, height } = rect;
  const look = { fill, stroke, strokeWidth, ...patternOf(paint) };
  const stripes = hatch !== undefined && <path d={hatchPath(rect)} stroke={hatch} strokeWidth={3} />;
  if (kind === 'rect')
    return (
      <>
        <rect {...rect} rx={Math.min(paint.radius ?? 0, width / 2, height / 2)} {...look} />
        {paint.division && <path d={gridPath(rect, paint.division)} stroke={stroke} />}
        {stripes}
      </>
    );
  if (kind === 'tag')
    return <path d={`M${x} ${y + height / 2}L${x + 10} ${y}H${x + width}v${height}H${x + 10}z`} {...look} />;
  if (kind === 'ticket') {
    const side = height / 2 - 4;
    return (
      <path
        d={`M${x} ${y}h${width}v${side}a4 4 0 0 0 0 8v${side}h${-width}v${-side}a4 4 0 0 0 0 -8z`}
        {...look}
      />
    );
  }
  if (kind === 'disk') {
    const rim = height / 8;
    const arc = (way: 1 | -1) => `a${width / 2} ${rim} 0 0 1 ${way * width} 0`;
    return (
      <>
        <path d={`M${x} ${y + rim}h${width}v${height - 2 * rim}${arc(-1)}z`} {...look} />
        <path d={`M${x} ${y + rim}${arc(1)}${arc(-1)}`} {...look} />
      </>
    );
  }
  const fold = Math.min(16, height / 3.4, width / 2.6);
  const r = fold / 3;
  const corner = `M${x + width - fold} ${y}l${fold} ${fold}`;
  return (
    <>
      <path
        d={`${corner}V${y + height - r}q0 ${r} ${-r} ${r}H${x + r}q${-r} 0 ${-r} ${-r}V${y + r}q0 ${-r} ${r} ${-r}z`}
        {...look}
      />
      {stripes}
      {paint.isDotted ? (
        <path d={`M${x + width - fold} ${y}v${fold}h${fold}`} fill="none" stroke={stroke} opacity={0.6} />
      ) : (
        !isDashed && <path d={`${corner}h${-fold}z`} fill={stroke} />
      )}
    </>
  );
}

function SlabView({ paint, rect }: { readonly paint: Surface; readonly rect: Rect }) {
  const { fill, stroke, strokeWidth, isDashed, hatch, depth = 0 } = paint;
  const { x, y, width, height } = rect;
  const rise = depth * SLAB_RISE;
  const isSolid = !isDashed && hatch === undefined;
  return (
    <g {...{ fill, stroke, strokeWidth }} strokeDasharray={isDashed ? '1.5 3.5' : undefined}>
      <path
        d={`M${x} ${y}l${depth} ${-rise}h${width}l${-depth} ${rise}z`}
        fill={isSolid ? mix(fill, 'var(--s1)', 0.42) : fill}
      />
      <path
        d={`M${x + width} ${y}l${depth} ${-rise}v${height}l${-depth} ${rise}z`}
        fill={isSolid ? mix(fill, '#000000', 0.25) : fill}
      />
      <rect {...rect} />
      {hatch !== undefined && <path d={hatchPath(rect)} stroke={hatch} strokeWidth={3} />}
    </g>
  );
}

function DotsView({
  paint: { pitch, columns, colours },
  rect,
}: {
  readonly paint: Extract<Paint, { kind: 'dots' }>;
  readonly rect: Rect;
}) {
  const side = pitch * 0.8;
  const square = (i: number) =>
    `M${rect.x + (i % columns) * pitch} ${rect.y + Math.floor(i / columns) * pitch}h${side}v${side}h${-side}z`;
  return [...groupBy(colours.keys(), (i) => colours[i])].map(([colour, indexes]) => (
    <path key={colour} d={indexes.map(square).join('')} fill={colour} />
  ));
}

function PaintView({ paint, rect }: { readonly paint: Paint; readonly rect: Rect }) {
  const { x, y } = centreOf(rect);
  if (paint.kind === 'text')
    return (
      <>
        <BoxText text={paint.text} style={paint} rect={rect} />
        {paint.isStruck && (
          <path d={`M${rect.x - 2} ${y}h${rect.width + 4}`} stroke={paint.colour} opacity={0.6} />
        )}
      </>
    );
  if (paint.kind === 'icon') {
    const Icon = ICONS[paint.name as IconName];
    return <Icon {...rect} color={paint.colour} />;
  }
  if (paint.kind === 'band') {
    const [a, b, c, d] = [...paint.left, ...paint.right].map((offset) => rect.y + offset);
    const [middle, end] = [rect.x + rect.width / 2, rect.x + rect.width];
    return (
      <path
        d={`M${rect.x} ${a}C${middle} ${a} ${middle} ${c} ${end} ${c}V${d}C${middle} ${d} ${middle} ${b} ${rect.x} ${b}z`}
        fill={paint.colour}
      />
    );
  }
  if (paint.kind === 'barrier') {
    const View = BARRIER_VIEWS[paint.shape];
    return <View rect={rect} colour={paint.colour} />;
  }
  if (paint.kind === 'slab') return <SlabView paint={paint} rect={rect} />;
  if (paint.kind === 'dots') return <DotsView paint={paint} rect={rect} />;
  if (paint.kind === 'clock') return <ClockView paint={paint} rect={rect} />;
  if (paint.kind !== 'ring') return <SurfaceView paint={paint} rect={rect} />;
  const circle = { cx: x, cy: y, r: (rect.width - RING_WIDTH) / 2, fill: 'none', strokeWidth: RING_WIDTH };
  return (
    <>
      <circle {...circle} stroke="var(--line)" />
      <circle
        {...circle}
        stroke={paint.colour}
        pathLength={1}
        strokeDasharray={`${paint.share} 1`}
        transform={`rotate(-90 ${x} ${y})`}
      />
    </>
  );
}

export const ItemView = memo(
  ({ item: { paint, rect, opacity } }: { readonly item: Item }) =>
    paint === undefined ? null : (
      <g opacity={opacity}>
        <PaintView paint={paint} rect={rect} />
      </g>
    ),
  // An item's evidence is not painted, and can be far larger than what is.
  ({ item: before }, { item: after }) =>
    before.opacity === after.opacity &&
    jsonEqual(before.rect, after.rect) &&
    jsonEqual(before.paint, after.paint),
);

interface ShaftProps {
  readonly wire: Wire;
  readonly path: string;
}

const SolidShaft = ({ wire, path }: ShaftProps) => (
  <path
    d={path}
    fill="none"
    stroke={wire.colour}
    strokeWidth={wire.width}
    strokeLinecap={wire.isDotted ? 'round' : 'butt'}
    strokeDasharray={wire.isDotted ? '1 7' : wire.isDashed ? '9 6' : undefined}
  />
);

type Hollow = (typeof HOLLOW)[keyof typeof HOLLOW];

const hollowOf = ({ evidence }: Wire, length: number): Hollow | undefined =>
  isInferred(evidence) ? HOLLOW[length > SHORT_LENGTH_MAX ? 'long' : 'short'] : undefined;

const HollowShaft = ({ wire, path, width, wall, dashes }: ShaftProps & Hollow) => (
  <>
    <path d={path} fill="none" stroke={wire.colour} strokeWidth={width} strokeDasharray={dashes} />
    <path d={path} fill="none" stroke="var(--s1)" strokeWidth={width - 2 * wall} />
  </>
);

export const WireView = memo(({ wire }: { readonly wire: Wire }) => {
  const { colour, drawn = 1, junction } = wire;
  const points = simplified(wire.points);
  if (points.length < 2) return null;
  const route = routeThrough(points, 9);
  const hasArrow = hasArrowhead(wire);
  const hollow = hollowOf(wire, route.length);
  const { headLength = ARROW_LENGTH, headReach = 6.5 } = hollow ?? {};
  const path = route.pathTo(hasArrow ? drawn - headLength / route.length : drawn);
  const [tip, behind] = [route.at(drawn), route.at(drawn - 2 / route.length)];
  const angle = (Math.atan2(tip.y - behind.y, tip.x - behind.x) * 180) / Math.PI;
  return (
    <g opacity={wire.opacity} data-subject={wire.target && subjectAttribute(wire.target.id)}>
      {hollow ? <HollowShaft {...{ wire, path }} {...hollow} /> : <SolidShaft {...{ wire, path }} />}
      {junction && drawn === 1 && (
        <circle cx={junction.x} cy={junction.y} r={5} fill="var(--s1)" stroke={colour} strokeWidth={2} />
      )}

      {hasArrow && (
        <path
          d={`M0 0l${-headLength} ${-headReach}v${2 * headReach}z`}
          fill={hollow ? 'var(--s1)' : colour}
          stroke={hollow && colour}
          strokeWidth={hollow?.wall}
          transform={`translate(${tip.x} ${tip.y}) rotate(${angle})`}
        />
      )}
    </g>
  );
});

export const Painted = ({ children }: { readonly children: ReactNode }) => (
  <g style={TEXT_STYLE} strokeLinejoin="round" strokeLinecap="butt">
    {children}
  </g>
);

/** Only a picture. `InteractiveFrame` also has the targets. */
export function FrameView({
  frame: { items = [], wires = [], labels = [] },
}: {
  readonly frame: Partial<Frame>;
}) {
  return (
    <Painted>
      {items.map((item) => (
        <ItemView key={item.id} item={item} />
      ))}
      {wires.map((wire) => (
        <WireView key={wire.id} wire={wire} />
      ))}
      {labels.map((item) => (
        <ItemView key={item.id} item={item} />
      ))}
    </Painted>
  );
}
