/** The selected component: what it does, and where to go from here. */
import { GraduationCap, ScanSearch, X, Zap } from 'lucide-react';
import { type MouseEvent, useEffect, useLayoutEffect, useRef } from 'react';
import { lessonCards } from '../../lessons/catalog.ts';
import { clamp } from '../diagram/geometry.ts';
import { Button, IconButton } from '../kit/button.tsx';
import { useText } from '../kit/i18n.ts';
import { startLesson } from '../lesson-state/lesson-lifecycle.ts';
import { useSession, useSessionState } from '../session/hooks.ts';
import type { Session } from '../session/session.ts';
import css from './architecture-view.module.css';
import { canBreak, LESSONS, lookInside, selectionOf } from './card-actions.ts';
import type { Card } from './model/inventory.ts';
import { nameOf } from './pose/pose.ts';

const GAP = 10;

const elementOf = (id: string) =>
  document.querySelector<SVGElement>(
    `[data-architecture] [data-subject~="${CSS.escape(id)}"][role="button"]`,
  );

function close(session: Session, id: string): void {
  elementOf(id)?.focus({ preventScroll: true });
  session.select(null);
}

/** Beside the card, on the side with more room, and within the view. */
function placeBeside(popover: HTMLElement, anchor: Element): void {
  const view = popover.offsetParent?.getBoundingClientRect() ?? new DOMRect();
  const card = anchor.getBoundingClientRect();
  const { offsetWidth: width, offsetHeight: height } = popover;
  const isLeft = card.left - view.left > view.right - card.right;
  const left = (isLeft ? card.left - width - GAP : card.right + GAP) - view.left;
  popover.style.left = `${clamp(left, GAP, view.width - width - GAP)}px`;
  popover.style.top = `${clamp(card.top - view.top - GAP, GAP, view.height - height - GAP)}px`;
}

export function CardDetails({ card }: { readonly card: Card }) {
  const t = useText();
  const session = useSession();
  const isInLesson = useSessionState((state) => state.place.kind === 'lesson');
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const anchor = elementOf(card.id);
    if (ref.current !== null && anchor !== null) placeBeside(ref.current, anchor);
  });
  useEffect(() => ref.current?.focus({ preventScroll: true }), []);
  useEffect(() => {
    const popover = ref.current;
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.key !== 'Escape') return;
      event.stopPropagation();
      close(session, card.id);
    };
    popover?.addEventListener('keydown', onKeyDown);
    return () => popover?.removeEventListener('keydown', onKeyDown);
  }, [session, card.id]);
  const openFaultMenu = ({ currentTarget }: MouseEvent) => {
    const { left, bottom } = currentTarget.getBoundingClientRect();
    // The popover would cover what the fault causes.
    close(session, card.id);
    session.openFaultMenu(selectionOf(card), left, bottom + 4);
  };
  const look = lookInside(session, card);
  const lessons = (isInLesson ? [] : (LESSONS[card.kind] ?? [])).flatMap((id) =>
    lessonCards.filter((lesson) => lesson.id === id),
  );
  const name = card.kind === 'apiserver' ? 'kube-apiserver' : nameOf(card, t);
  return (
    <div ref={ref} className={css.details} role="dialog" aria-label={name} tabIndex={-1}>
      <header>
        <h2>{name}</h2>
        <IconButton
          icon={X}
          size="small"
          label={t('architecture.close')}
          onClick={() => close(session, card.id)}
        />
      </header>
      {card.id.includes('/') && !card.isAbsent && <code>{card.id}</code>}
      <p>{t(`architecture.about.${card.kind}`)}</p>
      {card.isAbsent && <p>{t('architecture.missing.federation.why')}</p>}
      <div className={css.actions}>
        {look && (
          <Button icon={ScanSearch} onClick={look}>
            {t(card.kind === 'kibana' ? 'architecture.openLogs' : 'architecture.lookInside')}
          </Button>
        )}
        {canBreak(session, card) && (
          <Button icon={Zap} onClick={openFaultMenu}>
            {t('architecture.break')}
          </Button>
        )}
      </div>
      {lessons.length > 0 && (
        <ul aria-label={t('lessons.title')}>
          {lessons.map(({ id, title }) => (
            <li key={id}>
              <button type="button" onClick={() => void startLesson(session, id)}>
                <GraduationCap size={16} strokeWidth={1.75} aria-hidden />
                {title[t.locale]}
              </button>
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}
