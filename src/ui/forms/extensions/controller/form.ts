/** A user's controller as a loop: watch, informer cache, work queue, worker and write. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import { appOf } from '../../../../kube/relations/app.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { summaryOf } from '../../../../protocol/addons/extension-controller.ts';
import { extensionOf, EXTENSIONS_NAMESPACE } from '../../../../protocol/addons/extensions.ts';
import { lastSegmentOf } from '../../../trace/hop-search.ts';
import { Snapshot } from '../../../cluster-model/objects/snapshot.ts';
import { defineForm } from '../../declare.ts';
import { formPodOf } from '../../parts/pods.ts';
import { declaration, type Reading } from './declaration.ts';
import type { LoopView } from './controller-cards.ts';
import { loopDrawing } from './controller-drawing.ts';
import { calledMomentOf, type Loop, loopAt, queuedMomentOf } from './controller-loop.ts';

/** A Pod whose owner was just deleted is still found by its app. */
function podsOf(reading: Reading, { key, kinds, us }: Loop): NonNullable<LoopView['pods']> {
  const cluster = us === reading.us ? reading.cluster : new Snapshot(reading.trace, us, [], new Set());
  const owner = `${kinds[0]?.cache.resource}/${key}`;
  const isOwn = (pod: Pod) =>
    `${pod.metadata.namespace}/${appOf(pod).name}` === key ||
    cluster.ownersOf(pod).some((one) => one.key === owner);
  return cluster.index
    .list<Pod>('pods')
    .filter(({ object }) => object.spec.nodeName && !object.metadata.deletionTimestamp && isOwn(object))
    .map(({ object }) => ({
      ...formPodOf(object, { ...reading, cluster }),
      app: '',
      node: object.spec.nodeName ?? '',
    }));
}

export const controllerForm = defineForm(declaration, (reading) => {
  const { trace, cluster, subjects, us, sinceUs, t } = reading;
  const name = lastSegmentOf(reading.key);
  const configMap = cluster.get(`configmaps/${EXTENSIONS_NAMESPACE}/${name}`);
  const extension = configMap && extensionOf(configMap);
  if (extension?.kind !== 'controller') return undefined;
  // A reconcile takes milliseconds, so several steps that wait for its write can each show a part of it.
  const moment =
    (reading.has('reached:queue') && queuedMomentOf(trace, name, us)) ||
    (reading.has('reached:worker') && calledMomentOf(trace, name, us));
  const loop = loopAt(trace, name, moment || { us, moves: [] });
  const hasChanged = (key: string, object: KubeObject) => {
    const before = trace.objectAt(key, sinceUs)?.object as KubeObject | undefined;
    return before === undefined || summaryOf(before) !== summaryOf(object);
  };
  return loopDrawing({
    loop,
    t,
    subjects,
    markedLines: reading.settings('with:line').map(Number),
    hasChanged,
    source: extension.source,
    pods: podsOf(reading, loop),
  });
});
