import type { CSSProperties, ReactNode } from 'react';
import type { PartId } from '../../../protocol/ids.ts';
import { useText } from '../../kit/i18n.ts';
import { iconOf } from '../../kit/part-icon.tsx';
import { useSession } from '../../session/hooks.ts';
import { pointerHandlers } from '../../scene/cluster/input/pointer-handlers.ts';
import { BalancerFaultTag, useBalancerFault } from './balancer-fault.tsx';
import css from './card.module.css';
import { type PartFault } from '../../scene/cluster/model/part-fault.ts';
import {
  useIsHighlighted,
  useIsSelected,
  useIsCaptionFocus,
  usePartFault,
} from '../../scene/cluster/input/use-part.ts';
import { subjectAttribute } from '../../kit/subject.ts';
import { componentOf } from '../../scene/cluster/model/map-element.ts';

interface CardProps {
  readonly parts: readonly PartId[];
  readonly shown: PartId;
  /** Everything the card says, in one sentence, for who cannot see it. */
  readonly label: string;
  /** The lesson subjects that it draws; by default its parts and their kind, such as `etcd`. */
  readonly subjects?: readonly string[];
  readonly className?: string;
  readonly style?: CSSProperties;
  /** Called before the click selects the part. */
  readonly onClickCapture?: () => void;
  readonly children: ReactNode;
}

/** A card that is one button: click selects its part, double click opens its X-ray, right click its fault menu. */
export function Card({
  parts,
  shown,
  label,
  subjects,
  className,
  style,
  onClickCapture,
  children,
}: CardProps) {
  const session = useSession();
  const selected = useIsSelected(parts);
  const lit = useIsHighlighted(parts);
  const spokenOf = useIsCaptionFocus(parts);
  const fault = usePartFault(shown);
  const balancerFault = useBalancerFault(parts);
  const down = fault === 'stop' || fault === 'crash';
  const names = [
    css.card,
    className ?? '',
    selected ? css.selected : '',
    lit ? css.lit : '',
    spokenOf ? css.spokenOf : '',
    down ? css.down : '',
  ];
  return (
    <button
      type="button"
      tabIndex={-1}
      className={names.filter(Boolean).join(' ')}
      style={style}
      onClickCapture={onClickCapture}
      aria-label={balancerFault === '' ? label : `${label}; ${balancerFault}`}
      aria-pressed={selected}
      aria-current={spokenOf ? 'step' : undefined}
      data-focus={`part:${shown}`}
      data-subject={subjectAttribute(...(subjects ?? [...parts, componentOf(shown)]))}
      {...pointerHandlers(session, { kind: 'part', id: shown }, { kind: 'part', id: shown })}
    >
      {balancerFault !== '' && <BalancerFaultTag text={balancerFault} />}
      {children}
    </button>
  );
}

/** The fault that is on a part, as a zap and a word (`bare`: the zap stands elsewhere); nothing if there is none. */
export function FaultMark({
  fault,
  bare = false,
}: {
  readonly fault: PartFault | null;
  readonly bare?: boolean;
}) {
  const t = useText();
  if (!fault) return null;
  const Zap = iconOf('fault');
  return (
    <span className={css.fault}>
      {!bare && <Zap size={13} strokeWidth={1.75} aria-hidden />}
      {t(`canvas.fault.${fault}`)}
    </span>
  );
}
