/** The messages with which the controllers, the scheduler and the kubelets have brought up a workload's Pods. */
import { type Evidence, observedAll } from '../../../protocol/evidence.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { CONTROLLERS, SCHEDULER } from '../../cluster-model/components/topology.ts';
import { incrementalReader } from '../../trace/incremental-reader.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { FormReading } from '../form.ts';

const readers = new WeakMap<TraceWindow, () => readonly HopEvent[]>();

const isAboutNew = ({ wire, verb }: HopEvent): boolean =>
  wire === 'http' && (verb === 'ADDED' || verb === '201');

/** For each object, the latest such message to a part, or to any replica of a component. */
function latestTo(
  { trace, us }: FormReading,
  receiver: string,
  verb: 'ADDED' | '201',
  keys: readonly string[],
): readonly HopEvent[] {
  const read =
    readers.get(trace) ?? incrementalReader(trace, trace.hops, (hop) => (isAboutNew(hop) ? hop : null));
  readers.set(trace, read);
  const received = read().filter(
    (hop) =>
      hop.verb === verb && hop.atUs <= us && (hop.to === receiver || hop.to.startsWith(`${receiver}/`)),
  );
  return keys.flatMap((key) => received.findLast(({ subject }) => subject === key) ?? []);
}

/** The watch events that have told a component of these objects. */
export const deliveriesTo = (
  reading: FormReading,
  receiver: string,
  keys: readonly string[],
): Evidence | undefined => observedAll(latestTo(reading, receiver, 'ADDED', keys));

interface Work {
  readonly watch: Evidence | undefined;
  /** The requests that have created the Pods, or have bound them. */
  readonly writes: readonly number[];
}

export type Involvement = Readonly<Record<'controllers' | 'scheduler', Work>>;

export function involvementOf(
  reading: FormReading,
  workloads: readonly string[],
  pods: readonly string[],
): Involvement {
  const workOf = (component: string, watched: readonly string[]): Work => ({
    watch: deliveriesTo(reading, component, watched),
    writes: latestTo(reading, component, '201', pods).map(({ exchange }) => exchange),
  });
  return { controllers: workOf(CONTROLLERS, workloads), scheduler: workOf(SCHEDULER, pods) };
}
