/** The binding status controller: how the object fares in each cluster, in its binding, and all of it together in the template's own status. Models pkg/controllers/status rb_status_controller.go and common.go, and pkg/util/helper/workstatus.go. */
import { conditionOf } from '../../../../../kube/pods/pod-status.ts';
import { timeText } from '../../../../../kube/notation/time.ts';
import { jsonEqual, keyOf, objectKey, splitKey } from '../../../../../kube/json/value.ts';
import {
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Observed,
  type Plan,
  type View,
} from '../../../../client-go/controller.ts';
import { referenceTo } from '../../../../client-go/event-recorder.ts';
import type { Change } from '../../../../client-go/informer.ts';
import { update } from '../actions.ts';
import { withCondition } from '../conditions.ts';
import { withAggregatedStatus } from '../interpreter/status.ts';
import { BINDING_NAME, BINDING_NAMESPACE, CLUSTER_BINDING_NAME } from '../names.ts';
import { BINDINGS, CLUSTER_BINDINGS, resourceRefOfKind, templateInformer, WORKS } from '../resources.ts';
import type { AggregatedStatusItem, Binding, Work } from '../types.ts';
import { clustersOf, worksOf } from './binding.ts';
import { bindingScopeOf } from './new-binding.ts';

function bindingKeyIn({ metadata: { annotations = {} } }: Work): string | undefined {
  const name = annotations[BINDING_NAME];
  return name === undefined
    ? annotations[CLUSTER_BINDING_NAME]
    : objectKey(annotations[BINDING_NAMESPACE], name);
}

function observe(memory: null, change: Change): Observed<null> {
  if (change.type === 'synced') return { memory, keys: [] };
  if (change.informer === WORKS.plural) {
    const work = change.object as Work;
    const isNews = change.type !== 'update' || !jsonEqual((change.old as Work).status, work.status);
    const key = isNews && change.type !== 'add' ? bindingKeyIn(work) : undefined;
    return { memory, keys: key === undefined ? [] : [key] };
  }
  const { spec, status } = change.object as Binding;
  const isNews =
    change.type === 'add' ||
    (change.type === 'update' &&
      (change.old as Binding).spec.resource.resourceVersion !== spec.resource.resourceVersion);
  return { memory, keys: isNews && status?.lastScheduledTime !== undefined ? [change.key] : [] };
}

function itemOf([clusterName, { status, spec }]: readonly [string, Work]): AggregatedStatusItem {
  const applied = conditionOf(status, 'Applied');
  if (applied?.status !== 'True')
    return {
      clusterName,
      ...(applied?.message ? { appliedMessage: applied.message } : {}),
      health: 'Unknown',
    };
  const [manifest] = spec.workload?.manifests ?? [];
  const found = status?.manifestStatuses?.find(
    ({ identifier }) => identifier.name === manifest?.metadata.name,
  );
  return {
    clusterName,
    ...(found?.status && { status: found.status }),
    applied: true,
    health: found?.health ?? 'Unknown',
  };
}

const isFullyApplied = ({ spec }: Binding, items: readonly AggregatedStatusItem[]): boolean => {
  const wanted = clustersOf(spec);
  return (
    wanted.size > 0 &&
    wanted.size === items.length &&
    items.every(({ applied, clusterName }) => applied === true && wanted.has(clusterName))
  );
};

function reconcile(key: string, view: View<null>): Plan {
  const { place } = bindingScopeOf(splitKey(key).namespace);
  const binding = cacheOf<Binding>(view, place.plural).get(key);
  if (binding === undefined || binding.metadata.deletionTimestamp) return NOTHING_TO_DO;
  const time = timeText(view.nowUs, view.epochSeconds);
  const aggregatedStatus = worksOf(view, binding)
    .filter(([, { metadata }]) => !metadata.deletionTimestamp)
    .map(itemOf);
  const isWhole = isFullyApplied(binding, aggregatedStatus);
  const conditions = withCondition(
    binding.status?.conditions,
    {
      type: 'FullyApplied',
      status: isWhole ? 'True' : 'False',
      reason: isWhole ? 'FullyAppliedSuccess' : 'FullyAppliedFailed',
      message: isWhole
        ? 'All works have been successfully applied'
        : 'Failed to apply all works, see status.aggregatedStatus for details',
    },
    time,
  );
  const status = { ...binding.status, conditions, aggregatedStatus };
  const isNews = !jsonEqual(binding.status, status);
  const { resource } = binding.spec;
  const kind = resourceRefOfKind(view.caches, resource.apiVersion, resource.kind);
  const template =
    kind && view.caches.informers.get(templateInformer(kind).name)?.store.get(keyOf({ metadata: resource }));
  const summed = template && withAggregatedStatus(template, aggregatedStatus, time);
  const event = { type: 'Normal', reason: 'AggregateStatusSucceed' } as const;
  return {
    batches: [
      {
        actions: isNews
          ? [
              {
                ...update(place, { ...binding, status }, 'status'),
                onSuccess: {
                  ...event,
                  object: referenceTo(binding),
                  message: `Update ${binding.kind}(${key}) with AggregatedStatus successfully.`,
                },
              },
            ]
          : [],
      },
      {
        actions:
          kind === undefined || summed === undefined || summed === template
            ? []
            : [
                {
                  ...update(kind, summed, 'status'),
                  onSuccess: {
                    ...event,
                    object: referenceTo(summed),
                    message: 'Update Resource with AggregatedStatus successfully.',
                  },
                },
              ],
      },
    ],
    saw: aggregatedStatus.map(({ clusterName, health }) => `${clusterName}: ${health}`),
  };
}

export const bindingStatusController: Controller<null> = {
  name: 'binding-status-controller',
  workers: 5,
  informers: [WORKS.plural, BINDINGS.plural, CLUSTER_BINDINGS.plural],
  initial: null,
  observe,
  reconcile,
};
