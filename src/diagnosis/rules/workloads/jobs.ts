import { conditionOf } from '../../../kube/pods/pod-status.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { CronJob, Job } from '../../../kube/types/batch.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { causeAt, excerpt, linkTo } from '../../findings.ts';
import { controlledBy, jsonPatch, kubectl, quote, titleOf } from '../../objects.ts';
import { CONTROLLER_MANAGER } from '../../outages.ts';
import { specField } from '../../pod-rule.ts';
import { podSourceOf } from '../../pod-source.ts';
import { isSuperseded } from '../../revisions.ts';
import { type Finding, objectRule, type Rule } from '../../rule.ts';
import { text } from '../../texts.ts';
import { programOf } from '../containers/container-case.ts';

function suspended(subject: KeyedObject): Finding {
  const params = { object: titleOf(subject.object), field: 'spec.suspend', value: 'true' };
  const resume = jsonPatch(subject.object, [{ op: 'replace', path: '/spec/suspend', value: false }]);
  return {
    links: [linkTo(subject, text('job.suspended', params), [], kubectl('get', subject.object))],
    rootCause: causeAt(subject.key, text('cause.suspended', params)),
    fix: { title: text('fix.unsuspend', params), actions: [resume] },
  };
}

const job = objectRule<Job>('jobs.batch', (subject, snapshot) => {
  const { object } = subject;
  if (isSuperseded(object, snapshot)) return undefined;
  if (object.spec.suspend) return suspended(subject);
  const pods = controlledBy<Pod>(object, 'Pod', snapshot).map(({ key }) => key);
  const failure = conditionOf(object.status, 'Failed') ?? conditionOf(object.status, 'FailureTarget');
  const names = { object: titleOf(object) };
  if (failure?.status !== 'True')
    return {
      links: [linkTo(subject, text('job.unfinished', names))],
      next: pods.length > 0 ? pods : [CONTROLLER_MANAGER],
    };
  const links = [linkTo(subject, text('job.failed', names), quote(failure))];
  const source = podSourceOf(subject, snapshot);
  if (failure.reason === 'DeadlineExceeded') {
    const field = source.specPath.replace(/template\.spec$/, 'activeDeadlineSeconds');
    const params = { object: source.title, field, value: object.spec.activeDeadlineSeconds ?? 0 };
    return { links, rootCause: causeAt(source.key, text('cause.job-deadline', params)) };
  }
  // With restartPolicy OnFailure, the controller deletes the Pod, and its log with it.
  const [field, value] = programOf(object.spec.template.spec.containers[0] ?? { name: '' });
  const params = {
    ...specField(source, `containers[0].${field}`, excerpt(value)),
    limit: object.spec.backoffLimit ?? 6,
  };
  return { links, next: pods, rootCause: causeAt(source.key, text('cause.job-backoff', params)) };
});

const cronJob = objectRule<CronJob>('cronjobs.batch', (subject, snapshot) => {
  if (subject.object.spec.suspend) return suspended(subject);
  return {
    links: [linkTo(subject, text('cron-job.failing', { object: titleOf(subject.object) }))],
    next: controlledBy<Job>(subject.object, 'Job', snapshot).map(({ key }) => key),
  };
});

export const jobRules: readonly Rule[] = [cronJob, job];
