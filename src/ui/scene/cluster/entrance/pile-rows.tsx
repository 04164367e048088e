/** Piles of requests beside the nodes where they ended. All have the same height, so length is the count. */
import { PENDING } from '../../../../protocol/request-outcome.ts';
import { type Rect, rect } from '../../../diagram/geometry.ts';
import { fitText, MONO_ADVANCE_IN_EM, textWidth } from '../../../diagram/text-width.ts';
import { type Translate, useText } from '../../../kit/i18n.ts';
import { useAppColours } from '../../../widgets/objects/app-colour.ts';
import { Label } from '../../shapes/basics.tsx';
import { FAILED } from '../../shapes/block.tsx';
import { type Pods, tileNameOf } from '../model/pod-names.ts';
import type { Flow } from './flows.ts';
import { type Geometry, TEXT_SIZE } from './geometry.ts';
import type { Pile } from './piles.ts';

const ROWS = 4;
const PITCH = { max: 15, min: 6 } as const;
const COUNT_SIZE = 30;
const GAP = 14;

function failureOf(t: Translate, outcome: string): string {
  if (outcome === PENDING) return t('entrance.noResponse');
  if (outcome === 'ECONNREFUSED') return t('traffic.error.refused');
  return outcome === 'ECONNRESET' ? t('traffic.error.reset') : `HTTP ${outcome}`;
}

interface PileProps {
  readonly pile: Pile;
  readonly box: Rect;
  readonly us: number;
  /** The width of a column of marks. */
  readonly pitch: number;
  /** Another pile belongs to the same app on this node. */
  readonly needsSuffix: boolean;
  readonly opacity: number;
}

function PileOfMarks({ pile: { pods, failure, requests }, box, us, pitch, needsSuffix, opacity }: PileProps) {
  const t = useText();
  const colours = useAppColours();
  const colour = pods[0] ? colours(pods[0].app) : FAILED;
  const count = requests.filter(({ atUs }) => atUs <= us).length;
  const left = textWidth(String(requests.length), COUNT_SIZE) + 8;
  const room = box.width - left;
  const letters = Math.floor(room / (TEXT_SIZE * MONO_ADVANCE_IN_EM));
  const [name, suffix] = failure ? [] : tileNameOf(pods as Pods, Math.max(letters, needsSuffix ? 30 : 0));
  const columnsMax = Math.floor(box.width / pitch);
  const marks = Array.from({ length: Math.min(count, columnsMax * ROWS) }, (_, i) => {
    const [x, y] = [box.x + (Math.floor(i / ROWS) + 0.5) * pitch, box.y + 42 + (i % ROWS) * PITCH.max];
    const r = pitch * 0.27;
    return failure ? `M${x - r} ${y - r}l${2 * r} ${2 * r}m0 ${-2 * r}l${-2 * r} ${2 * r}` : `M${x} ${y}h0`;
  });
  return (
    <g data-pile={failure || pods[0]?.app.name} data-count={count} opacity={opacity}>
      <Label x={box.x} y={box.y + 14} size={COUNT_SIZE} weight={700} fill={colour}>
        {count}
      </Label>
      <Label x={box.x + left} y={box.y + 17} size={TEXT_SIZE} weight={600} fill={colour} isMono={!failure}>
        {failure
          ? fitText(failureOf(t, failure), room + GAP, TEXT_SIZE - 1)
          : needsSuffix && suffix
            ? suffix
            : name}
      </Label>
      <path d={marks.join('')} stroke={colour} strokeWidth={pitch * (failure ? 0.17 : 0.8)} />
    </g>
  );
}

interface PileRowsProps {
  readonly piles: ReadonlyMap<string, readonly Pile[]>;
  readonly geometry: Geometry;
  readonly us: number;
  readonly flows: readonly Flow[];
}

/** No more requests end there. */
const isPast = ({ requests }: Pile, flows: readonly Flow[], us: number): boolean =>
  requests.length > 0 &&
  flows.every((flow) => (flow.closesAtUs ?? us) < us || !flow.requests.some((one) => requests.includes(one)));

export function PileRows({ piles, flows, geometry: { nodes, outside }, us }: PileRowsProps) {
  const widthOf = (row: readonly Pile[]) => (outside.width + GAP) / row.length - GAP;
  const pitches = [...piles.values()].flatMap((row) =>
    row.map(({ requests }) => widthOf(row) / Math.ceil(requests.length / ROWS + 0.01)),
  );
  const pitch = Math.max(PITCH.min, Math.min(PITCH.max, ...pitches));
  return [...piles].flatMap(([node, row]) =>
    row.map((pile, i) => (
      <PileOfMarks
        key={`${node} ${pile.failure} ${pile.pods[0]?.key}`}
        box={rect(outside.x + i * (widthOf(row) + GAP), nodes.get(node)?.y ?? outside.y, widthOf(row), 0)}
        needsSuffix={row.filter(({ pods }) => pods[0]?.app.id === pile.pods[0]?.app.id).length > 1}
        opacity={isPast(pile, flows, us) ? 0.5 : 1}
        {...{ pile, us, pitch }}
      />
    )),
  );
}
