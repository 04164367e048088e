/** The caption of a successful Outcome: what the command did, and with what result. */
import { isPodReady } from '../../../kube/pods/pod-status.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { countOf, fact, type Variables } from '../../../protocol/cited-text.ts';
import { type Evidence, stored } from '../../../protocol/evidence.ts';
import { isReleaseSecretKey } from '../../../protocol/helm.ts';
import { readyAddressesOf } from '../../cluster-model/objects/effect.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { stampedFields } from '../../story/motions/write.ts';
import { changesTemplate } from '../../story/motions/write-caption.ts';
import { isRenumbered, reusedSetOf, revisionsOf } from '../../story/writes/rollback.ts';
import type { Named } from '../parts/texts.ts';
import type { Fact } from './facts.ts';
import {
  distinct,
  finalEvidenceOf,
  isDeletion,
  isPod,
  isSame,
  podsBehind,
  type Result,
  subjectsOf,
  uidOf,
  variablesOf,
} from './result.ts';

const VALUE_LETTERS_MAX = 28;
const RESULTS = ['ready', 'running', 'empty', 'complete', 'exited', 'serving', 'bound'] as const;

type ResultName = (typeof RESULTS)[number];
type Deed = readonly [Named<'what'>, Variables];

export const isResult = (name: Fact['name']): name is ResultName => RESULTS.some((one) => one === name);

function changeOf(write: Write, { cluster, t }: Result): Deed {
  const { key, before, object } = write;
  const { name = '', value = '', was, look } = stampedFields(write, cluster, t)[0] ?? {};
  const evidence = stored(key, object);
  if (name === 'replicas' && before && was !== undefined)
    return ['outcome.scale', { was: fact(was, stored(key, before)), value: fact(value, evidence) }];
  if (name === 'paused') return [value === 'true' ? 'outcome.pause' : 'outcome.resume', {}];
  if (name === 'restartedAt') return ['outcome.rollOver', {}];
  const isPlain = look === 'stamp' && was !== undefined && /^(?:image|type)$/.test(name);
  return isPlain && value.length <= VALUE_LETTERS_MAX
    ? ['outcome.set', { field: fact(name, evidence), value: fact(value, evidence) }]
    : ['outcome.change', {}];
}

/** The ReplicaSet that the command's only template change has rolled back to. */
export function rollbackOf({ writes, cluster }: Result): KeyedObject | undefined {
  const [change, other] = writes.filter((write) => write.isOwn && changesTemplate(write));
  const reused = change && !other ? reusedSetOf(change, cluster) : undefined;
  return reused && isRenumbered(reused, cluster) ? reused : undefined;
}

/** The first half of the sentence. Its `result` is the second. */
export function deedOf(result: Result): Deed {
  const { writes } = result;
  const own = distinct(writes.filter(({ isOwn, key }) => isOwn && !isReleaseSecretKey(key)));
  const [write = writes[0], other] = own;
  const variables = variablesOf(other ? own : [write], result);
  if (own.every(({ before }) => !before)) return ['outcome.create', variables];
  if (own.every(isDeletion)) return ['outcome.delete', variables];
  const created = own.filter(({ before }) => !before);
  const hasSuccessor = (old: Write) =>
    created.some(({ key, event }) => key === old.key && event.id > old.event.id);
  const replaced = own.filter((one) => isDeletion(one) && hasSuccessor(one));
  if (replaced.length > 0 && replaced.length === created.length && own.length === 2 * created.length)
    return ['outcome.recreate', variablesOf(created, result)];
  if (other || write.effect !== 'update') return ['outcome.change', variables];
  const reused = rollbackOf(result);
  if (reused) return ['outcome.rollback', { ...variables, ...revisionsOf(reused, result.cluster) }];
  // A loop may write the same record several times.
  const last = writes.findLast((one) => one.isOwn && isSame(one, write)) ?? write;
  const [what, change] = changeOf({ ...last, before: write.before }, result);
  return [what, { ...variables, ...change }];
}

/** One for each ready endpoint: the EndpointSlice that lists it. */
const endpointsOf = (services: readonly KeyedObject[], { cluster }: Result): readonly Evidence[] =>
  services
    .flatMap(({ object }) => cluster.dependentsOf(object))
    .flatMap(({ key, object }) => readyAddressesOf(object).map(() => stored(key, object)));

/** The Services that list one of these Pods, if each Pod is listed. */
function servicesListing(
  pods: readonly KeyedObject[],
  services: readonly KeyedObject[],
  { cluster }: Result,
): readonly KeyedObject[] {
  const uids = new Set(pods.map(uidOf));
  const listed = services.map((service) =>
    cluster
      .dependentsOf(service.object)
      .flatMap(({ object }) => podsBehind(object, cluster))
      .filter((pod) => uids.has(uidOf(pod))),
  );
  return distinct(listed.flat()).length === uids.size ? services.filter((_, i) => listed[i]?.length) : [];
}

/** The second half of the sentence. `first` is the name of the first fact. */
export function resultOf(first: ResultName, facts: readonly Fact[], result: Result): Variables {
  const factOf = (name: Fact['name']) => facts.find((one) => one.name === name);
  const finalOf = (records: readonly KeyedObject[]) => records.map((one) => finalEvidenceOf(one, result));
  const name = first === 'empty' && factOf('running') ? 'running' : first;
  const { about, params } = factOf(name) as Fact;
  const say = (more = {}) => result.t(`replay.outcome.result.${name}`, { ...params, ...more });
  if (name === 'serving') return { result: fact(say(), countOf(endpointsOf(about, result)).evidence) };
  if (name === 'exited' || name === 'bound') return { result: fact(say(), countOf(finalOf(about)).evidence) };
  // A workload's status counts its own Pods, and those without a workload are added.
  const bare = factOf(name === 'complete' ? 'exited' : 'running')?.about ?? [];
  const workloads = name === 'running' ? [] : about;
  const ready = bare.length + (name === 'running' ? 0 : Number(params['ready']));
  const pods = subjectsOf(result).filter((one) => isPod(one) && isPodReady(one.object as Pod));
  const services = countOf(finalOf(servicesListing(pods, factOf('serving')?.about ?? [], result)));
  const sources = [...finalOf([...workloads, ...bare]), ...(services.value > 0 ? [services.evidence] : [])];
  return { result: fact(say({ ready, services: services.value }), { kind: 'all', of: sources }) };
}
