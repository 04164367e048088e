/** The caption of a successful Outcome: what the command did, and with what result. */
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import { countOf, fact, type Variables } from '../../../protocol/cited-text.ts';
import { type Evidence, stored } from '../../../protocol/evidence.ts';
import { isReleaseSecretKey } from '../../../protocol/helm.ts';
import { readyAddressesOf } from '../../cluster-model/objects/effect.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { stampedFields } from '../../story/motions/write.ts';
import type { Named } from '../parts/texts.ts';
import type { Fact } from './facts.ts';
import { distinct, finalEvidenceOf, isDeletion, type Result, variablesOf } from './result.ts';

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
  const [what, change] = changeOf(write, result);
  return [what, { ...variables, ...change }];
}

/** One for each ready endpoint: the EndpointSlice that lists it. */
const endpointsOf = (services: readonly KeyedObject[], { cluster }: Result): readonly Evidence[] =>
  services
    .flatMap(({ object }) => cluster.dependentsOf(object))
    .flatMap(({ key, object }) => readyAddressesOf(object).map(() => stored(key, object)));

/** The second half of the sentence, from the first fact. */
export function resultOf(name: ResultName, facts: readonly Fact[], result: Result): Variables {
  const { about, params } = facts[0] as Fact;
  const finalOf = (records: readonly KeyedObject[]) => records.map((one) => finalEvidenceOf(one, result));
  const services = facts.find((one) => one.name === 'serving')?.about ?? [];
  const text = result.t(`replay.outcome.result.${name}`, { ...params, services: services.length });
  if (name === 'serving') return { result: fact(text, countOf(endpointsOf(about, result)).evidence) };
  // A workload's status counts its Pods.
  const isTallied = name === 'ready' || name === 'complete' || name === 'empty';
  const sources = [
    ...(isTallied ? finalOf(about) : [countOf(finalOf(about)).evidence]),
    ...(services.length > 0 ? [countOf(finalOf(services)).evidence] : []),
  ];
  return { result: fact(text, { kind: 'all', of: sources }) };
}
