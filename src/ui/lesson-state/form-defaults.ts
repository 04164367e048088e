/** Adds the subjects that a form needs, if the step leaves them out. */
import type { Direction } from '../narration/direction.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { clientsAt } from '../trace/traffic/responses.ts';
import { endpointsAt, serviceForAddress, servicesAt } from '../trace/traffic/services.ts';

const isRoute = (key: string): boolean => /^(?:ingresses|httproutes)\./.test(key);

function calledPodsAt(trace: TraceWindow, us: number): readonly string[] {
  const service = serviceForAddress(servicesAt(trace, us), clientsAt(trace, us)?.url ?? '');
  return service ? endpointsAt(trace, us, service).flatMap(({ pod }) => pod || []) : [];
}

export function defaultSubjectsOf(
  trace: TraceWindow,
  us: number,
  { form, subjects }: Direction,
): readonly string[] {
  // The clients' connection needs a Pod at its other end.
  if (form?.name === 'connection' && form.keys[0] === 'clients')
    return subjects.some((key) => key.startsWith('pods/')) ? [] : calledPodsAt(trace, us);
  // Before the first request, the routing form needs a route.
  if (form?.name !== 'routing' || clientsAt(trace, us) !== null || subjects.some(isRoute)) return [];
  return trace
    .objectsAt(us)
    .map(({ key }) => key)
    .filter(isRoute)
    .slice(0, 1);
}
