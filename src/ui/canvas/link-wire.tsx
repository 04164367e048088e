/** Wires that can be selected and cut, with their faults where they happen. */
import { placeAt } from '../diagram/box.ts';
import type { Point } from '../diagram/geometry.ts';
import { routeThrough } from '../diagram/route.ts';
import { simplified } from '../diagram/wiring.ts';
import { useText } from '../kit/i18n.ts';
import { useFaults, useSession, useSessionState } from '../session/hooks.ts';
import { pointerHandlers } from './input/pointer-handlers.ts';
import { useIsCaptionFocus, useIsHighlighted } from './input/use-part.ts';
import { type LinkFault, linkFaultOf } from '../cluster-model/components/link-fault.ts';
import { componentOf } from '../cluster-model/components/map-element.ts';
import type { Pair } from '../cluster-model/components/severed.ts';
import { FrameView } from './frame-view.tsx';
import { centred, icon, surface, TONES } from '../shapes/basics.ts';
import css from './stage.module.css';

export type LinkKind = 'http' | 'etcd' | 'raft' | 'cri';

interface LinkWireProps {
  readonly wire: LinkKind;
  readonly pairs: readonly Pair[];
  readonly points: readonly Point[];
}

/** Wires to many nodes share a trunk, so a fault is marked near the card's end. */
const MARK_DISTANCE = 34;

function FaultMark({ fault: { isCut }, at }: { readonly fault: LinkFault; readonly at: Point }) {
  const colour = TONES[isCut ? 'bad' : 'warning'];
  const paint = surface('var(--bg)', { stroke: colour, strokeWidth: 1.5, radius: 12 });
  const mark = centred(
    { id: 'fault', width: 24, height: 24, paint },
    icon(isCut ? 'cut' : 'fault', 15, colour),
  );
  return <FrameView frame={{ items: placeAt(mark, at) }} />;
}

/** A lesson may name an end by its replica, its component or its Node. */
function keysOf(pairs: readonly Pair[]): readonly string[] {
  const namesOf = (part: string) => [
    part,
    part.startsWith('kubelet/') ? part.replace('kubelet', 'nodes') : componentOf(part),
  ];
  const ends = pairs.flatMap(([a, b]) => namesOf(a).flatMap((from) => namesOf(b).map((to) => [from, to])));
  return [...new Set(ends.flatMap(([a, b]) => (a === b ? [] : [`${a}~${b}`, `${b}~${a}`])))];
}

export function LinkWire({ wire, pairs, points }: LinkWireProps) {
  const t = useText();
  const session = useSession();
  const route = routeThrough(simplified(points), 9);
  const d = route.pathTo(1);
  const fault = linkFaultOf(
    t,
    pairs,
    useFaults().map((active) => active.fault),
  );
  const keys = keysOf(pairs);
  const isSelected = useSessionState(
    ({ selection }) => selection?.kind === 'edge' && keys.includes(selection.id),
  );
  const isCurrent = useIsCaptionFocus(keys);
  const isSubject = useSessionState(({ subjects }) => subjects.some((key) => keys.includes(key)));
  const isLit = [useIsHighlighted(keys), isSelected, isCurrent, isSubject].includes(true);
  const [a, b] = pairs[0] ?? [];
  const isSevered = fault?.isSevered === true;
  const stroke = isSevered ? TONES.bad : isLit ? 'var(--now)' : 'var(--line2)';
  const line = (
    <path
      d={d}
      stroke={stroke}
      strokeWidth={isLit ? 2.5 : 1.5}
      strokeDasharray={isSevered ? '5 6' : undefined}
    />
  );
  if (a === undefined || b === undefined) return line;
  const ends = { wire: t(`canvas.legend.${wire}`), a, b };
  const label = fault
    ? t('canvas.label.edgeFault', { ...ends, fault: fault.text })
    : t('canvas.label.edge', ends);
  const selection = { kind: 'edge', id: `${a}~${b}` } as const;

  return (
    <g
      role="button"
      tabIndex={-1}
      className={css.wire}
      aria-pressed={isSelected}
      aria-current={isCurrent ? 'step' : undefined}
      data-focus={`edge:${selection.id}`}
      data-subject={keys.join(' ')}
      {...pointerHandlers(session, selection, selection)}
    >
      <title>{label}</title>
      <path d={d} className={css.touch} />
      {line}
      {fault && (
        <FaultMark
          fault={fault}
          at={route.at(wire === 'raft' ? 0.5 : Math.min(0.5, MARK_DISTANCE / route.length))}
        />
      )}
    </g>
  );
}
