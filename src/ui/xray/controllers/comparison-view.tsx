import type { ReactNode } from 'react';
import { useText } from '../../kit/i18n.ts';
import { StatusShape } from '../../kit/status-glyph.tsx';
import { subjectAttribute } from '../../kit/subject.ts';
import { shortName } from '../../widgets/objects/short-name.ts';
import { useSubjects } from '../../widgets/subjects/use-subjects.ts';
import { nameOfKey } from '../stages/names.ts';
import { type Comparison, signOf, slotsOf } from './comparison.ts';
import css from './loop.module.css';

const NAME_LETTERS_MAX = 16;

/** The two figures, and below them the objects that were counted. */
export function ComparisonView({ comparison }: { readonly comparison: Comparison }): ReactNode {
  const t = useText();
  const { items, isMet } = comparison;
  const { kept, gaps, more } = slotsOf(comparison, useSubjects());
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
        {kept.map(({ key, glyph, note, isCounted }) => (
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
        {Array.from({ length: gaps }, (_, key) => (
          <li key={key} className={css.gap} data-subject="missing">
            {t('xray.loop.missing')}
          </li>
        ))}
        {more > 0 && <li className={css.more}>{t('xray.loop.more', { count: more })}</li>}
      </ul>
    </>
  );
}
