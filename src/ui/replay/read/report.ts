/** Which lines of `kubectl describe` say most about an object of each kind. */
import { lookupTable } from '../../../base/lookup.ts';
import type { Condition, KubeObject } from '../../../kube/json/value.ts';
import type { OutputLine } from '../parts/output.ts';

/** Beside those of `parts/fold.ts`, where the name has -1.5, the latest Event -1 and earlier ones -0.7. */
const RANKS = { problem: -1.4, decisive: -1.2, columns: -1.1, telling: -0.9 } as const;

const WORKLOAD_FIELDS = ['Replicas', 'Pods Status', 'Image'];

/** The fields and whole sections that stay before routine lines. */
const TELLING = lookupTable<readonly string[]>({
  Deployment: WORKLOAD_FIELDS,
  ReplicaSet: WORKLOAD_FIELDS,
  StatefulSet: WORKLOAD_FIELDS,
  DaemonSet: [...WORKLOAD_FIELDS, 'Desired Number of Nodes Scheduled'],
  Job: ['Completions', 'Pods Statuses', 'Image'],
  CronJob: ['Schedule', 'Suspend', 'Last Schedule Time', 'Active Jobs', 'Image'],
  NetworkPolicy: ['Spec'],
  PersistentVolume: ['Status', 'Claim', 'Reclaim Policy', 'Capacity'],
  PersistentVolumeClaim: ['Status', 'StorageClass', 'Volume', 'Capacity'],
  HorizontalPodAutoscaler: ['Reference', 'Metrics', 'Min replicas', 'Max replicas'],
  PodDisruptionBudget: ['Min available', 'Max unavailable', 'Status'],
});

/** The kinds whose conditions are a table, and the types in it that are a problem when true. */
const ADVERSE = lookupTable<readonly string[]>({
  Node: ['MemoryPressure', 'DiskPressure', 'PIDPressure', 'NetworkUnavailable'],
  Deployment: ['ReplicaFailure'],
  HorizontalPodAutoscaler: ['ScalingLimited'],
});

const ALLOCATED_RANKS = lookupTable<number>({
  Resource: RANKS.columns,
  cpu: RANKS.decisive,
  memory: RANKS.decisive,
});

const cellsOf = ({ text }: OutputLine): readonly string[] => text.trim().split(/ {2,}/);
const labelOf = ({ text }: OutputLine): string => text.trim().split(':')[0] ?? '';

/** Without its times and its message. A healthy one stays only if it is a Node's readiness. */
function conditionLine(line: OutputLine, object: KubeObject): OutputLine {
  const { conditions = [] } = (object['status'] ?? {}) as { readonly conditions?: readonly Condition[] };
  const adverse = ADVERSE[object.kind];
  const condition = adverse && conditions.find(({ type }) => type === cellsOf(line)[0]);
  if (!condition) return line;
  const { type, status, reason = '' } = condition;
  const isProblem = (status === 'True') === adverse.includes(type);
  const text = `  ${type}  ${status}  ${reason}`;
  if (type === 'Ready') return { ...line, text, rank: RANKS.problem };
  return isProblem ? { ...line, text, rank: RANKS.decisive } : line;
}

/** The sums come from the node's Pods. */
function allocatedLine(line: OutputLine): OutputLine {
  const rank = ALLOCATED_RANKS[cellsOf(line)[0] ?? ''];
  return { ...line, key: 'pods', isFaint: true, ...(rank && { rank }) };
}

/** An Ingress's hosts and paths say enough without their columns, and without a path's deep indentation. */
const ruleLine = (line: OutputLine): OutputLine =>
  ['Host', '----'].includes(cellsOf(line)[0] ?? '')
    ? line
    : { ...line, text: line.text.replace(/^ {5,}/, '    '), rank: RANKS.decisive };

export function rankedReport(lines: readonly OutputLine[], object: KubeObject): readonly OutputLine[] {
  const telling = TELLING[object.kind] ?? [];
  let section = '';
  return lines.map((line) => {
    if (!line.text.startsWith(' ')) section = labelOf(line);
    if (section === 'Conditions') return conditionLine(line, object);
    if (section === 'Allocated resources') return allocatedLine(line);
    if (section === 'Rules' && object.kind === 'Ingress') return ruleLine(line);
    const isTelling = telling.includes(section) || telling.includes(labelOf(line));
    return isTelling ? { rank: RANKS.telling, ...line } : line;
  });
}
