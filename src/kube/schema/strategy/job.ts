/** Models pkg/registry/batch/job/strategy.go. */
import type { Job } from '../../types/batch.ts';
import type { KubeObject } from '../../json/value.ts';
import type { Strategy } from './kind-strategy.ts';

const NAME_LABELS = ['job-name', 'batch.kubernetes.io/job-name'];
const UID_LABEL = 'batch.kubernetes.io/controller-uid';
const UID_LABELS = ['controller-uid', UID_LABEL];

/** Labels of the template and a selector by which a Job knows its own Pods, unless the user selects by hand. Needs the name and the uid. */
function withSelector(job: Job): Job {
  const { name = '', uid = '' } = job.metadata;
  const { template, selector } = job.spec;
  const own = Object.fromEntries([
    ...NAME_LABELS.map((label) => [label, name]),
    ...UID_LABELS.map((label) => [label, uid]),
  ]) as Record<string, string>;
  return {
    ...job,
    spec: {
      ...job.spec,
      selector: { ...selector, matchLabels: { [UID_LABEL]: uid, ...selector?.matchLabels } },
      template: {
        ...template,
        metadata: { ...template?.metadata, labels: { ...own, ...template?.metadata?.labels } },
      },
    },
  };
}

export const jobStrategy: Strategy = {
  prepareForCreate: (object: KubeObject) => {
    const job = object as Job;
    return job.spec.manualSelector === true ? job : withSelector(job);
  },
};
