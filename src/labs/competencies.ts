/** The competencies of the CKA and CKAD curricula, by exam domain. */
import { EXAM_DOMAINS, type ExamDomain } from '../lessons/format/lesson.ts';
import type { LabCard } from './format/lab.ts';

export const EXAMS = ['cka', 'ckad'] as const;

export type Exam = (typeof EXAMS)[number];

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

export const domainsOf = (exam: Exam): readonly ExamDomain[] =>
  EXAM_DOMAINS.filter((id) => id.startsWith(`${exam}/`));

/** IDs such as `cka/storage/claims`. */
export const competenciesOf = (id: ExamDomain): readonly string[] =>
  CURRICULUM[id].competencies.map((name) => `${id}/${name}`);

export const COMPETENCIES: readonly string[] = EXAM_DOMAINS.flatMap(competenciesOf);

/** The domain of the lab's first competency in this exam. Undefined if the lab is not part of the exam. */
export function mainDomainOf(
  { competencies }: Pick<LabCard, 'competencies'>,
  exam: Exam,
): ExamDomain | undefined {
  const first = competencies.find((id) => id.startsWith(`${exam}/`));
  return domainsOf(exam).find((id) => first?.startsWith(`${id}/`));
}
