/** The wires, and the legend of those that are lit. */
import { Scissors } from 'lucide-react';
import { memo } from 'react';
import { useText } from '../kit/i18n.ts';
import { useFaults } from '../session/hooks.ts';
import { boundsStyle } from './card-look.ts';
import { type Box, type Point, pathOf, pointAlong } from './layout/geometry.ts';
import type { Layout } from './layout/layout.ts';
import { FLOW_LAYERS, FLOWS } from './model/components.ts';
import { API_GROUP } from './model/links.ts';
import { isWireCut, type Scene, type Wire } from './scene.ts';
import css from './wires.module.css';

function arrowhead(points: readonly Point[]): string {
  const [[fromX, fromY] = [0, 0], [x, y] = [0, 0]] = points.slice(-2);
  const [dx, dy] = [Math.sign(x - fromX), Math.sign(y - fromY)];
  return `M${x} ${y}l${-6 * dx + 4 * dy} ${-6 * dy + 4 * dx}l${-8 * dy} ${-8 * dx}z`;
}

/** A watch flows away from the API server. Drawn from there, the dots of a shared trunk coincide. */
const drawnPoints = ({ flow, to, points }: Wire) =>
  flow === 'watch' && to === API_GROUP ? points.toReversed() : points;

interface LitWireProps {
  readonly wire: Wire;
  readonly isCut: boolean;
  /** It starts at a card that is not part of this world. */
  readonly isAbsent: boolean;
}

function LitWire({ wire, isCut, isAbsent }: LitWireProps) {
  const points = drawnPoints(wire);
  const [[startX, startY] = [0, 0]] = points;
  const [cutX, cutY] = pointAlong(wire.points, 0.5);
  return (
    <g data-flow={wire.flow} data-cut={isCut} data-absent={isAbsent} className={css.lit}>
      <path className={css.line} d={pathOf(points)} data-subject={wire.subjects.join(' ')} />
      {wire.flow !== 'raft' && <circle className={css.port} cx={startX} cy={startY} r={2.75} />}
      <path className={css.arrow} d={arrowhead(points)} />
      {wire.flow === 'raft' && <path className={css.arrow} d={arrowhead(points.toReversed())} />}
      {isCut && <circle className={css.port} cx={cutX} cy={cutY} r={9} />}
      {isCut && <Scissors x={cutX - 6} y={cutY - 6} size={12} />}
    </g>
  );
}

export const WireLayer = memo(function WireLayer({
  layout,
  scene,
}: {
  readonly layout: Layout;
  readonly scene: Scene;
}) {
  const faults = useFaults().map(({ fault }) => fault);
  const isCut = (wire: Wire) => isWireCut(wire, faults);
  const isLit = (wire: Wire) => scene.litWires.has(wire.id);
  const drawn = scene.wires.filter((wire) => !isLit(wire));
  return (
    <svg className={css.wires} width={layout.width} height={layout.height} aria-hidden>
      {drawn.map((wire) => (
        <path
          key={wire.id}
          className={css.dimmed}
          d={pathOf(wire.points)}
          data-layer={FLOW_LAYERS[wire.flow]}
          data-cut={isCut(wire)}
        />
      ))}
      {[...scene.litWires.values()].map((wire) => (
        <LitWire
          key={wire.id}
          wire={wire}
          isCut={isCut(wire)}
          isAbsent={layout.index.get(wire.from)?.isAbsent === true}
        />
      ))}
    </svg>
  );
});

export function Legend({ bounds, scene }: { readonly bounds: Box; readonly scene: Scene }) {
  const t = useText();
  const lit = new Set([...scene.litWires.values()].map(({ flow }) => flow));
  if (lit.size === 0) return null;
  return (
    <ul className={css.legend} style={boundsStyle(bounds)} aria-label={t('architecture.legend')}>
      {FLOWS.filter((flow) => lit.has(flow))
        .slice(0, 7)
        .map((flow) => (
          <li key={flow} data-flow={flow}>
            <svg width={20} height={6} aria-hidden>
              <path className={css.line} d="M1 3h18" />
            </svg>
            {t(`architecture.flow.${flow}`)}
          </li>
        ))}
    </ul>
  );
}
