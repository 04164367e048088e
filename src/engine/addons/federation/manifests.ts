/** What Karmada's API server has when it begins: the definitions of its kinds, its namespaces, and a Cluster for each member, as karmadactl init and join leave them. */
import type {
  Definition,
  JsonSchema,
  PrinterColumn,
} from '../../../kube/schema/custom-resources/definition.ts';
import { type InitialObject, withResources } from '../../../kube/kinds/first-objects.ts';
import type { Resource } from '../../../kube/kinds/kinds.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { BINDING, CLUSTER, OVERRIDE, PROPAGATION, TAINT_POLICY, WORK } from './crds.ts';

interface KindSpec {
  readonly group: 'cluster' | 'policy' | 'work';
  readonly version: 'v1alpha1' | 'v1alpha2';
  readonly kind: string;
  readonly plural: string;
  readonly shortNames?: readonly string[];
  readonly isOfCluster?: true;
  readonly schema: JsonSchema;
  /** In front of and behind the age: name and path. */
  readonly columns?: readonly (readonly [name: string, path: string])[];
  readonly wide?: readonly (readonly [name: string, path: string])[];
}

const conditionPath = (type: string) => `.status.conditions[?(@.type=="${type}")].status`;
const BINDING_COLUMNS = [
  ['Scheduled', conditionPath('Scheduled')],
  ['FullyApplied', conditionPath('FullyApplied')],
] as const;
const POLICY_COLUMNS = [
  ['Conflict-Resolution', '.spec.conflictResolution'],
  ['Priority', '.spec.priority'],
] as const;

const KINDS: readonly KindSpec[] = [
  {
    group: 'cluster',
    version: 'v1alpha1',
    kind: 'Cluster',
    plural: 'clusters',
    isOfCluster: true,
    schema: CLUSTER,
    columns: [
      ['Version', '.status.kubernetesVersion'],
      ['Mode', '.spec.syncMode'],
      ['Ready', conditionPath('Ready')],
    ],
    wide: [
      ['Zones', '.spec.zones'],
      ['Region', '.spec.region'],
      ['Provider', '.spec.provider'],
      ['API-Endpoint', '.spec.apiEndpoint'],
    ],
  },
  {
    group: 'policy',
    version: 'v1alpha1',
    kind: 'PropagationPolicy',
    plural: 'propagationpolicies',
    shortNames: ['pp'],
    schema: PROPAGATION,
    columns: POLICY_COLUMNS,
  },
  {
    group: 'policy',
    version: 'v1alpha1',
    kind: 'ClusterPropagationPolicy',
    plural: 'clusterpropagationpolicies',
    shortNames: ['cpp'],
    isOfCluster: true,
    schema: PROPAGATION,
    columns: POLICY_COLUMNS,
  },
  {
    group: 'policy',
    version: 'v1alpha1',
    kind: 'OverridePolicy',
    plural: 'overridepolicies',
    shortNames: ['op'],
    schema: OVERRIDE,
  },
  {
    group: 'policy',
    version: 'v1alpha1',
    kind: 'ClusterOverridePolicy',
    plural: 'clusteroverridepolicies',
    shortNames: ['cop'],
    isOfCluster: true,
    schema: OVERRIDE,
  },
  {
    group: 'policy',
    version: 'v1alpha1',
    kind: 'ClusterTaintPolicy',
    plural: 'clustertaintpolicies',
    isOfCluster: true,
    schema: TAINT_POLICY,
  },
  {
    group: 'work',
    version: 'v1alpha2',
    kind: 'ResourceBinding',
    plural: 'resourcebindings',
    shortNames: ['rb'],
    schema: BINDING,
    columns: BINDING_COLUMNS,
  },
  {
    group: 'work',
    version: 'v1alpha2',
    kind: 'ClusterResourceBinding',
    plural: 'clusterresourcebindings',
    shortNames: ['crb'],
    isOfCluster: true,
    schema: BINDING,
    columns: BINDING_COLUMNS,
  },
  {
    group: 'work',
    version: 'v1alpha1',
    kind: 'Work',
    plural: 'works',
    shortNames: ['wk'],
    schema: WORK,
    columns: [
      ['Workload-Kind', '.spec.workload.manifests[*].kind'],
      ['Applied', conditionPath('Applied')],
    ],
  },
];

const textColumn = ([name, jsonPath]: readonly [string, string]): PrinterColumn => ({
  name,
  jsonPath,
  type: 'string',
});

function definitionOf(words: KindSpec): Definition {
  const { kind, plural, shortNames, schema, columns = [], wide = [] } = words;
  const group = `${words.group}.karmada.io`;
  const hasStatus = schema.properties?.['status'] !== undefined;
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${group}` },
    spec: {
      group,
      names: {
        categories: ['karmada-io'],
        kind,
        listKind: `${kind}List`,
        plural,
        ...(shortNames === undefined ? {} : { shortNames }),
        singular: kind.toLowerCase(),
      },
      scope: words.isOfCluster ? 'Cluster' : 'Namespaced',
      versions: [
        {
          name: words.version,
          served: true,
          storage: true,
          schema: { openAPIV3Schema: schema },
          ...(hasStatus ? { subresources: { status: {} } } : {}),
          additionalPrinterColumns: [
            ...columns.map(textColumn),
            { name: 'Age', jsonPath: '.metadata.creationTimestamp', type: 'date' },
            ...wide.map((column) => ({ ...textColumn(column), priority: 1 })),
          ],
        },
      ],
    },
  };
}

/** Where etcd keeps Clusters; their definition says the same. */
const CLUSTERS: Resource = {
  group: 'cluster.karmada.io',
  version: 'v1alpha1',
  kind: 'Cluster',
  plural: 'clusters',
  singular: 'cluster',
  namespaced: false,
  verbs: [],
  etcdPrefix: 'cluster.karmada.io/clusters',
};

const namespaceOf = (name: string, labels: Readonly<Record<string, string>> = {}): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Namespace',
  metadata: { name, labels: { 'kubernetes.io/metadata.name': name, ...labels } },
  spec: { finalizers: ['kubernetes'] },
  status: { phase: 'Active' },
});

const clusterOf = (name: string): InitialObject => ({
  resource: CLUSTERS,
  object: {
    apiVersion: 'cluster.karmada.io/v1alpha1',
    kind: 'Cluster',
    metadata: { name, generation: 1, finalizers: ['karmada.io/cluster-controller'] },
    spec: { syncMode: 'Push', apiEndpoint: `https://${name}.example:6443` },
  },
});

/** For the members of these names. */
export const karmadaObjects = (memberNames: readonly string[]): readonly InitialObject[] => [
  ...withResources([
    ...KINDS.map(definitionOf),
    namespaceOf('karmada-cluster'),
    namespaceOf('karmada-system'),
    ...memberNames.map((name) => namespaceOf(`karmada-es-${name}`, { 'karmada.io/system': 'true' })),
  ]),
  ...memberNames.map(clusterOf),
];
