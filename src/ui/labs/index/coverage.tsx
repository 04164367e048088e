/** Which competencies of an exam have labs, which have none, and which the student has passed. */
import type { Exam } from '../../../labs/competencies.ts';
import { useText } from '../../kit/i18n.ts';
import { StatusShape } from '../../kit/status-glyph.tsx';
import { Tooltip } from '../../kit/tooltip.tsx';
import { isPassed } from '../progress/progress.ts';
import { type CompetencyCoverage, competencyName, coverageOf, listedLabs } from './find-labs.ts';
import css from './lab-list.module.css';
import { type ChoiceProps, isLabSelected } from './selection.ts';

function stateOf(competency: CompetencyCoverage): 'none' | 'passed' | 'open' {
  if (competency.labs.length === 0) return 'none';
  return competency.isPassed ? 'passed' : 'open';
}

export function Coverage({ exam, ...choice }: ChoiceProps & { readonly exam: Exam }) {
  const t = useText();
  const domains = coverageOf(listedLabs, exam, choice.progress);
  const states = domains.flatMap(({ competencies }) => competencies.map(stateOf));
  const count = (state: string) => states.filter((one) => one === state).length;
  const summary = {
    exam: exam.toUpperCase(),
    total: states.length,
    covered: states.length - count('none'),
    passed: count('passed'),
  };
  return (
    <div className={css.list}>
      <p className={css.summary}>{t('labs.coverage.summary', summary)}</p>
      <div className={css.weights} aria-hidden>
        {domains.map(({ id, percent, competencies }) => (
          <div key={id} style={{ flexGrow: percent }}>
            <div>
              {competencies.map((competency) => (
                <i
                  key={competency.id}
                  data-state={stateOf(competency)}
                  title={competencyName(t, competency.id)}
                />
              ))}
            </div>
            {t(`index.exam.${id}`)} {percent}%
          </div>
        ))}
      </div>
      <p className={css.summary}>{t('labs.coverage.legend')}</p>
      <div className={css.columns}>
        {domains.map(({ id, percent, competencies }) => (
          <section key={id} className={css.group}>
            <h3>
              {t(`index.exam.${id}`)}
              <span className="numbers">{t('labs.coverage.weight', { percent })}</span>
            </h3>
            <ul>
              {competencies.map((competency) => (
                <Competency key={competency.id} competency={competency} {...choice} />
              ))}
            </ul>
          </section>
        ))}
      </div>
      <p className={css.summary}>{t('labs.coverage.note')}</p>
    </div>
  );
}

function Competency(props: ChoiceProps & { readonly competency: CompetencyCoverage }) {
  const { competency, progress, selection, onSelect, inlineDetails } = props;
  const { id: place, labs } = competency;
  const t = useText();
  return (
    <li>
      <div className={css.competency}>
        {competency.isPassed ? (
          <StatusShape status="ready" label={t('labs.passed')} />
        ) : (
          <i data-state={stateOf(competency)} />
        )}
        <span>{competencyName(t, place)}</span>
        <span className={css.cells}>
          {labs.length === 0 && <em>{t('labs.coverage.none')}</em>}
          {labs.map(({ id, title }) => {
            const label = `${title[t.locale]} (${t(isPassed(progress, id) ? 'labs.passed' : 'labs.notPassed')})`;
            return (
              <Tooltip key={id} text={label}>
                <button
                  type="button"
                  aria-label={label}
                  aria-current={isLabSelected(selection, id, place)}
                  data-passed={isPassed(progress, id)}
                  onClick={() => onSelect({ kind: 'lab', id, place })}
                />
              </Tooltip>
            );
          })}
        </span>
      </div>
      {selection.place === place && inlineDetails}
    </li>
  );
}
