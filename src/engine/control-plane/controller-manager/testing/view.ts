import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import { keyOf, type KubeObject } from '../../../../kube/json/value.ts';
import type { Controller, Plan, View } from '../../../client-go/controller.ts';
import type { InformerSet } from '../../../client-go/informer.ts';

export type Stores = Readonly<Record<string, readonly KubeObject[]>>;

/** Tests begin an hour after the epoch, so that there is a past. */
export const NOW_US = 3_600_000_000;
export const EPOCH_SECONDS = 1_800_000_000;

/** Caches that hold these objects, by informer. */
export function cachesOf(stores: Stores): InformerSet {
  const informers = Object.entries(stores).map(
    ([name, objects]) =>
      [name, { store: SortedMap.from(objects.map((object) => [keyOf(object), object] as const)) }] as const,
  );
  return { informers: new Map(informers) } as unknown as InformerSet;
}

/** A controller's view after its informers have shown these objects, one after the other, and the keys that it then wants to look at. */
export function viewOf<M>(
  controller: Controller<M>,
  stores: Stores,
  nowUs = NOW_US,
): View<M> & { readonly keys: readonly string[] } {
  const caches = cachesOf(stores);
  let memory = controller.initial;
  const keys: string[] = [];
  for (const [informer, objects] of Object.entries(stores)) {
    for (const object of objects) {
      const seen = controller.observe(memory, { informer, type: 'add', key: keyOf(object), object }, caches);
      memory = seen.memory;
      keys.push(...seen.keys);
    }
  }
  return { caches, memory, nowUs, epochSeconds: EPOCH_SECONDS, keys };
}

/** The view after a plan was begun, at another time. */
export function after<M>(
  controller: Controller<M>,
  view: View<M>,
  key: string,
  plan: Plan,
  nowUs: number,
): View<M> {
  return { ...view, memory: controller.begun?.(view.memory, key, plan, view.nowUs) ?? view.memory, nowUs };
}

/** `PUT nodes/node-1`, one line a request, batches in brackets. */
export function requestLinesOf({ batches }: Plan): readonly string[] {
  return batches.map(({ actions }) =>
    actions.map(({ method, subject }) => `${method} ${subject}`).join(', '),
  );
}
