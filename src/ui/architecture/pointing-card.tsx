/** What a component does, what breaks without it, and where to go from here. */
import { Ellipsis, GraduationCap, PowerOff, ScanSearch, X, Zap } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { lessonCards } from '../../lessons/catalog.ts';
import type { Rect } from '../diagram/geometry.ts';
import { Button, IconButton } from '../kit/button.tsx';
import { useText } from '../kit/i18n.ts';
import { Menu, type MenuEntry } from '../kit/menu.tsx';
import { startLesson } from '../lesson-state/lesson-lifecycle.ts';
import { tailOf } from '../pictures/map/room.ts';
import { useSession, useSessionState } from '../session/hooks.ts';
import type { Session } from '../session/session.ts';
import css from './architecture-view.module.css';
import { canBreak, stopFaultsOf } from './card-faults.ts';
import { LESSONS } from './card-lessons.ts';
import { lookInside } from './look-inside.ts';
import { type Card, selectionOf } from './model/inventory.ts';
import { nameOf } from './pose/cards.ts';
import { stop } from './stop-card.ts';
import type { Pointed } from './use-pointed.ts';

interface PointingCardProps {
  readonly card: Card;
  readonly area: Rect;
  /** The place of the component, if a tail can reach it. */
  readonly subject: Rect | undefined;
  readonly pointed: Pointed;
  readonly onOpenNode: (name: string) => void;
}

const elementOf = (id: string) =>
  document.querySelector<SVGElement>(
    `[data-architecture] [data-subject~="${CSS.escape(id)}"][role="button"]`,
  );

function close(session: Session, id: string): void {
  elementOf(id)?.focus({ preventScroll: true });
  session.select(null);
}

function NodeChoice({ card, onOpenNode }: Pick<PointingCardProps, 'card' | 'onOpenNode'>) {
  const t = useText();
  const roster = useSessionState((state) => state.roster);
  const names = roster.filter(({ kind }) => kind === 'kubelet').map(({ machine }) => machine);
  return (
    <select
      aria-label={t('architecture.openNode')}
      value=""
      onChange={({ target }) => onOpenNode(target.value)}
    >
      <option value="" disabled>
        {t('architecture.openNode')}
      </option>
      {names.map((name) => name !== card.node && <option key={name}>{name}</option>)}
    </select>
  );
}

function MoreMenu({ card }: { readonly card: Card }) {
  const t = useText();
  const session = useSession();
  const isInLesson = useSessionState((state) => state.place.kind === 'lesson');
  const openFaultMenu = () => {
    const { left = 0, bottom = 0 } = elementOf(card.id)?.getBoundingClientRect() ?? {};
    // The card would cover what the fault causes.
    close(session, card.id);
    session.openFaultMenu(selectionOf(card), left, bottom + 4);
  };
  const lessons = (isInLesson ? [] : (LESSONS[card.kind] ?? [])).flatMap((id) =>
    lessonCards.filter((one) => one.id === id),
  );
  const lines: readonly MenuEntry[] = [
    ...(canBreak(session, card)
      ? [
          {
            kind: 'item',
            id: 'break',
            icon: Zap,
            label: t('architecture.break'),
            onSelect: openFaultMenu,
          } as const,
        ]
      : []),
    ...lessons.map(({ id, title }) => ({
      id,
      kind: 'item' as const,
      icon: GraduationCap,
      label: title[t.locale],
      onSelect: () => void startLesson(session, id),
    })),
  ];
  return (
    lines.length > 0 && (
      <Menu label={t('architecture.more')} align="end" lines={lines}>
        <IconButton icon={Ellipsis} label={t('architecture.more')} />
      </Menu>
    )
  );
}

const TAIL_HALF_WIDTH = 11;

/** It lies under the card, which hides its base. */
function Tail({ area, subject }: { readonly area: Rect; readonly subject: Rect }) {
  const [base, tip] = tailOf(area, subject);
  const share = TAIL_HALF_WIDTH / Math.max(1, Math.hypot(tip.x - base.x, tip.y - base.y));
  const [dx, dy] = [(tip.y - base.y) * share, (base.x - tip.x) * share];
  return (
    <svg className={css.tail} aria-hidden>
      <path d={`M${base.x + dx} ${base.y + dy}L${tip.x} ${tip.y}L${base.x - dx} ${base.y - dy}`} />
    </svg>
  );
}

export function PointingCard({ subject, ...props }: PointingCardProps) {
  return (
    <>
      {subject && <Tail area={props.area} subject={subject} />}
      <Description {...props} />
    </>
  );
}

function Description({
  card,
  area,
  pointed: { isKept, hold },
  onOpenNode,
}: Omit<PointingCardProps, 'subject'>) {
  const t = useText();
  const session = useSession();
  const ref = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (isKept) ref.current?.focus({ preventScroll: true });
  }, [isKept]);
  useEffect(() => {
    const element = ref.current;
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.key !== 'Escape') return;
      event.stopPropagation();
      close(session, card.id);
    };
    // A press keeps the card, so that it is still there when a menu opens or a picture unfolds.
    const keep = () => session.select(selectionOf(card));
    element?.addEventListener('keydown', onKeyDown);
    element?.addEventListener('pointerdown', keep);
    return () => {
      element?.removeEventListener('keydown', onKeyDown);
      element?.removeEventListener('pointerdown', keep);
    };
  }, [session, card]);
  const unstoppable = `architecture.unstoppable.${card.kind}`;
  const [name, look, breaks] = [
    nameOf(card, t),
    lookInside(session, card),
    `architecture.breaks.${card.kind}`,
  ];
  return (
    // oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-noninteractive-element-interactions -- a click that reaches the canvas would close the card
    <div
      ref={ref}
      className={`${css.card} nopan nowheel`}
      style={{ left: area.x, top: area.y, width: area.width, minHeight: area.height }}
      role="dialog"
      aria-label={name}
      tabIndex={-1}
      data-own-keys
      onClick={(event) => event.stopPropagation()}
      onPointerEnter={() => hold(true)}
      onPointerLeave={() => hold(false)}
    >
      <header>
        <h2>{name}</h2>
        {(card.kind === 'node' || card.kind === 'more-nodes') && <NodeChoice {...{ card, onOpenNode }} />}
        {look && card.kind !== 'node' && (
          <Button look="primary" icon={ScanSearch} onClick={look}>
            {t(card.kind === 'kibana' ? 'architecture.openLogs' : 'architecture.lookInside')}
          </Button>
        )}
        {stopFaultsOf(session, card).length > 0 && (
          <Button className={css.stop} icon={PowerOff} onClick={() => void stop(session, card)}>
            {t('architecture.stop')}
          </Button>
        )}
        <MoreMenu card={card} />
        <IconButton icon={X} label={t('architecture.close')} onClick={() => close(session, card.id)} />
      </header>
      <p>{t(`architecture.about.${card.kind}`)}</p>
      {t.has(breaks) && !card.isReplica && <p className={css.breaks}>{t.say({ code: breaks })}</p>}
      {card.isReplica && <p className={css.breaks}>{t.say({ code: `${breaks}.replica` })}</p>}
      {t.has(unstoppable) && <p className={css.note}>{t.say({ code: unstoppable })}</p>}
    </div>
  );
}
