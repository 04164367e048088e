/** The built-in lessons by level, shown beside the map or in a sheet. */
import { Check, ChevronRight, LayoutGrid, Search } from 'lucide-react';
import { useState } from 'react';
import type { LessonCard } from '../../../lessons/format/lesson.ts';
import { lessonCards } from '../../../lessons/catalog.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { useFoundLessonIds } from './use-found-lesson-ids.ts';
import css from './player.module.css';
import { LessonThumbnail } from './lesson-thumbnail.tsx';
import { startLesson, resumeLesson, isLessonInProgress } from '../../lesson-state/lesson-lifecycle.ts';
import {
  type SavedLessonProgress,
  NO_PROGRESS,
  savedProgressOf,
  useSavedProgress,
} from '../../lesson-state/progress.ts';

type Level = 'all';
const lessonLevels = [{ id: 'all', cards: lessonCards }] as const;

/** A level shows so many lessons at first: the next ones. */
const ROWS = 6;

/** What is to be read next: where a lesson was begun, else the first level that is not done. */
function levelToOpen(): Level | null {
  const isOf = (asked: (card: LessonCard) => boolean) => lessonLevels.find(({ cards }) => cards.some(asked));
  const begun = isOf(({ id }) => savedProgressOf(id).branch !== '' && !savedProgressOf(id).isDone);
  return (begun ?? isOf(({ id }) => !savedProgressOf(id).isDone) ?? lessonLevels[0])?.id ?? null;
}

/**
 * The built-in lessons by level, one level open; beside the map on the first visit, and in a sheet where
 * there is no room beside it.
 */
export function LessonCatalog() {
  const t = useText();
  const session = useSession();
  const [open, setOpen] = useState(levelToOpen);
  const [typed, setTyped] = useState('');
  const foundIds = useFoundLessonIds(typed.trim());
  const isSearching = foundIds !== null;
  const groups = isSearching
    ? lessonLevels
        .map((group) => ({ ...group, cards: group.cards.filter(({ id }) => foundIds.includes(id)) }))
        .filter(({ cards }) => cards.length > 0)
    : lessonLevels;
  // The branches say whether a lesson can be gone on with.
  useSessionState((state) => state.branches);
  return (
    <section className={css.catalog} aria-label={t('lessons.title')}>
      <header>
        <h2>{t('lessons.title')}</h2>
        <Button look="quiet" icon={LayoutGrid} onClick={() => session.set({ isOnLearnHome: true })}>
          {t('lessons.all')}
        </Button>
      </header>
      <label className={css.search}>
        <Search size={16} strokeWidth={1.75} aria-hidden />
        <input
          type="search"
          aria-label={t('lessons.search')}
          placeholder={t('lessons.search')}
          value={typed}
          onChange={(event) => setTyped(event.target.value)}
        />
      </label>
      {groups.map(({ id, cards }) => (
        <LevelGroup
          key={`${id}-${isSearching}`}
          id={id}
          cards={cards}
          isWhole={isSearching}
          isOpen={isSearching || id === open}
          onToggle={() => setOpen(id === open ? null : id)}
        />
      ))}
      {groups.length === 0 && <p className={css.nothing}>{t('lessons.search.none', { text: typed })}</p>}
    </section>
  );
}

/** Where the next lessons begin; the last ones stay together. */
function firstOf(cards: readonly LessonCard[], isNext: (card: LessonCard) => boolean): number {
  const next = Math.max(0, cards.findIndex(isNext));
  return Math.min(next, Math.max(0, cards.length - ROWS));
}

interface GroupProps {
  readonly id: Level;
  readonly cards: readonly LessonCard[];
  /** Shows all of them at once. */
  readonly isWhole: boolean;
  readonly isOpen: boolean;
  readonly onToggle: () => void;
}

function LevelGroup({ id, cards, isWhole, isOpen, onToggle }: GroupProps) {
  const t = useText();
  const progress = useSavedProgress();
  const [shownFrom, setShownFrom] = useState<number | null>(() =>
    isWhole ? null : firstOf(cards, (card) => !savedProgressOf(card.id).isDone),
  );
  const shown = shownFrom === null ? cards : cards.slice(shownFrom, shownFrom + ROWS);
  const done = cards.filter((card) => progress[card.id]?.isDone === true).length;
  return (
    <details className={css.group} open={isOpen}>
      {/* The group that opens closes the one before: the shelf decides, not the element. */}
      <summary
        onClick={(event) => {
          event.preventDefault();
          onToggle();
        }}
      >
        <ChevronRight size={16} strokeWidth={1.75} aria-hidden />
        <strong>{t(`lessons.${id}`)}</strong>
        <span>
          {done === 0
            ? t('lessons.group.count', { n: cards.length })
            : t('lessons.group.done', { n: done, of: cards.length })}
        </span>
      </summary>
      {isOpen && (
        <ul>
          {shown.map((card) => (
            <li key={card.id}>
              <CatalogItem card={card} progress={progress[card.id] ?? NO_PROGRESS} />
            </li>
          ))}
          {shown.length < cards.length && (
            <li>
              <button type="button" className={css.rest} onClick={() => setShownFrom(null)}>
                {t('lessons.group.rest', { n: cards.length - shown.length })}
              </button>
            </li>
          )}
        </ul>
      )}
    </details>
  );
}

function CatalogItem({
  card,
  progress,
}: {
  readonly card: LessonCard;
  readonly progress: SavedLessonProgress;
}) {
  const t = useText();
  const session = useSession();
  const starting = useSessionState((state) => state.engine === 'starting' && state.frontierUs === 0);
  const goesOn = isLessonInProgress(session, card.id);
  const begin = () => void startLesson(session, card.id);
  return (
    <>
      <button
        type="button"
        className={css.lessonCard}
        data-lesson-id={card.id}
        disabled={starting}
        onClick={goesOn ? () => void resumeLesson(session, card.id) : begin}
      >
        <span className={css.picture} data-done={progress.isDone}>
          <LessonThumbnail card={card} />
        </span>
        <span className={css.words}>
          <strong>
            {card.title[t.locale]}
            {progress.isDone && <Check size={16} strokeWidth={2.25} aria-label={t('lessons.done')} />}
          </strong>
          <span>
            {goesOn
              ? t('lessons.goOn')
              : `${t('lessons.minutes', { n: card.minutes })} · ${card.line[t.locale]}`}
          </span>
        </span>
      </button>
      {goesOn && (
        <button type="button" className={css.again} onClick={begin}>
          {t('lessons.again')}
        </button>
      )}
    </>
  );
}
