/** The six cards of the request view. */
import type { ReactNode } from 'react';
import type { RequestFacts } from '../../../protocol/request-facts.ts';
import { type TextCode, useText } from '../../kit/i18n.ts';
import { StageCard } from '../stages/stage-card.tsx';
import type { StageState } from '../../trace/api-requests/stage-state.ts';
import { Authentication, Authorization } from './access-stages.tsx';
import { Mutation, Validation } from './admission-stages.tsx';
import css from './request.module.css';
import { jointState, type RequestModel } from '../../trace/api-requests/request-model.ts';
import { FanOut, Storage } from './storage-stages.tsx';

const CARDS = [
  ['authentication', Authentication],
  ['authorization', Authorization],
  ['mutation', Mutation],
  ['checks', Validation],
  ['storage', Storage],
  ['watch', FanOut],
] as const;
type Card = (typeof CARDS)[number][0];

function stateOf(card: Card, { steps }: RequestModel): StageState {
  if (card === 'mutation') return jointState(steps.defaulting, steps['mutating-admission']);
  return card === 'checks' ? jointState(steps.validation, steps['validating-admission']) : steps[card];
}

function whyNotRun(card: Card, model: RequestModel): TextCode | undefined {
  const state = stateOf(card, model);
  if (state === 'skipped')
    return model.request.verb === 'GET' ? 'xray.api.skippedForRead' : 'xray.api.skipped';
  if (state !== 'unreached') return undefined;
  return card === 'checks' && model.steps.storage === 'failed'
    ? 'xray.api.storedFirst'
    : 'xray.api.unreached';
}

interface RequestStagesProps {
  readonly model: RequestModel | null;
  readonly facts: RequestFacts | undefined;
}

export function RequestStages({ model, facts }: RequestStagesProps): ReactNode {
  const t = useText();
  return (
    <ol className={css.stages} aria-label={t('xray.api.stages')}>
      {CARDS.map(([card, Content], index) => {
        const state = model === null ? 'ahead' : stateOf(card, model);
        const isActive = state === 'now' || state === 'done' || state === 'failed';
        const reason = model === null ? undefined : whyNotRun(card, model);
        return (
          <StageCard
            key={card}
            number={index + 1}
            title={t(`xray.api.${card}`)}
            hint={isActive ? t(`xray.api.${card}.hint`) : ''}
            state={state}
            className={index === 3 ? css.wraps : undefined}
            {...(index % 3 > 0 && { arrow: 'left' })}
          >
            {model !== null && facts !== undefined && isActive ? (
              <Content model={model} facts={facts} />
            ) : (
              <>
                <p>{t(`xray.api.${card}.about`)}</p>
                {reason !== undefined && <p className={css.verdict}>{t(reason)}</p>}
              </>
            )}
          </StageCard>
        );
      })}
    </ol>
  );
}
