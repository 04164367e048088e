/** The order in which objects are applied. Models kustomize api/internal/builtins/SortOrderTransformer.go, its legacy order. */
import { parseApiVersion } from '../../../../kube/json/value.ts';
import { kindOfResource, nameOf, namespaceOf, type Resource } from './resource.ts';

const FIRST = [
  'Namespace',
  'ResourceQuota',
  'StorageClass',
  'CustomResourceDefinition',
  'ServiceAccount',
  'PodSecurityPolicy',

  'Role',
  'ClusterRole',
  'RoleBinding',
  'ClusterRoleBinding',
  'ConfigMap',
  'Secret',
  'Endpoints',
  'Service',

  'LimitRange',
  'PriorityClass',
  'PersistentVolume',
  'PersistentVolumeClaim',
  'Deployment',
  'StatefulSet',
  'CronJob',
  'PodDisruptionBudget',
];
const LAST = ['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration'];

function rankOf(kind: string): number {
  const first = FIRST.indexOf(kind);
  return first >= 0 ? first - FIRST.length : LAST.indexOf(kind) + 1;
}

/** What stands for nothing comes behind all letters. */
function keyOf(resource: Resource): readonly string[] {
  const { group, version } = parseApiVersion(String(resource.object['apiVersion'] ?? ''));
  const kind = `${group || '~G'}_${version || '~V'}_${kindOfResource(resource)}`;
  return [kind, `${namespaceOf(resource) || '~X'}|${nameOf(resource) || '~N'}`];
}

export function inLegacyOrder(resources: readonly Resource[]): readonly Resource[] {
  return [...resources].sort((a, b) => {
    const byRank = rankOf(kindOfResource(a)) - rankOf(kindOfResource(b));
    if (byRank !== 0) return byRank;
    const [left, right] = [keyOf(a), keyOf(b)];
    const at = left[0] === right[0] ? 1 : 0;
    return (left[at] as string) < (right[at] as string) ? -1 : 1;
  });
}
