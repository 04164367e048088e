/**
 * The tasks that mock exams draw from, by domain. Each is `exam-tasks/task-NAME.lab`. An exam number must give the
 * same exam in every release, so this table never changes: further tasks need a table for a new range of numbers.
 */
import type { ExamDomain } from '../lessons/format/lesson.ts';

export interface TaskPool {
  /** How many tasks an exam takes from the pool. It follows the domain's weight. */
  readonly count: number;
  readonly ids: readonly string[];
}

const PREFIX = 'task-';

export const isExamTask = (id: string): boolean => id.startsWith(PREFIX);

const pool = (count: number, names: string): TaskPool => ({
  count,
  ids: names.split(/\s+/).map((name) => PREFIX + name),
});

export const EXAM_BANK: Readonly<Record<ExamDomain, TaskPool>> = {
  'cka/architecture': pool(
    4,
    `auditor-access certificate-expiry custom-resource etcd-snapshot helm-install helm-upgrade
    join-command kustomize-release node-maintenance pipeline-access`,
  ),
  'cka/workloads': pool(
    3,
    `agent-everywhere autoscaler-window careful-update dedicated-node frozen-settings one-per-node
    priority-class roll-back secret-variable`,
  ),
  'cka/networking': pool(
    3,
    `egress-policy external-name header-route headless-lookup ingress-path load-balancer named-port
    namespace-policy`,
  ),
  'cka/storage': pool(2, `claim-volume default-class dynamic-claim keep-volume released-volume`),
  'cka/troubleshooting': pool(
    5,
    `busiest-pod container-on-node filter-log ingress-fails kubelet-address log-sidecar names-fail
    no-replicas nothing-scheduled requests-too-large silent-service sorted-list worker-down`,
  ),
  'ckad/design': pool(
    3,
    `agent-everywhere claim-volume dynamic-claim init-content log-sidecar nightly-report parallel-job
    pod-to-deployment`,
  ),
  'ckad/deployment': pool(
    3,
    `blue-green canary-share careful-update helm-install helm-upgrade kustomize-release paused-rollout
    roll-back`,
  ),
  'ckad/observability': pool(
    3,
    `add-probes busiest-pod crash-reason filter-log old-manifest restarting-app sorted-list`,
  ),
  'ckad/configuration': pool(
    4,
    `config-from-file custom-resource default-limits frozen-settings locked-down own-account
    pipeline-access requests-too-large secret-file secret-variable within-quota`,
  ),
  'ckad/networking': pool(
    3,
    `egress-policy external-name fit-the-policy ingress-fails ingress-path named-port namespace-policy
    silent-service`,
  ),
};

/** Releases that had only the table above accepted every number of up to nine digits. */
export const SECOND_SERIES_START = 1_000_000_000;

/** From that number on, these take places in their domains. This table never changes either. */
const REQUIRED: Readonly<Partial<Record<ExamDomain, readonly TaskPool[]>>> = {
  'cka/architecture': [pool(1, 'restore-snapshot upgrade-control-plane')],
  'cka/troubleshooting': [
    pool(1, 'kubelet-address worker-down'),
    pool(1, 'api-refused no-replicas nothing-scheduled'),
  ],
};

export function poolsOf(domain: ExamDomain, seed: number): readonly TaskPool[] {
  const required = seed < SECOND_SERIES_START ? [] : (REQUIRED[domain] ?? []);
  const { count, ids } = EXAM_BANK[domain];
  const rest = {
    count: required.reduce((left, taken) => left - taken.count, count),
    ids: ids.filter((id) => !required.some((taken) => taken.ids.includes(id))),
  };
  return [...required, rest];
}
