/** Draws the loop: kube-apiserver, watch, cache, queue, comparison, write, and kube-apiserver again. */
import type { ReactNode } from 'react';
import { useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { subjectAttribute } from '../../kit/subject.ts';
import { objectName } from '../../narration/captions/caption-names.ts';
import { Fitted } from '../stages/fitted.tsx';
import { StageCard } from '../stages/stage-card.tsx';
import { formatTimeSpan } from '../time-format.ts';
import { signOf } from './comparison.ts';
import { ComparisonView } from './comparison-view.tsx';
import { controllerTitle } from './controller-kinds.ts';
import css from './loop.module.css';
import type { LoopModel } from './loop-model.ts';
import { Cache, Queue, Trigger, Writes } from './loop-stages.tsx';

const STAGES = [
  { stage: 'watch', subject: 'watch', arrow: 'left', Content: Trigger },
  { stage: 'cache', subject: 'informer-cache', arrow: 'left', Content: Cache },
  { stage: 'queue', subject: 'work-queue', arrow: 'left', Content: Queue },
  { stage: 'compare', subject: 'compare', arrow: 'top', Content: Seen },
  { stage: 'write', subject: 'write', arrow: 'right', Content: Writes },
] as const;

interface LoopProps {
  readonly model: LoopModel | null;
  readonly isRunning: boolean;
  /** Shown while there is no reconcile. */
  readonly notice: string;
  readonly us: number;
}

export function Loop({ model, isRunning, notice, us }: LoopProps): ReactNode {
  const t = useText();
  const live = isRunning ? model : null;
  // While nothing reconciles, the gap that stays open is the thing to see.
  const unattended = isRunning ? null : (model?.stored ?? null);
  return (
    <Fitted>
      <div className={css.heading}>
        {model === null ? <p>{notice}</p> : <Heading model={model} isRunning={isRunning} us={us} />}
      </div>
      <div className={css.loop}>
        <Server model={live} />
        <ol aria-label={t('xray.loop.stages')}>
          {STAGES.map(({ stage, subject, arrow, Content }, index) => {
            const state = live?.stages[stage] ?? 'ahead';
            const stored = stage === 'compare' ? unattended : null;
            return (
              <StageCard
                key={stage}
                number={index + 1}
                title={t(`xray.loop.${stage}`)}
                hint={
                  stage === 'compare' ? t(stored ? 'xray.loop.compare.now' : 'xray.loop.compare.hint') : ''
                }
                state={state}
                subject={subject}
                arrow={arrow}
                className={css[stage]}
              >
                {live !== null && state !== 'ahead' ? (
                  <Content model={live} us={us} />
                ) : stored === null ? (
                  <p>{t(`xray.loop.${stage}.about`)}</p>
                ) : (
                  <ComparisonView comparison={stored} />
                )}
              </StageCard>
            );
          })}
        </ol>
      </div>
    </Fitted>
  );
}

function Seen({ model }: { readonly model: LoopModel; readonly us: number }): ReactNode {
  const t = useText();
  return model.seen === null ? (
    <p>{t('xray.loop.compare.other')}</p>
  ) : (
    <ComparisonView comparison={model.seen} />
  );
}

function Heading({
  model,
  isRunning,
  us,
}: Pick<LoopProps, 'isRunning' | 'us'> & { model: LoopModel }): ReactNode {
  const t = useText();
  const verb = model.isOver ? 'xray.loop.reconciled' : 'xray.loop.reconciling';
  const ageInUs = us - model.startUs;
  return (
    <p>
      <b data-subject="controller">{t('xray.loop.title', { name: controllerTitle(model.controller) })}</b>{' '}
      {isRunning ? t(verb) : <strong data-subject="stopped">{t('xray.loop.stopped')}</strong>}{' '}
      <b data-subject={subjectAttribute('object', model.objectKey)}>
        {model.objectKey === model.key && model.cached.length === 0 ? model.key : objectName(model.objectKey)}
      </b>{' '}
      {isRunning && ageInUs >= 1_000_000 && (
        <small>{t('xray.loop.ago', { span: formatTimeSpan(ageInUs) })}</small>
      )}
    </p>
  );
}

/** Closes the loop: writes go in at the bottom, and watch events come out at the top. */
function Server({ model }: { readonly model: LoopModel | null }): ReactNode {
  const t = useText();
  const stored = model?.isOver ? model.stored : null;
  return (
    <div className={css.server} data-subject="api-server" data-written={(model?.writes.length ?? 0) > 0}>
      <b>
        <PartIcon kind="kube-apiserver" size={22} coloured />
        kube-apiserver
      </b>
      <p className={css.echo} data-subject="echo" data-lit={(model?.echoes ?? 0) > 0}>
        {t('xray.loop.echo')}
      </p>
      {stored && (
        <p className={css.stored} data-subject="stored-now" data-met={stored.isMet}>
          {t('xray.loop.now')}
          <b data-long={stored.desired.value.length + stored.actual.value.length > 4}>
            {stored.desired.value} {signOf(stored)} {stored.actual.value}
          </b>
        </p>
      )}
    </div>
  );
}
