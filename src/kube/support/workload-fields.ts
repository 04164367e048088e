import type { SupportRow } from './support.ts';

const SPEC = { modelled: 'spec' } as const;
const STRATEGY = { modelled: 'rollingUpdate type' } as const;
const REPLICAS = { modelled: 'minReadySeconds replicas selector template' } as const;

/** The workload kinds, by schema name. */
export const WORKLOAD_FIELDS: Readonly<Record<string, SupportRow>> = {
  'apps/v1.Deployment': SPEC,
  'apps/v1.DeploymentSpec': {
    modelled: `minReadySeconds paused progressDeadlineSeconds replicas revisionHistoryLimit selector strategy
      template`,
  },
  'apps/v1.DeploymentStrategy': STRATEGY,
  'apps/v1.RollingUpdateDeployment': { modelled: 'maxSurge maxUnavailable' },
  'apps/v1.ReplicaSet': SPEC,
  'apps/v1.ReplicaSetSpec': REPLICAS,
  'core/v1.ReplicationController': SPEC,
  'core/v1.ReplicationControllerSpec': REPLICAS,

  'apps/v1.StatefulSet': SPEC,
  'apps/v1.StatefulSetSpec': {
    modelled: `minReadySeconds ordinals persistentVolumeClaimRetentionPolicy podManagementPolicy replicas
      revisionHistoryLimit selector serviceName template updateStrategy volumeClaimTemplates`,
  },
  'apps/v1.StatefulSetOrdinals': { modelled: 'start' },
  'apps/v1.StatefulSetPersistentVolumeClaimRetentionPolicy': { modelled: 'whenDeleted whenScaled' },
  'apps/v1.StatefulSetUpdateStrategy': STRATEGY,
  // The feature gate for maxUnavailable is off by default.
  'apps/v1.RollingUpdateStatefulSetStrategy': { modelled: 'partition', noEffect: 'maxUnavailable' },

  'apps/v1.DaemonSet': SPEC,
  'apps/v1.DaemonSetSpec': {
    modelled: 'minReadySeconds revisionHistoryLimit selector template updateStrategy',
  },
  'apps/v1.DaemonSetUpdateStrategy': STRATEGY,
  'apps/v1.RollingUpdateDaemonSet': { modelled: 'maxSurge maxUnavailable' },

  'batch/v1.Job': SPEC,
  'batch/v1.JobSpec': {
    modelled: `activeDeadlineSeconds backoffLimit backoffLimitPerIndex completionMode completions managedBy
      manualSelector maxFailedIndexes parallelism podFailurePolicy podReplacementPolicy selector successPolicy
      suspend template ttlSecondsAfterFinished`,
  },
  'batch/v1.PodFailurePolicy': { modelled: 'rules' },
  'batch/v1.PodFailurePolicyRule': { modelled: 'action onExitCodes onPodConditions' },
  'batch/v1.PodFailurePolicyOnExitCodesRequirement': { modelled: 'containerName operator values' },
  'batch/v1.PodFailurePolicyOnPodConditionsPattern': { modelled: 'status type' },
  'batch/v1.SuccessPolicy': { modelled: 'rules' },
  'batch/v1.SuccessPolicyRule': { modelled: 'succeededCount succeededIndexes' },
  'batch/v1.CronJob': SPEC,
  'batch/v1.CronJobSpec': {
    modelled: `concurrencyPolicy failedJobsHistoryLimit jobTemplate schedule startingDeadlineSeconds
      successfulJobsHistoryLimit suspend timeZone`,
  },
  'batch/v1.JobTemplateSpec': SPEC,
};
