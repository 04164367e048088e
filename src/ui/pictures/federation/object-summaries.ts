/** The API objects that the overview names: Karmada's inputs, and whatever a lesson step is about. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { type Cited, stored } from '../../../protocol/evidence.ts';
import { clusterOf, localName, nameIn } from '../../../protocol/cluster-id.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

export interface ObjectSummary extends Cited {
  readonly key: string;
  readonly kind: string;
  readonly name: string;
  readonly isTemplate: boolean;
  readonly replicas?: number;
  /** When a taint policy adds which taint. */
  readonly rule?: string;
  /** How a propagation policy places replicas. */
  readonly placement?: 'duplicated' | 'divided';
}

interface Spec {
  readonly addOnConditions?: readonly {
    readonly conditionType?: string;
    readonly operator?: string;
    readonly statusValues?: readonly string[];
  }[];
  readonly taints?: readonly { readonly effect?: string }[];
  readonly replicas?: number;
  readonly placement?: { readonly replicaScheduling?: { readonly replicaSchedulingType?: string } };
}

const TEMPLATES = ['deployments.apps/', 'statefulsets.apps/'];
const POLICIES = ['propagationpolicies.policy.karmada.io/', 'clusterpropagationpolicies.policy.karmada.io/'];
/** These have their own place in the overview. */
const DRAWN_ELSEWHERE = /^(?:pods|nodes|clusters\.cluster\.karmada\.io|\w+\.work\.karmada\.io)\//;
const LISTED_MAX = 2;

export const isTemplateKey = (key: string): boolean =>
  TEMPLATES.some((prefix) => localName(key).startsWith(prefix));

function ruleOf({ addOnConditions: [condition] = [], taints = [] }: Spec): string {
  const effects = `→ ${taints.map(({ effect }) => effect).join(', ')}`;
  if (condition === undefined) return effects;
  const { conditionType = '', operator, statusValues = [] } = condition;
  return `${conditionType} ${operator === 'NotIn' ? '≠' : '='} ${statusValues.join(', ')} ${effects}`;
}

function summaryOf(key: string, object: unknown): ObjectSummary {
  const { kind, metadata, spec = {} } = object as KubeObject & { readonly spec?: Spec };
  const isTemplate = isTemplateKey(key);
  const summary = {
    key,
    kind,
    name: metadata.name ?? '',
    isTemplate,
    evidence: stored(key, object as KubeObject),
  };
  if (kind === 'ClusterTaintPolicy') return { ...summary, rule: ruleOf(spec) };
  if (!kind.endsWith('PropagationPolicy')) return { ...summary, replicas: spec.replicas };
  // Without `replicaScheduling`, every cluster gets all replicas. Within it, the type defaults to Divided.
  const scheduling = spec.placement?.replicaScheduling;
  const isDivided = scheduling !== undefined && scheduling.replicaSchedulingType !== 'Duplicated';
  return { ...summary, placement: isDivided ? 'divided' : 'duplicated' };
}

/** The objects of one cluster among a step's subjects. */
export const subjectObjectsOf = (
  trace: TraceWindow,
  us: number,
  cluster: string,
  subjects: readonly string[],
): readonly ObjectSummary[] =>
  subjects.flatMap((key) => {
    const isOwn = clusterOf(key) === cluster && !DRAWN_ELSEWHERE.test(localName(key));
    const found = isOwn ? trace.objectAt(key, us) : undefined;
    return found === undefined ? [] : [summaryOf(key, found.object)];
  });

/** Resource templates, then propagation policies, then any other subjects. Those take the place of policies that are not subjects. */
export function karmadaInputsOf(
  trace: TraceWindow,
  us: number,
  cluster: string,
  subjects: readonly string[],
): readonly ObjectSummary[] {
  const listed = [TEMPLATES, POLICIES].flatMap((prefixes) =>
    prefixes
      .flatMap((prefix) => trace.objectsAt(us, nameIn(cluster, prefix)))
      .slice(0, LISTED_MAX)
      .map(({ key, object }) => summaryOf(key, object)),
  );
  const others = subjects.filter((subject) => !listed.some(({ key }) => key === subject));
  const added = subjectObjectsOf(trace, us, cluster, others);
  const kept = listed.filter(
    ({ key, isTemplate }) => added.length === 0 || isTemplate || subjects.includes(key),
  );
  return [...kept, ...added];
}
