/**
 * Reads replica placement from Karmada's store: its bindings, and the Work for each cluster. Pure functions.
 */
import { isReady } from '../../../kube/api/ready-condition.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { type Connection, lastMessage } from '../../trace/connections.ts';
import { requestBehind } from '../../cluster-model/objects/write-messages.ts';
import { type Cited, type Evidence, type Observed, observedAll, stored } from '../../../protocol/evidence.ts';
import { localName, nameIn } from '../../../protocol/cluster-id.ts';
import type { ObjectNow, TraceWindow } from '../../trace/trace-window.ts';

interface Reference {
  readonly kind?: string;
  readonly namespace?: string;
  readonly name?: string;
}

interface BindingLike {
  readonly spec?: {
    readonly resource?: Reference & { readonly replicas?: number };
    readonly replicas?: number;
    readonly clusters?: readonly { readonly name: string; readonly replicas?: number }[];
  };
}

interface ManifestLike {
  readonly kind?: string;
  readonly metadata?: Reference;
  readonly spec?: { readonly replicas?: number };
}

interface WorkLike {
  readonly metadata?: { readonly deletionTimestamp?: string };
  readonly spec?: { readonly workload?: { readonly manifests?: readonly ManifestLike[] } };
}

interface ClusterLike {
  readonly spec?: { readonly taints?: readonly { readonly key: string; readonly effect: string }[] };
  readonly status?: { readonly conditions?: readonly { readonly type: string; readonly status: string }[] };
}

/** A resource template, and what each cluster is to run of it. */
export interface TemplatePlacement extends Cited {
  readonly key: string;
  readonly kind: string;
  readonly name: string;
  /** Null for kinds without replicas. */
  readonly replicas: number | null;
  /** When it was decided last. */
  readonly atUs: number;
  /** The request that wrote that decision. */
  readonly decision: Evidence | undefined;
  readonly shares: Readonly<Record<string, ClusterShare>>;
}

export interface ClusterShare {
  readonly replicas: number | null;
  /** What it was before the last decision; null when there was none. */
  readonly before: number | null;
  /** Its Work: what goes to the cluster. */
  readonly work: 'none' | 'there' | 'going';
  readonly workKey?: string;
  readonly workEvidence?: Evidence;
}

/** How Karmada sees a member. */
export interface MemberClusterStatus extends Cited {
  /** The key of its Cluster object. */
  readonly key: string;
  readonly isReady: boolean;
  readonly taints: readonly string[];
  /** The last health check before this status was written. */
  readonly probe: Evidence | undefined;
}

const SPREADS_MAX = 3;

const sharesIn = (object: unknown): ReadonlyMap<string, number | null> =>
  new Map(
    ((object as BindingLike).spec?.clusters ?? []).map(({ name, replicas }) => [name, replicas ?? null]),
  );

/** The version of a binding before the one that chose the clusters that hold now. */
function changeOf(
  trace: TraceWindow,
  { key, object }: ObjectNow,
  us: number,
): { readonly atUs: number; readonly before: ReadonlyMap<string, number | null> } {
  const text = (value: unknown) => JSON.stringify([...sharesIn(value)]);
  const now = text(object);
  const history = trace.objectHistory(key).filter(({ atUs }) => atUs <= us);
  let atUs = history.at(-1)?.atUs ?? 0;
  for (const version of history.toReversed()) {
    if (version.object === null) break;
    if (text(version.object) !== now) return { atUs, before: sharesIn(version.object) };
    ({ atUs } = version);
  }
  return { atUs, before: new Map() };
}

const isSame = (manifest: ManifestLike, resource: Reference): boolean =>
  manifest.kind === resource.kind &&
  manifest.metadata?.name === resource.name &&
  (manifest.metadata?.namespace ?? '') === (resource.namespace ?? '');

function workOf(
  trace: TraceWindow,
  us: number,
  top: string,
  member: string,
  resource: Reference,
): Pick<ClusterShare, 'work' | 'workKey' | 'workEvidence'> {
  const works = trace.objectsAt(us, nameIn(top, `works.work.karmada.io/karmada-es-${member}/`));
  const work = works.find(({ object }) =>
    (object as WorkLike).spec?.workload?.manifests?.some((manifest) => isSame(manifest, resource)),
  );
  if (work === undefined) return { work: 'none' };
  const isGoing = (work.object as WorkLike).metadata?.deletionTimestamp !== undefined;
  return {
    work: isGoing ? 'going' : 'there',
    workKey: work.key,
    workEvidence: stored(work.key, work.object as KubeObject),
  };
}

/** The bindings that were decided last, newest first. */
export function placementsOf(
  trace: TraceWindow,
  us: number,
  top: string,
  members: readonly string[],
): readonly TemplatePlacement[] {
  const bindings = ['resourcebindings', 'clusterresourcebindings'].flatMap((plural) =>
    trace.objectsAt(us, nameIn(top, `${plural}.work.karmada.io/`)),
  );
  return bindings
    .map((binding) => ({ binding, change: changeOf(trace, binding, us) }))
    .sort((a, b) => b.change.atUs - a.change.atUs)
    .slice(0, SPREADS_MAX)
    .map(({ binding, change: { atUs, before } }) => {
      const { resource = {}, replicas = resource.replicas ?? null } =
        (binding.object as BindingLike).spec ?? {};
      const now = sharesIn(binding.object);
      const shares = members.map((member): readonly [string, ClusterShare] => [
        member,
        {
          replicas: now.has(member) ? (now.get(member) ?? replicas) : 0,
          before: before.has(member) ? (before.get(member) ?? replicas) : before.size > 0 ? 0 : null,
          ...workOf(trace, us, top, member, resource),
        },
      ]);
      return {
        key: localName(binding.key),
        evidence: stored(binding.key, binding.object as KubeObject),
        decision: observedAll([requestBehind(trace, binding.key, atUs)]),
        kind: resource.kind ?? '',
        name: resource.name ?? '',
        replicas,
        atUs,
        shares: Object.fromEntries(shares),
      };
    });
}

/** Karmada's latest request to a member that passes a test. */
export function lastCallOf(
  trace: TraceWindow,
  top: string,
  member: string,
  us: number,
  test: Connection['test'],
): Observed | undefined {
  const ends = { from: [nameIn(top, 'karmada-controller-manager')], to: [nameIn(member, 'kube-apiserver')] };
  return observedAll([lastMessage(trace, { ...ends, test }, us)]);
}

/** What Karmada's Cluster object says of a member; null while there is none. */
export function memberClusterStatus(
  trace: TraceWindow,
  us: number,
  top: string,
  member: string,
): MemberClusterStatus | null {
  const key = nameIn(top, `clusters.cluster.karmada.io/${member}`);
  const found = trace.objectAt(key, us);
  if (found === undefined) return null;
  const cluster = found.object as ClusterLike;
  return {
    key,
    evidence: stored(key, found.object as KubeObject),
    probe: lastCallOf(trace, top, member, found.atUs, ({ label }) => label.startsWith('/readyz')),
    isReady: isReady(cluster),
    taints: (cluster.spec?.taints ?? []).map(({ effect }) => effect),
  };
}
