import type { LogstashDetail } from '../../../../protocol/view-state.ts';
import { useText } from '../../../kit/i18n.ts';
import { useAtPlayhead } from '../../../session/hooks.ts';
import { roundPlayhead } from '../../../inside/time-format.ts';
import { Card } from '../../../inside/generic/card.tsx';
import table from '../../../inside/generic/generic-xray.module.css';
import { PipelineFlow, FlowStage, FlowLink } from './pipeline-flow.tsx';
import '../texts.ts';

type Worker = LogstashDetail['workers'][number];

/** An answer takes milliseconds; after this time something is wrong. */
const SLOW_IN_US = 5_000_000;

/** A pipeline: who waits to get in, its queue, its workers, and whether its outputs take what they bring. */
export function Logstash({ detail }: { readonly detail: LogstashDetail }) {
  const t = useText();
  const us = useAtPlayhead((_, now) => roundPlayhead(now, 1_000_000));
  const { waiting, queue, workers, outputs } = detail;
  const busyCount = workers.filter(({ phase }) => phase !== 'idle').length;
  const isSlow = ({ phase, sinceUs }: Worker) => phase === 'sending' && us - sinceUs > SLOW_IN_US;
  const isResting = workers.some(({ phase }) => phase === 'resting');
  const isHeld = isResting || workers.some(isSlow);
  return (
    <>
      <Card title={t('xray.logs.way')} wide>
        <PipelineFlow label={t('xray.logs.way')}>
          <FlowStage title="Filebeat" amount={String(waiting)} note={t('xray.logs.noRoomYet')} />
          <FlowLink held={waiting > 0}>
            {t(waiting > 0 ? 'xray.logs.waitsForRoom' : 'xray.logs.acknowledged')}
          </FlowLink>
          <FlowStage
            title={t('xray.logs.queue')}
            amount={`${queue.events} / ${queue.max}`}
            share={queue.events / Math.max(1, queue.max)}
            note={t('xray.logs.inMemory')}
          />
          <FlowLink held={busyCount === workers.length && isHeld}>{t('xray.logs.filters')}</FlowLink>
          <FlowStage
            title={t('xray.logs.workers')}
            amount={`${busyCount} / ${workers.length}`}
            share={busyCount / Math.max(1, workers.length)}
          />
          <FlowLink held={isHeld}>
            {t(isResting ? 'xray.logs.triesAgain' : isHeld ? 'xray.logs.noAnswer' : 'xray.logs.sends')}
          </FlowLink>
          <FlowStage title={t('xray.logs.outputs')} amount={outputs.join(', ')} />
        </PipelineFlow>
      </Card>
      <Card title={t('xray.logs.workers')} count={workers.length}>
        <ul className={table.list}>
          {workers.map((worker, i) => (
            // Workers have no other name.
            <li key={`worker ${i}`}>
              <span>{t(isSlow(worker) ? 'xray.logs.worker.slow' : `xray.logs.worker.${worker.phase}`)}</span>
              <em>
                {worker.phase === 'idle'
                  ? ''
                  : t('xray.logs.batch', { n: worker.events, failures: worker.failures })}
              </em>
            </li>
          ))}
        </ul>
      </Card>
      <Card title={t('xray.logs.events')}>
        <dl className={table.rows}>
          {(
            [
              ['in', detail.inEvents],
              ['out', detail.outEvents],
              ['dropped', detail.droppedEvents],
              ['refused', detail.refusedEvents],
            ] as const
          ).map(([name, count]) => (
            <div key={name}>
              <dt>{t(`xray.logs.count.${name}`)}</dt>
              <dd>{count}</dd>
            </div>
          ))}
        </dl>
      </Card>
    </>
  );
}
