/** Why the Job controller acts or waits. */
import type { Condition } from '../../../../kube/json/value.ts';
import { jobBackoffInUs } from '../../../../kube/pods/controller-delays.ts';
import type { Reason } from '../../../../protocol/reason.ts';
import { amountReason, entriesOf, listReason, readinessEntry } from '../../../client-go/reasons.ts';
import { untilDeadlineInUs } from './finish-condition.ts';
import { type ManageJobResult, wantedCount } from './manage.ts';
import { isSuspended, type SyncJobContext } from './sync-context.ts';

const SECOND_IN_US = 1_000_000;

function endReason(sync: SyncJobContext, { reason = '', message = '' }: Condition): Reason {
  const { job, succeeded, failed, pods } = sync;
  const { completions = 1, backoffLimit = 0, activeDeadlineSeconds = 0 } = job.spec;
  if (reason === 'CompletionsReached') return amountReason('completions', job, completions, succeeded);
  if (reason === 'DeadlineExceeded')
    return amountReason(
      'deadline',
      job,
      activeDeadlineSeconds,
      activeDeadlineSeconds - Math.ceil((untilDeadlineInUs(sync) ?? 0) / SECOND_IN_US),
    );
  if (reason !== 'BackoffLimitExceeded')
    return listReason('policy', job, [{ name: reason }], [{ name: message }]);
  const restarts = pods
    .flatMap(({ status }) => status?.containerStatuses ?? [])
    .reduce((sum, one) => sum + (one.restartCount ?? 0), 0);
  return amountReason('failures', job, backoffLimit, Math.max(failed, restarts));
}

export function reasonOf(sync: SyncJobContext, ending: Condition | undefined): Reason {
  const { job, active } = sync;
  if (ending !== undefined) return endReason(sync, ending);
  return isSuspended(job)
    ? listReason('suspended', job, [{ name: 'suspend: true' }], entriesOf(active, readinessEntry))
    : amountReason('pods', job, wantedCount(sync), active.length);
}

export function waitOf(
  { job, record }: SyncJobContext,
  { waitInUs }: ManageJobResult,
  nowUs: number,
): Reason | undefined {
  if (!waitInUs) return undefined;
  const delayInUs = Math.max(waitInUs, jobBackoffInUs(record.failures));
  const [wanted, saw] = [delayInUs, delayInUs - waitInUs].map((us) => Math.round(us / SECOND_IN_US)) as [
    number,
    number,
  ];
  return amountReason('backoff', job, wanted, saw, {
    untilUs: nowUs + waitInUs,
    params: { failures: record.failures },
  });
}
