/** The competencies of the CKA and CKAD curricula, by exam domain. */
import type { ExamDomain } from '../lessons/format/lesson.ts';

interface Domain {
  /** The domain's share of its exam. */
  readonly percent: number;
  readonly competencies: readonly string[];
}

const domain = (percent: number, names: string): Domain => ({ percent, competencies: names.split(' ') });

export const CURRICULUM: Readonly<Record<ExamDomain, Domain>> = {
  'cka/architecture': domain(25, 'rbac infrastructure kubeadm lifecycle ha helm kustomize interfaces crds'),
  'cka/workloads': domain(15, 'rollouts configuration autoscaling self-healing scheduling'),
  'cka/networking': domain(20, 'connectivity network-policies services gateway-api ingress coredns'),
  'cka/storage': domain(10, 'storage-classes volume-types claims'),
  'cka/troubleshooting': domain(30, 'nodes components resource-usage logs networking'),
  'ckad/design': domain(20, 'images workloads multi-container volumes'),
  'ckad/deployment': domain(20, 'strategies rollouts helm kustomize'),
  'ckad/observability': domain(15, 'deprecations probes monitoring logs debugging'),
  'ckad/configuration': domain(
    25,
    'crds access quotas configmaps resources secrets service-accounts security-contexts',
  ),
  'ckad/networking': domain(20, 'network-policies services ingress'),
};

/** IDs such as `cka/storage/claims`. */
export const COMPETENCIES: readonly string[] = Object.entries(CURRICULUM).flatMap(([id, { competencies }]) =>
  competencies.map((name) => `${id}/${name}`),
);
