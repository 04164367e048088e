import type { ReactNode } from 'react';
import type { FieldChange } from '../../../protocol/request-facts.ts';
import { useText } from '../../kit/i18n.ts';
import { byNotability, shortPathOf, shortValueOf } from '../../trace/api-requests/field-changes.ts';
import { StageMark } from '../stages/stage-card.tsx';
import css from './request.module.css';
import { Refusal, type StageProps } from './stage-parts.tsx';

const LINES_MAX = 4;

export function Mutation({ model, facts }: StageProps): ReactNode {
  const t = useText();
  const { defaulting, 'mutating-admission': admission } = model.steps;
  if (defaulting === 'failed' || admission === 'failed')
    return (
      <div>
        <Refusal model={model} lines={6} />
      </div>
    );
  const defaults = facts.defaults ?? [];
  const { mutations } = facts;
  const defaultLines = Math.min(defaults.length, mutations.length > 0 ? 1 : LINES_MAX);
  return (
    <>
      <Changes title={t('xray.api.defaults')} changes={facts.defaults} lines={defaultLines} />
      {admission !== 'ahead' && (
        <Changes title={t('xray.api.plugins')} changes={mutations} lines={LINES_MAX - defaultLines} />
      )}
    </>
  );
}

interface ChangesProps {
  readonly title: string;
  /** Null if they are not known. */
  readonly changes: readonly FieldChange[] | null;
  readonly lines: number;
}

function Changes({ title, changes, lines }: ChangesProps): ReactNode {
  const t = useText();
  const sorted = byNotability(changes ?? []);
  const all = sorted.map(({ sign, path, value }) => `${sign} ${path}: ${value}`).join('\n');
  return (
    <div className={css.changes} title={all}>
      <h4>
        {title}{' '}
        <span>
          {changes === null ? t('xray.api.notCompared') : t('xray.api.fields', { count: changes.length })}
        </span>
      </h4>
      <ul>
        {sorted.slice(0, lines).map((change) => (
          <li key={change.path} data-sign={change.sign}>
            <code>
              {change.sign} {shortPathOf(change)}: <b>{shortValueOf(change)}</b>
            </code>
          </li>
        ))}
      </ul>
    </div>
  );
}

export function Validation({ model }: StageProps): ReactNode {
  const t = useText();
  const hasFailed = model.steps.validation === 'failed' || model.steps['validating-admission'] === 'failed';
  return (['validation', 'validating-admission'] as const).map((step) => {
    const state = model.steps[step];
    return (
      <div key={step} className={css.check} data-state={state}>
        <h4>
          {t(`xray.api.step.${step}`)} <StageMark state={state} />
          <span className={state === 'unreached' ? undefined : 'unseen'}>{t(`xray.stage.${state}`)}</span>
        </h4>
        {state === 'failed' && <Refusal model={model} lines={4} />}
        {!hasFailed && <p className={css.note}>{t(`xray.api.step.${step}.about`)}</p>}
      </div>
    );
  });
}
