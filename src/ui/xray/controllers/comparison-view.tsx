import type { ReactNode } from 'react';
import { useText } from '../../kit/i18n.ts';
import { StatusShape } from '../../kit/status-glyph.tsx';
import { subjectAttribute } from '../../kit/subject.ts';
import { shortName } from '../../widgets/objects/short-name.ts';
import { useSubjects } from '../../widgets/subjects/use-subjects.ts';
import { nameOfKey } from '../stages/names.ts';
import type { Comparison, Item } from './comparison.ts';
import css from './loop.module.css';

const SLOTS_MAX = 6;
const NAME_LETTERS_MAX = 16;

export const signOf = ({ isMet, desired }: Comparison): string => {
  if (isMet === null || !/^\w+$/.test(desired.value)) return '/';
  return isMet ? '=' : '≠';
};

/** The two figures, and below them the objects that were counted. */
export function ComparisonView({ comparison }: { readonly comparison: Comparison }): ReactNode {
  const t = useText();
  const subjects = useSubjects();
  const { items, missing, isMet } = comparison;
  const total = items.length + missing;
  const room = total > SLOTS_MAX ? SLOTS_MAX - 1 : SLOTS_MAX;
  const rank = ({ key, isCounted }: Item) => (subjects.includes(key) ? 2 : Number(!isCounted));
  const kept = new Set(items.toSorted((a, b) => rank(b) - rank(a)).slice(0, room - Math.min(missing, 1)));
  const gaps = Array.from({ length: Math.min(missing, room - kept.size) }, (_, i) => `gap-${i}`);
  const side = (name: 'desired' | 'actual') => (
    <p data-subject={name}>
      <span>{t(`xray.loop.${name}`)}</span>
      <b data-long={comparison[name].value.length > 6}>{comparison[name].value}</b>
      <small>{t.say(comparison[name].label)}</small>
    </p>
  );
  return (
    <>
      <div className={css.figures} data-met={isMet}>
        {side('desired')}
        <strong>{signOf(comparison).replace('/', '')}</strong>
        {side('actual')}
      </div>
      <ul className={css.items} data-wide={items.some(({ key }) => key.startsWith('replicasets'))}>
        {items
          .filter((item) => kept.has(item))
          .map(({ key, glyph, note, isCounted }) => (
            <li
              key={`${key} ${t.say(note)}`}
              title={key}
              data-subject={subjectAttribute(key)}
              data-counted={isCounted}
            >
              <StatusShape status={glyph} size={16} />
              <b>{shortName(nameOfKey(key), NAME_LETTERS_MAX)}</b>
              <small>{t.say(note)}</small>
            </li>
          ))}
        {gaps.map((key) => (
          <li key={key} className={css.gap} data-subject="missing">
            {t('xray.loop.missing')}
          </li>
        ))}
        {total > room && (
          <li className={css.more}>{t('xray.loop.more', { count: total - kept.size - gaps.length })}</li>
        )}
      </ul>
    </>
  );
}
