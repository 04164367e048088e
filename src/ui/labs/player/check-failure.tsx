/** Why a check failed: what was tried, what was expected and what happened. */
import { Fragment } from 'react';
import type { GradedCheck } from '../../../labs/format/lab.ts';
import { describeFailure, describeStep, FAILURE_PARTS } from '../../../labs/observations/describe.ts';
import type { CheckResult } from '../../../protocol/lab.ts';
import { useText } from '../../kit/i18n.ts';
import { LabLine } from '../state/lab-text.tsx';
import type { LabTask } from '../state/store.ts';
import { withheldIn } from './check-rows.ts';
import css from './task-panel.module.css';

interface Props {
  readonly check: GradedCheck;
  readonly result: CheckResult;
  readonly task: LabTask;
}

export function CheckFailure({ check, result, task: { attempt } }: Props) {
  const t = useText();
  const texts = describeFailure(check, result, t.locale, withheldIn(attempt));
  return (
    <div className={css.failure}>
      <dl>
        {FAILURE_PARTS.map((part) => (
          <Fragment key={part}>
            <dt>{t(`lab.check.${part}`)}</dt>
            <dd>
              <LabLine text={texts[part] || t('lab.check.withheld')} />
            </dd>
          </Fragment>
        ))}
      </dl>
      {attempt.isSubmitted && check.experiment.length > 0 && (
        <details>
          <summary>{t('lab.check.steps')}</summary>
          {check.experiment.map((step, i) => (
            <p key={i}>
              <LabLine text={describeStep(step, t.locale)} />
            </p>
          ))}
        </details>
      )}
    </div>
  );
}
