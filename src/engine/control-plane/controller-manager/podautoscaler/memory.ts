/** What the autoscalers' controller keeps from one look to the next. */
import { prefixEnd, SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { Selector } from '../../../../kube/notation/labels.ts';
import { splitKey } from '../../../../kube/json/value.ts';
import type { Observed } from '../../../client-go/controller.ts';
import { type Change, type InformerSet, storeOf } from '../../../client-go/informer.ts';
import {
  type SelectorClaims,
  withSelectorClaim,
  NO_CLAIMS,
  withoutSelectorClaim,
} from './selector-claims.ts';
import { type LabelledPods, withNamespace, withPod } from './selected-pods.ts';
import type { History } from './types.ts';

export interface AutoscalerMemory {
  readonly pods: LabelledPods;
  readonly claims: SelectorClaims;
  /** By the key of the autoscaler. */
  readonly histories: SortedMap<History>;
}

export const EMPTY_AUTOSCALER_MEMORY: AutoscalerMemory = {
  pods: SortedMap.empty(),
  claims: NO_CLAIMS,
  histories: SortedMap.empty(),
};

/** What a look found out. */
export interface MemoryUpdate {
  readonly history: History;
  readonly selector?: Selector;
}

export function applyMemoryUpdate(
  memory: AutoscalerMemory,
  key: string,
  { history, selector }: MemoryUpdate,
): AutoscalerMemory {
  return {
    pods: memory.pods,
    claims: selector === undefined ? memory.claims : withSelectorClaim(memory.claims, key, selector),
    histories: memory.histories.with(key, history),
  };
}

function forgotten(memory: AutoscalerMemory, key: string, caches: InformerSet): AutoscalerMemory {
  const { namespace } = splitKey(key);
  const prefix = `${namespace}/`;
  const isLast = storeOf(caches, 'horizontalpodautoscalers').range(prefix, prefixEnd(prefix), 1).length === 0;
  return {
    pods: isLast ? memory.pods.without(namespace) : memory.pods,
    claims: withoutSelectorClaim(memory.claims, key),
    histories: memory.histories.without(key),
  };
}

/** An autoscaler is looked at for the first time when it has been there for `everyInUs`: there is no hurry. */
export function observeWith(everyInUs: number) {
  return (memory: AutoscalerMemory, change: Change, caches: InformerSet): Observed<AutoscalerMemory> => {
    if (change.type === 'synced') return { memory, keys: [] };
    if (change.informer === 'pods') {
      const pods = withPod(memory.pods, change);
      return { memory: pods === memory.pods ? memory : { ...memory, pods }, keys: [] };
    }
    if (change.informer !== 'horizontalpodautoscalers' || change.type === 'update')
      return { memory, keys: [] };
    const { key } = change;
    if (change.type === 'delete') return { memory: forgotten(memory, key, caches), keys: [] };
    const pods = withNamespace(memory.pods, splitKey(key).namespace, caches);
    return { memory: { ...memory, pods }, keys: [], later: [{ key, afterInUs: everyInUs }] };
  };
}
