/** An API request: why it was sent, what it asked and changed, and where its time went. */
import { useState } from 'react';
import type { HopEvent, TraceEvent } from '../../../../protocol/trace.ts';
import { shortPathOf } from '../../../canvas/evidence/summary.ts';
import { useText } from '../../../kit/i18n.ts';
import { verbWithReason } from '../../../narration/event-text.ts';
import { reasonOf } from '../../../trace/api-requests/request-model.ts';
import { useRequestFacts } from '../../../widgets/use-request-facts.ts';
import { Fact, Facts } from '../page-parts.tsx';
import css from '../panel.module.css';
import { useIsTight } from '../use-is-tight.ts';
import { ChangedFact, StatusFact, WhyFact } from './fact-rows.tsx';
import { ObservedTitle } from './observed-head.tsx';
import { isImpersonated, type RequestCourse, requestCourseOf, type StageId } from './request-course.ts';
import { useReading } from './use-reading.ts';
import { Waterfall } from './waterfall.tsx';

const ITEMS_SHOWN = 3;

function ResponseFact({ course: { request, answer, model } }: { readonly course: RequestCourse }) {
  const t = useText();
  if (answer === undefined) return <Fact name={t('evidence.response')}>{t('evidence.response.none')}</Fact>;
  const isRefused = Number(answer.verb) >= 400;
  return (
    <Fact name={t('evidence.response')}>
      <code className={css.status} data-tone={isRefused ? 'bad' : 'good'}>
        {verbWithReason(answer.verb)}
      </code>{' '}
      {t('evidence.after', { took: answer.dueAtUs - request.atUs })}
      {isRefused && model.message !== '' && <small data-message>{reasonOf(model)}</small>}
    </Fact>
  );
}

function ResultFact({ course: { request, answer, write } }: { readonly course: RequestCourse }) {
  const t = useText();
  if (write !== undefined) return <ChangedFact write={write} />;
  if (answer === undefined) return null;
  const items = answer.items ?? request.items;
  if (items === undefined)
    return (
      <Fact name={t('evidence.changed')}>
        {t(request.verb === 'GET' ? 'evidence.changed.read' : 'evidence.changed.nothing')}
      </Fact>
    );
  return (
    <Fact name={t('evidence.returned')}>
      {t('evidence.returned.objects', { n: items.length })}
      <small>
        <code>
          {[...items.slice(0, ITEMS_SHOWN), ...(items.length > ITEMS_SHOWN ? ['…'] : [])].join(', ')}
        </code>
      </small>
    </Fact>
  );
}

interface RequestSummaryProps {
  /** The request itself, its response or one of its phases. */
  readonly event: TraceEvent;
  readonly request: HopEvent;
}

export function RequestSummary({ event, request }: RequestSummaryProps) {
  const t = useText();
  const course = useReading(request, requestCourseOf);
  const facts = useRequestFacts(course.model);
  const [wanted, setOpen] = useState<StageId>();
  const open = course.stages.find(({ id, state }) => id === wanted && state !== 'unreached')?.id;
  // The Raft diagram needs the title's height.
  const hasTitle = (!useIsTight() && open !== 'wal') || open === undefined;
  const user = facts?.user ?? '';
  const asUser = isImpersonated(course) ? 'evidence.user.impersonated' : 'evidence.user';
  return (
    <>
      {hasTitle && (
        <div>
          <ObservedTitle event={event} />
          {open === undefined && (
            <p className={css.subtitle}>
              {t(event.kind === 'hop' && event !== request ? 'evidence.user.to' : asUser)}{' '}
              <code>{user === '' ? (facts ? t('evidence.user.unknown') : '…') : user}</code>
            </p>
          )}
        </div>
      )}
      {open === undefined && (
        <Facts>
          <WhyFact event={request} />
          <Fact name={t('evidence.request')}>
            <code title={request.label}>
              <b>{request.verb}</b> {shortPathOf(request)}
            </code>
          </Fact>
          {event.kind === 'hop' && <StatusFact hop={event} />}
          <ResponseFact course={course} />
          <ResultFact course={course} />
        </Facts>
      )}
      {course.stages.length > 0 && <Waterfall {...{ course, facts, open }} onOpen={setOpen} />}
    </>
  );
}
