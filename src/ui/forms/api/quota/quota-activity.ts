/** The latest requests and the latest workload in a ResourceQuota's namespace. */
import type { KeyedObject } from '../../../../kube/relations/object-index.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { CONTROLLERS, KUBECTL } from '../../../cluster-model/components/topology.ts';
import { specOf } from '../../../story/poses/fields.ts';
import { exceedsQuota, refusalCauseOf } from '../../../trace/api-requests/refusal-cause.ts';
import { answerAt } from '../../../trace/api-requests/requests.ts';
import type { Reading } from './declaration.ts';
import { lastWriteOf, shownWriteOf } from '../exchange.ts';

export interface Activity {
  /** A write by kubectl, or `created`. */
  readonly request: HopEvent | undefined;
  /** A controller's latest request for a Pod. */
  readonly created: HopEvent | undefined;
  readonly owner: KeyedObject | undefined;
}

/** The one that was written last. One that is scaled to zero asks for no Pods, so any other comes first. */
export function latestOf(
  { cluster, trace, us, key }: Reading,
  ...resources: readonly string[]
): KeyedObject | undefined {
  const timeOf = (one: KeyedObject) =>
    specOf(one.object).replicas === 0 ? -1 : (trace.objectAt(one.key, us)?.atUs ?? 0);
  return resources
    .flatMap((resource) => cluster.index.list(resource, key.split('/')[1]))
    .toSorted((a, b) => timeOf(a) - timeOf(b))
    .at(-1);
}

const pathOf = ({ key }: Reading): string => `/namespaces/${key.split('/')[1]}/`;

const createsPod = ({ from, verb, label }: HopEvent, path: string): boolean =>
  from.startsWith(CONTROLLERS) && verb === 'POST' && label.endsWith(`${path}pods`);

/** Whether a controller's Pod has ever exceeded a quota here. Its Event says so only in the message. */
export function hasExceededQuota(reading: Reading): boolean {
  const { trace, us } = reading;
  const path = pathOf(reading);
  const isRefused = (request: HopEvent): boolean => {
    const response = createsPod(request, path) ? answerAt(trace, request, us) : undefined;
    return exceedsQuota(response && refusalCauseOf(trace, response));
  };
  return lastWriteOf(reading, isRefused) !== undefined;
}

export function activityOf(reading: Reading): Activity {
  const path = pathOf(reading);
  const isControllers = (hop: HopEvent) => createsPod(hop, path);
  return {
    request: shownWriteOf(
      reading,
      (hop) => isControllers(hop) || (hop.from === KUBECTL && hop.label.includes(path)),
    ),
    created: lastWriteOf(reading, isControllers),
    owner: latestOf(reading, 'replicasets.apps', 'statefulsets.apps', 'daemonsets.apps', 'jobs.batch'),
  };
}
