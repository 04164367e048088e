/** The labs by topic. */
import type { KeyboardEvent } from 'react';
import { groupBy } from '../../../base/collections/group-by.ts';
import type { LabCard } from '../../../labs/format/lab.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { StatusGlyph } from '../../kit/status-glyph.tsx';
import { useSession } from '../../session/hooks.ts';
import { isPassed, type LabResult } from '../progress/progress.ts';
import { startLab } from '../state/actions.ts';
import { listedLabs } from './find-labs.ts';
import { KIND_ICONS, TOPIC_ICONS } from './icons.ts';
import css from './lab-list.module.css';
import { type ChoiceProps, isLabSelected } from './selection.ts';

const PLACE = 'list';

/** The arrow keys select the previous or next lab, so the list is a single tab stop. */
function moveSelection(event: KeyboardEvent<HTMLElement>): void {
  const rows = [...event.currentTarget.querySelectorAll<HTMLElement>('[data-lab]')];
  const from = rows.findIndex((row) => row === event.target);
  const to = { ArrowUp: from - 1, ArrowDown: from + 1, Home: 0, End: rows.length - 1 }[event.key];
  if (from < 0 || to === undefined) return;
  event.preventDefault();
  rows[to]?.focus();
  rows[to]?.click();
}

export function LabList(
  props: ChoiceProps & { readonly cards: readonly LabCard[]; readonly onClear: () => void },
) {
  const { cards, progress, selection, onSelect, inlineDetails, onClear } = props;
  const t = useText();
  const session = useSession();
  if (cards.length === 0)
    return (
      <div className={css.empty}>
        <p>{t('labs.none')}</p>
        <Button onClick={onClear}>{t('labs.showAll')}</Button>
      </div>
    );
  const tabStop = cards.find(({ id }) => isLabSelected(selection, id, PLACE)) ?? cards[0];
  return (
    // oxlint-disable-next-line jsx-a11y/no-static-element-interactions -- it handles the keys of its buttons
    <div className={css.list} onKeyDown={moveSelection}>
      <div className={css.columns}>
        {[...groupBy(cards, ({ topic }) => topic)].map(([topic, shown]) => {
          const Icon = TOPIC_ICONS[topic];
          const all = listedLabs.filter((card) => card.topic === topic);
          const n = all.filter(({ id }) => isPassed(progress, id)).length;
          return (
            <section key={topic} className={css.group}>
              <h3>
                <Icon size={16} strokeWidth={1.75} aria-hidden />
                {t(`labs.topic.${topic}`)}
                <span className="numbers" title={t('labs.passedCount', { n, total: all.length })}>
                  {n} / {all.length}
                </span>
              </h3>
              <ul>
                {shown.map((card) => {
                  const isSelected = isLabSelected(selection, card.id, PLACE);
                  return (
                    <li key={card.id}>
                      <button
                        type="button"
                        className={css.lab}
                        data-lab={card.id}
                        data-passed={isPassed(progress, card.id)}
                        aria-current={isSelected}
                        tabIndex={card === tabStop ? 0 : -1}
                        onClick={() => onSelect({ kind: 'lab', id: card.id, place: PLACE })}
                        onDoubleClick={() => void startLab(session, { id: card.id })}
                      >
                        <strong>{card.title[t.locale]}</strong>
                        <LabFacts card={card} />
                        <Score result={progress.labs[card.id]} />
                      </button>
                      {isSelected && inlineDetails}
                    </li>
                  );
                })}
              </ul>
            </section>
          );
        })}
      </div>
    </div>
  );
}

export function LabFacts({ card: { kind, level, minutes } }: { readonly card: LabCard }) {
  const t = useText();
  const Icon = KIND_ICONS[kind];
  return (
    <span className={css.facts}>
      <Icon size={13} strokeWidth={1.75} aria-hidden />
      {[t(`labs.kind.${kind}`), t(`labs.level.${level}`), t('index.minutes', { n: minutes })].join(' · ')}
    </span>
  );
}

function Score({ result }: { readonly result: LabResult | undefined }) {
  const t = useText();
  if (result === undefined) return null;
  const { passed, score } = result;
  const label = `${t(passed ? 'labs.passed' : 'labs.notPassed')}, ${t('labs.points', { score })}`;
  return (
    <span className={`${css.score} numbers`} role="img" aria-label={label} title={label}>
      <StatusGlyph status={passed ? 'ready' : 'pending'} word={score} />
    </span>
  );
}
