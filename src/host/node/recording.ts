import type { Recording } from '../../diagnosis/snapshot.ts';
import type { Timeline, World } from '../../engine/world/world.ts';
import { clusterOf, localName, nameFor, nameIn } from '../../protocol/cluster-id.ts';
import type { Fault } from '../../protocol/fault.ts';
import type { LogEvent } from '../../protocol/trace.ts';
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
  const logs = new Map<string, LogEvent[]>();
  for (let place = 0; place < trace.size; place += 1) {
    const event = trace.rareAt(place);
    if (event?.kind === 'object') {
      if (event.verb === 'DELETED') objects.delete(event.key);
      else objects.set(event.key, trace.payloadOf(event.id));
    } else if (event?.kind === 'log' && (event.part === 'kubectl' || isHere(event.part))) {
      const source = localName(event.source);
      if (!logs.has(source)) logs.set(source, []);
      logs.get(source)?.push(event);
    }
  }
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
