import { groupBy } from '../../base/collections/group-by.ts';
import type { Recording } from '../../diagnosis/snapshot.ts';
import type { Timeline, World } from '../../engine/world/world.ts';
import { clusterOf, localName, nameFor, nameIn } from '../../protocol/cluster-id.ts';
import type { Fault } from '../../protocol/fault.ts';
import { viewStateOf } from '../worker/view-state-of.ts';

const localFault = (cluster: string, fault: Fault): Fault =>
  Object.fromEntries(
    Object.entries(fault).map(([field, value]) => [
      field,
      typeof value === 'string' ? nameFor(cluster, value) : value,
    ]),
  ) as Fault;

/**
 * A run up to its current instant, as the diagnosis reads it. In a world of several clusters, it shows one
 * of them under its local names.
 */
export function recordingOf(world: World, timeline: Timeline, cluster = ''): Recording {
  const { simulator } = timeline;
  const { trace } = simulator;
  const isHere = (name: string) => clusterOf(name) === cluster;
  const objects = new Map<string, unknown>(world.objects);
  for (const { key, object } of trace.objectWrites()) {
    if (object === null) objects.delete(key);
    else objects.set(key, object);
  }
  const lines = [...trace.earlier.events, ...trace.events()]
    .filter((event) => event.kind === 'log')
    .filter(({ part }) => part === 'kubectl' || isHere(part));
  const logs = groupBy(lines, ({ source }) => localName(source));
  const keys = [...objects.keys()].filter(isHere).sort();
  return {
    objectsAt: () => keys.map((key) => ({ key: localName(key), object: objects.get(key) })),
    faultsAt: () =>
      simulator.faults.active.map((active) => ({ ...active, fault: localFault(cluster, active.fault) })),
    logSources: () => [...logs.keys()].sort(),
    logsOf: (source) => logs.get(source) ?? [],
    parts: () =>
      simulator
        .present()
        .flatMap(([, { id }]) => (isHere(id) || clusterOf(id) === '' ? [localName(id)] : []))
        .sort(),
    viewStateAt: (part, us) => {
      const id = nameIn(cluster, part);
      return timeline.at(us, (then) => (then.hasPart(id) ? viewStateOf(then, then.indexOf(id)) : undefined));
    },
  };
}
