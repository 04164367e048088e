import { Check } from 'lucide-react';
import { type KeyboardEvent, type ReactNode, useEffect, useRef } from 'react';
import { lessonLevels } from '../../../lessons/catalog.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { LessonThumbnail } from '../player/lesson-thumbnail.tsx';
import type { ProgressByLesson, SavedLessonProgress } from '../../lesson-state/progress.ts';
import type { LessonIndexEntry } from './entries.ts';
import css from './lesson-list.module.css';
import { neighborIndex } from './grid-navigation.ts';

interface Props {
  readonly entries: readonly LessonIndexEntry[];
  /** The best first, and not by level. */
  readonly isRanked: boolean;
  readonly isOnlyRelated: boolean;
  readonly typed: string;
  readonly chosen: string;
  readonly progress: ProgressByLesson;
  readonly onChoose: (id: string) => void;
  readonly onClear: () => void;
  /** Stands behind the chosen lesson where there is no room beside the list. */
  readonly children: ReactNode;
}

/** The lessons as small pictures with names; arrow keys go from one to the next. */
export function LessonList(props: Props) {
  const { entries, isRanked, typed, onChoose, onClear } = props;
  const t = useText();
  const list = useRef<HTMLDivElement>(null);
  // Whoever comes for one lesson by its address sees it at once.
  useEffect(() => {
    list.current?.querySelector('[aria-current="true"]')?.scrollIntoView({ block: 'nearest' });
  }, []);
  const onKeyDown = (event: KeyboardEvent) => {
    const tiles = [...(list.current?.querySelectorAll<HTMLElement>('[data-lesson]') ?? [])];
    const from = tiles.findIndex((tile) => tile === event.target);
    const next = from === -1 ? undefined : tiles[neighborIndex(tiles.map(tilePositionOf), from, event.key)];
    if (next === undefined) return;
    event.preventDefault();
    next.focus();
    onChoose(next.dataset['lesson'] ?? '');
  };
  if (entries.length === 0)
    return (
      <div className={css.none}>
        <p role="status">{typed === '' ? t('index.none.chosen') : t('index.none', { text: typed })}</p>
        <Button onClick={onClear}>{t('index.clear')}</Button>
      </div>
    );
  const heading = t(props.isOnlyRelated ? 'index.related' : 'index.found', {
    n: entries.length,
    text: typed,
  });
  return (
    // oxlint-disable-next-line jsx-a11y/no-static-element-interactions -- the lessons in it are buttons, and the keys go from one to the next
    <div ref={list} className={css.list} onKeyDown={onKeyDown}>
      {isRanked ? (
        <section aria-label={heading}>
          <h3>
            <span>{heading}</span>
          </h3>
          <Tiles {...props} />
        </section>
      ) : (
        lessonLevels.map(({ id, cards }) => {
          const ofLevel = entries.filter(({ card }) => cards.includes(card));
          const done = ofLevel.filter(({ card }) => props.progress[card.id]?.isDone === true).length;
          return ofLevel.length === 0 ? null : (
            <section key={id} aria-label={t(`lessons.level.${id}`)}>
              <h3>
                {t(`lessons.level.${id}`)}
                <span>{t(`index.level.${id}`)}</span>
                <span className="numbers">
                  {done} / {ofLevel.length}
                </span>
              </h3>
              <Tiles {...props} entries={ofLevel} />
            </section>
          );
        })
      )}
    </div>
  );
}

const tilePositionOf = (tile: HTMLElement) => {
  const { left, top } = tile.getBoundingClientRect();
  return { left, top };
};

function Tiles({ entries, chosen, progress, onChoose, children }: Props) {
  return (
    <ul>
      {entries.map((entry) => {
        const { id } = entry.card;
        const isChosen = id === chosen;
        return (
          <li key={id}>
            <Tile entry={entry} progress={progress[id]} isChosen={isChosen} onChoose={() => onChoose(id)} />
            {isChosen && children}
          </li>
        );
      })}
    </ul>
  );
}

function Tile({
  entry: { card, outline },
  progress,
  isChosen,
  onChoose,
}: {
  readonly entry: LessonIndexEntry;
  readonly progress: SavedLessonProgress | undefined;
  readonly isChosen: boolean;
  readonly onChoose: () => void;
}) {
  const t = useText();
  const isDone = progress?.isDone === true;
  const step = isDone ? 0 : Math.min(progress?.step ?? 0, outline.steps.length);
  const minutes = t('index.minutes', { n: card.minutes });
  return (
    <button
      type="button"
      className={css.tile}
      data-lesson={card.id}
      data-done={isDone}
      aria-current={isChosen}
      tabIndex={isChosen ? 0 : -1}
      onClick={onChoose}
    >
      <span className={css.picture}>
        <LessonThumbnail card={card} />
      </span>
      <span className={css.words}>
        <strong>{card.title[t.locale]}</strong>
        <span className="numbers">
          {card.number === '' ? minutes : `${card.number} · ${minutes}`}
          {step > 0 && ` · ${t('index.isAt', { n: step, of: outline.steps.length })}`}
          {isDone && <Check size={14} strokeWidth={2.25} aria-label={t('index.isDone')} />}
        </span>
      </span>
    </button>
  );
}
