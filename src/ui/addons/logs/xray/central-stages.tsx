/** The stages of a log line after it has left its node: Logstash, a shard and the search result. */
import { Search } from 'lucide-react';
import { useText } from '../../../kit/i18n.ts';
import { Meter, Snippet, Status } from '../../../widgets/stages/stages.tsx';
import { Absent, EventFields, LineStage, type LineStageProps, Message } from './line-stage.tsx';
import css from './logs-xray.module.css';

const fieldOf = ({ fields }: LineStageProps['answer'], wanted: string): string =>
  fields.find(([name]) => name === wanted)?.[1] ?? '';

export function LogstashStage({ answer, journey }: LineStageProps) {
  const t = useText();
  const { logstash } = answer;
  const isBlocked = journey.blocked.includes('logstash');
  const inWorkers = logstash?.workers.reduce((sum, { events }) => sum + events, 0) ?? 0;
  const retrying = isBlocked && (
    <Status status="warning">{t('logLine.logstash.retrying', { n: inWorkers })}</Status>
  );
  return (
    <LineStage
      name="logstash"
      journey={journey}
      title="Logstash"
      aside={logstash === null ? <Status status="stopped">{t('logLine.stopped')}</Status> : retrying}
    >
      {journey.positions.logstash === 'ahead' ? (
        <Absent>{t('logLine.notHere')}</Absent>
      ) : (
        <EventFields answer={answer} fields={journey.logstashFields} />
      )}
      {logstash !== null && (
        <Meter
          label={t(isBlocked ? 'logLine.queue.blocked' : 'logLine.queue')}
          value={`${logstash.queue.events} / ${logstash.queue.max}`}
          share={logstash.queue.events / Math.max(1, logstash.queue.max)}
          isWarning={isBlocked}
        />
      )}
    </LineStage>
  );
}

export function ShardStage({ answer, journey }: LineStageProps) {
  const t = useText();
  const { stored, memberCount } = answer;
  const place = stored && t('logLine.shard', { n: stored.shard });
  return (
    <LineStage
      name="shard"
      journey={journey}
      title="Elasticsearch"
      aside={memberCount === 0 ? <Status status="stopped">{t('logLine.stopped')}</Status> : place}
    >
      {stored === null ? (
        <Absent>{t(answer.isComplete ? 'logLine.notHere' : 'logLine.unavailable')}</Absent>
      ) : (
        <>
          <Snippet>
            <p className={css.field}>
              _index: <b>{stored.index}</b>
            </p>
            <p className={css.field}>
              message: <Message>{fieldOf(answer, 'message')}</Message>
            </p>
          </Snippet>
          <div className={css.copies}>
            {stored.copies.map(({ member, isPrimary, state, hasLine }, i) => (
              <div key={`${member} ${i}`} data-has-line={hasLine}>
                <Status status={hasLine ? 'ready' : state === 'UNASSIGNED' ? 'failed' : 'pending'}>
                  {t(isPrimary ? 'logLine.primary' : 'logLine.replica')}
                </Status>
                <span>{state === 'UNASSIGNED' ? t('discover.nowhere') : member}</span>
              </div>
            ))}
          </div>
        </>
      )}
    </LineStage>
  );
}

export function SearchStage({ picked, answer, journey }: LineStageProps) {
  const t = useText();
  const isFound = journey.positions.search === 'here';
  const waiting = journey.positions.shard === 'here' ? 'logLine.search.refresh' : 'logLine.search.none';
  const isLost = journey.isLost && picked.line !== undefined;
  return (
    <LineStage name="search" journey={journey} title={t('logLine.search')}>
      <p className={css.searchBox}>
        <Search aria-hidden />
        <span className={css.field}>kubernetes.pod.name: {picked.key.split('/').at(-1)}</span>
      </p>
      {isFound ? (
        <div className={css.hit}>
          <time>{fieldOf(answer, '@timestamp')}</time>
          <p className={css.large}>
            <Message>{fieldOf(answer, 'message')}</Message>
          </p>
        </div>
      ) : (
        <Absent>{isLost ? <Status status="failed">{t('logLine.lost')}</Status> : t(waiting)}</Absent>
      )}
    </LineStage>
  );
}
