/** A template as it is sent to a member: without what its own API server has written into it, and with what the member's has. Models pkg/resourceinterpreter/default/native prune/prune.go and retain.go, and pkg/util/objectwatcher. */
import { lookupTable } from '../../../../../base/lookup.ts';
import type { Container } from '../../../../../kube/types/pod.ts';
import { jsonEqual, type JsonObject, type KubeObject } from '../../../../../kube/json/value.ts';
import { MANAGED_ANNOTATIONS, MANAGED_LABELS, RETAIN_REPLICAS } from '../names.ts';

const REVISIONS = ['deployment.kubernetes.io/revision', 'deployment.kubernetes.io/revision-history'];
/** Labels by which a Job finds its own Pods: each cluster's Job has others. */
const JOB_LABELS = [
  'controller-uid',
  'job-name',
  'batch.kubernetes.io/controller-uid',
  'batch.kubernetes.io/job-name',
];

type Marks = Readonly<Record<string, string>>;

function without(object: JsonObject | undefined, fields: readonly string[]): JsonObject | undefined {
  return object && Object.fromEntries(Object.entries(object).filter(([field]) => !fields.includes(field)));
}

interface JobSpec extends JsonObject {
  readonly manualSelector?: boolean;
  readonly selector?: { readonly matchLabels?: Marks };
  readonly template: { readonly metadata?: { readonly labels?: Marks } & JsonObject } & JsonObject;
}

function prunedJob(spec: JobSpec): JsonObject {
  const lasting = without(spec, ['ttlSecondsAfterFinished']) as JobSpec;
  if (spec.manualSelector) return lasting;
  const { selector, template } = lasting;
  const labels = without(template.metadata?.labels, JOB_LABELS);
  return {
    ...lasting,
    ...(selector && { selector: { ...selector, matchLabels: without(selector.matchLabels, JOB_LABELS) } }),
    template: { ...template, metadata: { ...template.metadata, labels } },
  };
}

function prunedSpec({ kind, spec }: KubeObject): unknown {
  if (kind === 'Job') return prunedJob(spec as JobSpec);
  if (kind === 'Service' && (spec as JsonObject)['clusterIP'] !== 'None')
    return without(spec as JsonObject, ['clusterIP', 'clusterIPs']);
  return spec;
}

export function pruned(template: KubeObject): KubeObject {
  const { name, namespace, labels, annotations } = template.metadata;
  const { status: _, ...rest } = template;
  const marks = template.kind === 'Deployment' ? without(annotations, REVISIONS) : annotations;
  return {
    ...rest,
    metadata: {
      name,
      ...(namespace === undefined ? {} : { namespace }),
      ...(labels === undefined ? {} : { labels }),
      ...(marks === undefined ? {} : { annotations: marks as Marks }),
    },
    ...(rest['spec'] === undefined ? {} : { spec: prunedSpec(template) }),
  };
}

/** The object notes which labels and annotations came from Karmada, so that only these go when they go there. */
export function withManagedMarks(manifest: KubeObject): KubeObject {
  const { labels = {}, annotations = {} } = manifest.metadata;
  const names = new Set([...Object.keys(annotations), MANAGED_ANNOTATIONS, MANAGED_LABELS]);
  const marks = {
    [MANAGED_ANNOTATIONS]: [...names].sort().join(','),
    [MANAGED_LABELS]: Object.keys(labels).sort().join(','),
  };
  return { ...manifest, metadata: { ...manifest.metadata, annotations: { ...annotations, ...marks } } };
}

/** What the member has beside what Karmada manages stays. */
function mergedMarks(desired: Marks = {}, observed: Marks = {}, managed = ''): Marks {
  const own = managed.split(',');
  const others = Object.entries(observed).filter(([name]) => !(name in desired) && !own.includes(name));
  return { ...Object.fromEntries(others), ...desired };
}

interface Containers {
  readonly containers?: readonly Container[];
  readonly initContainers?: readonly Container[];
}

/** Mounts that the member's admission has added, such as that of the token. */
const withMounts = (
  wanted: readonly Container[] = [],
  observed: readonly Container[] = [],
): readonly Container[] =>
  wanted.map((container) => {
    const volumeMounts = observed.find(({ name }) => name === container.name)?.volumeMounts;
    return volumeMounts === undefined ? container : { ...container, volumeMounts };
  });

const kept = (observed: JsonObject, fields: readonly string[]): JsonObject =>
  Object.fromEntries(
    fields.flatMap((field) => (observed[field] === undefined ? [] : [[field, observed[field]]])),
  );

/** By kind, what the member's own control plane has filled in. */
const FILLED: Readonly<Record<string, (observed: JsonObject, wanted: JsonObject) => JsonObject>> =
  lookupTable({
    Service: (observed) => kept(observed, ['clusterIP', 'clusterIPs', 'healthCheckNodePort']),
    PersistentVolumeClaim: (observed) => kept(observed, ['volumeName']),
    PersistentVolume: (observed) => kept(observed, ['claimRef']),
    Pod: (observed, wanted) => {
      const [own, theirs] = [wanted as Containers, observed as Containers];
      return {
        ...kept(observed, ['nodeName', 'serviceAccountName', 'volumes']),
        containers: withMounts(own.containers, theirs.containers),
        ...(own.initContainers && { initContainers: withMounts(own.initContainers, theirs.initContainers) }),
      };
    },
    Job: (observed, wanted) => {
      const [{ template }, own] = [observed as JobSpec, wanted as JobSpec];
      const metadata = { ...own.template.metadata, labels: template.metadata?.labels };
      return { ...kept(observed, ['selector']), template: { ...own.template, metadata } };
    },
  });

function retainedSpec(manifest: KubeObject, observed: KubeObject): JsonObject {
  const [wanted, there] = [manifest['spec'] as JsonObject, (observed['spec'] ?? {}) as JsonObject];
  const hasOwnReplicas = manifest.metadata.labels?.[RETAIN_REPLICAS] === 'true';
  return {
    ...wanted,
    ...FILLED[manifest.kind]?.(there, wanted),
    ...(hasOwnReplicas ? kept(there, ['replicas']) : {}),
  };
}

/** The manifest as an update of the object that the member has. */
export function retained(manifest: KubeObject, observed: KubeObject): KubeObject {
  const { resourceVersion, finalizers, ownerReferences, labels, annotations } = observed.metadata;
  return {
    ...manifest,
    metadata: {
      ...manifest.metadata,
      resourceVersion,
      ...(finalizers && { finalizers }),
      ...(ownerReferences && { ownerReferences }),
      labels: mergedMarks(manifest.metadata.labels, labels, annotations?.[MANAGED_LABELS]),
      annotations: mergedMarks(
        manifest.metadata.annotations,
        annotations,
        annotations?.[MANAGED_ANNOTATIONS],
      ),
    },
    ...(manifest['spec'] === undefined ? {} : { spec: retainedSpec(manifest, observed) }),
  };
}

/** Whether an update would change nothing. */
export const isUpToDate = (manifest: KubeObject, observed: KubeObject): boolean =>
  jsonEqual(retained(manifest, observed), retained(pruned(observed), observed));
