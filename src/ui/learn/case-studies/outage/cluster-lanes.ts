/**
 * The cluster's own view over time, read from its objects: each node's status and the Pods that receive a
 * Service's requests.
 */
import { type HasConditions, readyCondition } from '../../../../kube/api/ready-condition.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { clientsAt } from '../../../trace/traffic/responses.ts';
import {
  serviceForAddress,
  endpointsAt,
  servicesAt,
  type ServiceView,
} from '../../../trace/traffic/services.ts';
import type { OutageAxis } from './axis.ts';
import type { Outage } from './outage-at.ts';

/** One stretch of a lane. `dark`: nobody knows better yet. `gone`: known to be away. `lost`: requests came to nobody. */
export interface LaneSegment {
  readonly fromUs: number;
  readonly toUs: number;
  readonly look: 'plain' | 'dark' | 'gone' | 'lost';
  readonly code: string;
  readonly params: Readonly<Record<string, string | number>>;
}

const readyOf = (object: unknown): string =>
  readyCondition(object as HasConditions | null)?.status ?? 'Unknown';

/** Stretches from marks: each lasts until the next that says something else, or to the playhead. */
function laneSegments(marks: readonly Omit<LaneSegment, 'toUs'>[], toUs: number): readonly LaneSegment[] {
  const told = marks.filter((mark, i) => {
    const before = marks[i - 1];
    return (
      before === undefined ||
      before.code !== mark.code ||
      JSON.stringify(before.params) !== JSON.stringify(mark.params)
    );
  });
  return told
    .map((mark, i) => ({ ...mark, toUs: told[i + 1]?.fromUs ?? toUs }))
    .filter((one) => one.toUs > one.fromUs);
}

/** What Kubernetes calls a node, beside what is true of it. */
export function nodeLane(
  trace: TraceWindow,
  node: string,
  outage: Outage,
  axis: OutageAxis,
  us: number,
): readonly LaneSegment[] {
  const history = trace.objectHistory(`nodes/${node}`).filter(({ atUs }) => atUs <= us);
  const times = new Set([axis.fromUs, outage.sinceUs, outage.untilUs, ...history.map(({ atUs }) => atUs)]);
  const instants = [...times].filter((at) => at >= axis.fromUs && at <= us).sort((a, b) => a - b);
  let next = 0;
  let ready = 'Unknown';
  const marks = instants.map((fromUs) => {
    while (next < history.length && (history[next]?.atUs ?? 0) <= fromUs) {
      ready = readyOf(history[next]?.object);
      next += 1;
    }
    const isOut = fromUs >= outage.sinceUs && fromUs < outage.untilUs;
    const code = ready === 'True' ? (isOut ? 'dark' : 'ready') : ready === 'Unknown' ? 'unknown' : 'notReady';
    const look = ready === 'True' ? (isOut ? 'dark' : 'plain') : 'gone';
    return { fromUs, look, code: `outage.node.${code}`, params: { node } } as const;
  });
  return laneSegments(marks, us);
}

/** A part that no object speaks of: it runs, and then it does not. */
export function partLane(name: string, outage: Outage, axis: OutageAxis, us: number): readonly LaneSegment[] {
  const marks = [
    { fromUs: axis.fromUs, look: 'plain', code: 'outage.part.runs', params: { part: name } },
    { fromUs: outage.sinceUs, look: 'dark', code: 'outage.part.out', params: { part: name } },
    { fromUs: outage.untilUs, look: 'plain', code: 'outage.part.back', params: { part: name } },
  ] as const;
  return laneSegments(
    marks.filter(({ fromUs }) => fromUs <= us),
    us,
  );
}

const OWN = new Set(['kube-system', 'monitoring', 'logging', 'ingress-nginx', 'headlamp']);

/** The Service that people ask, or else the first that somebody made. */
export function observedService(trace: TraceWindow, us: number): ServiceView | undefined {
  const services = servicesAt(trace, us).filter(
    ({ name, namespace }) => name !== 'kubernetes' && !OWN.has(namespace),
  );
  const url = clientsAt(trace, us)?.url;
  return (url === undefined ? undefined : serviceForAddress(services, url)) ?? services[0];
}

/** Requests from outside that got no answer or a server's error so far. */
function lostAt(trace: TraceWindow, us: number): number {
  const answers = clientsAt(trace, us)?.answers ?? [];
  return answers.reduce((sum, { code, count }) => sum + (/^[1-4]\d\d$/.test(code) ? 0 : count), 0);
}

/** Requests that were lost since something broke. People who hear nothing give up after ten seconds: only then they are counted. */
export const lostRequestsSince = (trace: TraceWindow, sinceUs: number, us: number): number =>
  Math.max(0, lostAt(trace, us) - lostAt(trace, sinceUs));

/** Of very many changes the last ones: more has no room in a lane. */
const CHANGES_MAX = 60;

/** To how many Pods a Service's requests go. */
export function serviceLane(
  trace: TraceWindow,
  service: ServiceView,
  outage: Outage,
  axis: OutageAxis,
  us: number,
): readonly LaneSegment[] {
  const prefix = `endpointslices.discovery.k8s.io/${service.namespace}/${service.name}-`;
  const changes = trace
    .objectsAt(us, prefix)
    .flatMap(({ key }) => trace.objectHistory(key))
    .map(({ atUs }) => atUs)
    .filter((at) => at > axis.fromUs && at <= us)
    .sort((a, b) => a - b)
    .slice(-CHANGES_MAX);
  const marks = [axis.fromUs, ...changes].map((fromUs) => {
    const n = endpointsAt(trace, fromUs, service).filter(({ isReady }) => isReady).length;
    return { fromUs, look: 'plain', code: 'outage.service', params: { service: service.name, n } } as const;
  });
  const lanes = laneSegments(marks, us);
  const lost = lostRequestsSince(trace, outage.sinceUs, us);
  if (lost === 0) return lanes;
  // They are lost as long as a Service's rules still lead to whoever is gone.
  return lanes.flatMap((one): readonly LaneSegment[] => {
    if (one.toUs <= outage.sinceUs || one.fromUs > outage.sinceUs) return [one];
    const before: readonly LaneSegment[] =
      one.fromUs < outage.sinceUs ? [{ ...one, toUs: outage.sinceUs }] : [];
    return [
      ...before,
      { fromUs: outage.sinceUs, toUs: one.toUs, look: 'lost', code: 'outage.lost', params: { n: lost } },
    ];
  });
}
