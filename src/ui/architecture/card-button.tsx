/** One component: its name, what it does or how it is, and any fault on it. */
import { Crown, Zap } from 'lucide-react';
import { type ButtonHTMLAttributes, type MouseEvent, memo, useCallback } from 'react';
import { type Translate, useText } from '../kit/i18n.ts';
import { StatusShape } from '../kit/status-glyph.tsx';
import { subjectAttribute } from '../kit/subject.ts';
import { useSession, useThrottledAtPlayhead } from '../session/hooks.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { canBreak, faultOn, lookInside, selectionOf } from './card-actions.ts';
import { boundsStyle, CARD_LOOKS, nameOf } from './card-look.ts';
import css from './cards.module.css';
import { EtcdLayers, useEtcdState } from './etcd-layers.tsx';
import { fitName, fitPodName, fitText } from './fit-text.ts';
import type { Card } from './layout/geometry.ts';
import { subjectsOfCard } from './scene.ts';

interface CardButtonProps {
  readonly card: Card;
  readonly fontSize: number;
  readonly isLit: boolean;
  readonly isSelected: boolean;
  /** The tour has just added it. */
  readonly isNew: boolean;
}

const TWO_LINES_MIN = 33;

function rolesOf({ kind, isAbsent }: Card, t: Translate): readonly string[] {
  if (isAbsent) return [t('architecture.absent')];
  const codes = ['role', 'short'].map((length) => `architecture.${length}.${kind}`);
  return codes.filter((code) => t.has(code)).map((code) => t.say({ code }));
}

interface LineProps {
  readonly card: Card;
  readonly fontSize: number;
  readonly fault: string;
}

function SecondLine({ card, fontSize, fault }: LineProps) {
  const t = useText();
  if (fault !== '') return <span className={css.fault}>{fault}</span>;
  const { state, kind, width, height } = card;
  if (state === undefined || (kind !== 'app' && state.status === 'ready')) {
    const role = fitText(rolesOf(card, t), (width - 10) * (height >= 54 ? 1.7 : 1), fontSize);
    return (
      <span className={css.role} style={{ fontSize: role.fontSize }}>
        {role.text}
      </span>
    );
  }
  const word = state.word === 'Running' && state.status !== 'ready' ? t('architecture.notReady') : state.word;
  const status = fitText([word, t(`shell.status.${state.status}`)], width - 22, fontSize);
  return (
    <span className={css.state} style={{ color: `var(--st-${state.status})`, fontSize: status.fontSize }}>
      <StatusShape status={state.status} size={11} />
      {status.text}
    </span>
  );
}

function Title({ card, fontSize: largest, fault }: LineProps) {
  const t = useText();
  const name = card.kind === 'app' ? fitPodName(card.name, card.width, largest) : nameOf(card, t);
  // The leader's crown needs room too.
  const { fontSize, hasIcon } = fitName(name, card.width - (card.kind === 'etcd' ? 14 : 0), largest);
  const Icon = fault === '' ? CARD_LOOKS[card.kind][0] : Zap;
  return (
    <span className={css.title} style={{ fontSize }}>
      {hasIcon && card.kind !== 'more-pods' && card.kind !== 'member' && (
        <Icon size={14} strokeWidth={2} aria-hidden />
      )}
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

export const CardButton = memo(function CardButton({
  card,
  fontSize,
  isLit,
  isSelected,
  isNew,
}: CardButtonProps) {
  const fault = useFaultText(card);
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
      <Title card={card} fontSize={fontSize} fault={fault} />
      {card.kind === 'etcd' && <EtcdLayers id={card.id} isWide={card.width >= 100} fault={fault} />}
      {hasSecondLine && <SecondLine card={card} fontSize={fontSize} fault={fault} />}
      {!hasSecondLine && card.kind !== 'etcd' && fault !== '' && <span className={css.badge}>{fault}</span>}
      {card.node !== '' && <span className="unseen">{card.node.slice('nodes/'.length)}</span>}
    </button>
  );
});
