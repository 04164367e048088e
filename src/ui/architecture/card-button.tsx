/** One component: its name, what it does or how it is, and any fault on it. */
import { Crown, Zap } from 'lucide-react';
import { type ButtonHTMLAttributes, type MouseEvent, memo, useCallback } from 'react';
import { type Translate, useText } from '../kit/i18n.ts';
import { StatusShape } from '../kit/status-glyph.tsx';
import { subjectAttribute } from '../kit/subject.ts';
import { useSession, useThrottledAtPlayhead } from '../session/hooks.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { shortName } from '../widgets/objects/short-name.ts';
import { canBreak, faultOn, lookInside, selectionOf } from './card-actions.ts';
import { boundsStyle, CARD_LOOKS, nameOf } from './card-look.ts';
import css from './cards.module.css';
import { EtcdLayers, useEtcdState } from './etcd-layers.tsx';
import { type Card, textWidth } from './layout/geometry.ts';
import { subjectsOfCard } from './scene.ts';

interface CardButtonProps {
  readonly card: Card;
  readonly isLit: boolean;
  readonly isSelected: boolean;
  /** The tour has just added it. */
  readonly isNew: boolean;
}

const TWO_LINES_MIN = 33;
/** The icon, its gap and the card's padding. */
const ICON_ROOM = 27;

/** The longest of the texts that fits, or none. */
const fitting = (texts: readonly string[], width: number): string =>
  texts.find((text) => textWidth(text, 10.4) <= width) ?? '';

/** Shortens a generated suffix so that the icon fits, but never the part of the name that a person chose. */
function podName({ name, width }: Card): string {
  const candidates = Array.from({ length: 20 }, (_, i) => shortName(name, 26 - i));
  const keepsStem = (short: string) => short === name || /-…\w/.test(short);
  const fits = (room: number) => (short: string) => textWidth(short, 12) + room <= width;
  return (
    candidates.filter(keepsStem).find(fits(ICON_ROOM)) ?? candidates.find(fits(10)) ?? shortName(name, 7)
  );
}

function roleOf({ kind, width, height }: Card, t: Translate): string {
  const text = (size: string) => {
    const code = `architecture.${size}.${kind}`;
    return t.has(code) ? [t.say({ code })] : [];
  };
  const lines = height >= 54 && kind !== 'apiserver' ? 1.7 : 1;
  return fitting([...text('role'), ...text('short')], (width - 12) * lines);
}

function SecondLine({ card, fault }: { readonly card: Card; readonly fault: string }) {
  const t = useText();
  if (fault !== '') return <span className={css.fault}>{fault}</span>;
  const { state, kind, width } = card;
  if (state === undefined || (kind !== 'app' && state.status === 'ready'))
    return <span className={css.role}>{roleOf(card, t)}</span>;
  const word = state.word === 'Running' && state.status !== 'ready' ? t('architecture.notReady') : state.word;
  return (
    <span className={css.state} style={{ color: `var(--st-${state.status})` }}>
      <StatusShape status={state.status} size={11} />
      {fitting([word, t(`shell.status.${state.status}`)], width - 22)}
    </span>
  );
}

function Title({
  card,
  name,
  hasFault,
}: {
  readonly card: Card;
  readonly name: string;
  readonly hasFault: boolean;
}) {
  const [Icon] = CARD_LOOKS[card.kind];
  const hasRoom =
    textWidth(name, 12) + ICON_ROOM <= card.width && card.kind !== 'more-pods' && card.kind !== 'member';
  const Shown = hasFault ? Zap : Icon;
  return (
    <span className={css.title}>
      {hasRoom && <Shown size={14} strokeWidth={2} aria-hidden />}
      <span>{name}</span>
      {card.kind === 'etcd' && <LeaderMark id={card.id} />}
    </span>
  );
}

function LeaderMark({ id }: { readonly id: string }) {
  return useEtcdState(id)?.role === 'Leader' ? <Crown size={12} className={css.crown} aria-hidden /> : null;
}

export function useFaultText(card: Card): string {
  const t = useText();
  const read = useCallback((trace: TraceWindow, us: number) => faultOn(trace, us, card), [card]);
  const fault = useThrottledAtPlayhead(read);
  return fault === null ? '' : t(`canvas.fault.${fault}`);
}

/** Click selects, double click looks inside, and the context menu breaks, as on the map. */
export function useCardHandlers(card: Card, isSelected: boolean): ButtonHTMLAttributes<HTMLButtonElement> {
  const session = useSession();
  return {
    'aria-expanded': isSelected,
    onClick: () => session.select(selectionOf(card)),
    onDoubleClick: () => lookInside(session, card)?.(),
    onContextMenu: (event: MouseEvent) => {
      if (!canBreak(session, card)) return;
      event.preventDefault();
      session.openFaultMenu(selectionOf(card), event.clientX, event.clientY);
    },
  };
}

export const CardButton = memo(function CardButton({ card, isLit, isSelected, isNew }: CardButtonProps) {
  const t = useText();
  const fault = useFaultText(card);
  const name = card.kind === 'app' ? podName(card) : nameOf(card, t);
  const hasSecondLine = card.height >= TWO_LINES_MIN && card.kind !== 'etcd';
  return (
    <button
      type="button"
      className={css.card}
      style={boundsStyle(card)}
      data-card={card.id}
      data-kind={card.kind}
      data-flow={CARD_LOOKS[card.kind][1]}
      data-subject={subjectAttribute(...subjectsOfCard(card))}
      data-lit={isLit}
      data-new={isNew}
      data-absent={card.isAbsent}
      data-fault={fault !== ''}
      {...useCardHandlers(card, isSelected)}
    >
      <Title card={card} name={name} hasFault={fault !== ''} />
      {card.kind === 'etcd' && <EtcdLayers id={card.id} isWide={card.width >= 100} fault={fault} />}
      {hasSecondLine && <SecondLine card={card} fault={fault} />}
      {!hasSecondLine && card.kind !== 'etcd' && fault !== '' && <span className={css.badge}>{fault}</span>}
      {card.node !== '' && <span className="unseen">{card.node.slice('nodes/'.length)}</span>}
    </button>
  );
});
