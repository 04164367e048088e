/** What Submit creates, and its manifest. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { printYaml } from '../../../kube/printers/yaml-json.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { BY_HAND_SCHEDULER, PACKING_SCHEDULER } from '../../../protocol/scheduler-names.ts';
import type { NodeFit } from '../../../scheduling/explanation.ts';
import { userLabelsOf, userTaintsOf } from '../../story/poses/marks.ts';

export const DRAFT_KINDS = ['Pod', 'Deployment', 'Job'] as const;
export const IMAGES = ['nginx:1.27', 'httpd:2.4', 'redis:7.4'] as const;
export const SCHEDULERS = { spread: undefined, pack: PACKING_SCHEDULER, hand: BY_HAND_SCHEDULER } as const;
export const HOSTNAME_LABEL = 'kubernetes.io/hostname';
const PRIORITY_CLASS = {
  apiVersion: 'scheduling.k8s.io/v1',
  kind: 'PriorityClass',
  metadata: { name: 'high-priority' },
  value: 1000,
} as const;
export const PRIORITY_CLASS_KEY = `priorityclasses.scheduling.k8s.io/${PRIORITY_CLASS.metadata.name}`;
const NAMES = ['web', 'shop', 'blog', 'chat', 'mail', 'wiki', 'docs', 'cart', 'feed', 'maps'];

export const CONSTRAINTS = ['selector', 'toleration', 'spread', 'antiAffinity', 'priority'] as const;
export type Constraint = (typeof CONSTRAINTS)[number];

/** A constraint is a label (`disk=ssd`), a taint's key, a topology key, an app, or a PriorityClass. Empty means none. */
export interface WorkloadDraft extends Readonly<Record<Constraint, string>> {
  readonly kind: (typeof DRAFT_KINDS)[number];
  readonly image: string;
  readonly milliCpu: number;
  readonly memoryInMi: number;
  readonly replicas: number;
  readonly placement: keyof typeof SCHEDULERS;
}

export const DEFAULT_DRAFT: WorkloadDraft = {
  kind: 'Pod',
  image: IMAGES[0],
  milliCpu: 1000,
  memoryInMi: 1024,
  replicas: 3,
  placement: 'spread',
  selector: '',
  toleration: '',
  spread: '',
  antiAffinity: '',
  priority: '',
};

export function freeName(isTaken: (name: string) => boolean): string {
  for (let i = 0; ; i += 1) {
    const name = NAMES[i] ?? `app-${i + 1}`;
    if (!isTaken(name)) return name;
  }
}

export const podCountOf = ({ kind, replicas }: WorkloadDraft): number =>
  kind === 'Deployment' ? replicas : 1;

export const requestsOf = ({
  milliCpu,
  memoryInMi,
}: WorkloadDraft): Readonly<Record<'cpu' | 'memory', string>> => ({
  cpu: milliCpu % 1000 === 0 ? String(milliCpu / 1000) : `${milliCpu}m`,
  memory: memoryInMi % 1024 === 0 ? `${memoryInMi / 1024}Gi` : `${memoryInMi}Mi`,
});

const selecting = (app: string) => ({ matchLabels: { app } });

function specOf(draft: WorkloadDraft, name: string): Pod['spec'] {
  const { kind, image, placement, selector, toleration, spread, antiAffinity, priority } = draft;
  const [key = '', value = ''] = selector.split('=');
  const schedulerName = SCHEDULERS[placement];
  return {
    containers: [
      {
        name,
        image,
        resources: { requests: requestsOf(draft) },
        ...(kind === 'Job' && { command: ['sleep', '20'] }),
      },
    ],
    ...(kind === 'Job' && { restartPolicy: 'Never' }),
    ...(schedulerName && { schedulerName }),
    ...(selector && { nodeSelector: { [key]: value } }),
    ...(toleration && { tolerations: [{ key: toleration, operator: 'Exists' }] }),
    ...(priority && { priorityClassName: priority }),
    ...(spread && {
      topologySpreadConstraints: [
        {
          maxSkew: 1,
          topologyKey: spread,
          whenUnsatisfiable: 'DoNotSchedule',
          labelSelector: selecting(name),
        },
      ],
    }),
    ...(antiAffinity && {
      affinity: {
        podAntiAffinity: {
          requiredDuringSchedulingIgnoredDuringExecution: [
            { topologyKey: HOSTNAME_LABEL, labelSelector: selecting(antiAffinity) },
          ],
        },
      },
    }),
  };
}

/** As the scheduler would get it. `stored` is the PriorityClass, if it exists already. */
export const draftPodOf = (draft: WorkloadDraft, name: string, stored?: KubeObject): Pod => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace: 'default', labels: { app: name } },
  spec: {
    ...specOf(draft, name),
    priority: draft.priority ? Number(stored?.['value'] ?? PRIORITY_CLASS.value) : 0,
  },
});

export function manifestOf(draft: WorkloadDraft, name: string, stored?: KubeObject): string {
  const { kind, replicas, priority } = draft;
  const template = { metadata: { labels: { app: name } }, spec: specOf(draft, name) };
  const [apiVersion, spec] = {
    Pod: ['v1', template.spec],
    Deployment: ['apps/v1', { replicas, selector: selecting(name), template }],
    Job: ['batch/v1', { template }],
  }[kind];
  const workload = {
    apiVersion,
    kind,
    metadata: { name, namespace: 'default', labels: { app: name } },
    spec,
  };
  return [...(priority && !stored ? [PRIORITY_CLASS] : []), workload]
    .map((object) => printYaml(object))
    .join('---\n');
}

/** The values that make sense in this cluster, most likely first. */
export function constraintChoices(
  draft: WorkloadDraft,
  name: string,
  nodes: readonly NodeFit[],
): Readonly<Record<Constraint, readonly string[]>> {
  const labels = nodes.flatMap(({ node }) => userLabelsOf(node));
  const apps = nodes.flatMap(({ pods }) =>
    pods.flatMap(({ pod: { metadata } }) =>
      metadata.namespace === 'default' ? (metadata.labels?.['app'] ?? []) : [],
    ),
  );
  return {
    selector: [...labels.map((label) => label.join('=')), 'disk=ssd'],
    toleration: [...nodes.flatMap(({ node }) => userTaintsOf(node).map(({ key }) => key)), 'gpu'],
    spread: [...labels.map(([key]) => key).filter((key) => key.endsWith('zone')), HOSTNAME_LABEL],
    antiAffinity: draft.kind === 'Deployment' ? [name, ...apps] : [...apps, name],
    priority: [PRIORITY_CLASS.metadata.name],
  };
}
