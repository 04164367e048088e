/** Finds components that the cluster needs but lacks: a load balancer, an ingress controller, DNS, the Gateway API. */
import type { HopEvent } from '../../../protocol/trace.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { serviceView } from '../../trace/traffic/services.ts';

export interface MissingPart {
  readonly kind: 'balancer' | 'ingress' | 'names' | 'gateway';
  /** Of the Service, the Ingress or the Pod; of a kind that is not served. */
  readonly name: string;
  /** From when on it can be said. */
  readonly atUs: number;
  /** The world that has it. */
  readonly world: 'cloud' | 'ingress' | 'add-ons';
}

/** Where somebody hands out addresses, it takes less. */
const BALANCER_MAX_IN_US = 3_000_000;
const NAME_SERVICE = 'services/kube-system/kube-dns';
/** Terminals in which a person types. */
const TERMINALS = ['t1', 't2'];
/** Lines of a terminal that are looked at. */
const LINES_MAX = 12;

const nameIn = (key: string): string => key.slice(key.lastIndexOf('/') + 1);

function balancer(trace: TraceWindow, us: number): readonly MissingPart[] {
  return trace
    .objectsAt(us, 'services/')
    .filter(({ key, object }) => {
      const { type, balancers } = serviceView(key, object);
      return type === 'LoadBalancer' && balancers.length === 0;
    })
    .map(({ key, atUs }) => ({
      kind: 'balancer',
      name: nameIn(key),
      atUs: atUs + BALANCER_MAX_IN_US,
      world: 'cloud',
    }));
}

function ingress(trace: TraceWindow, us: number): readonly MissingPart[] {
  // A controller brings the class by which Ingresses name it.
  if (trace.objectsAt(us, 'ingressclasses').length > 0) return [];
  return trace
    .objectsAt(us, 'ingresses')
    .map(({ key, atUs }) => ({ kind: 'ingress', name: nameIn(key), atUs, world: 'ingress' }));
}

const SEARCHED = /^(?:services\/|ingress)/;

/** What the stored objects say; looked up anew only when one has changed. */
function objectSearch(): (trace: TraceWindow, us: number) => readonly MissingPart[] {
  let known = { epoch: -1, cuts: -1, found: [] as readonly MissingPart[] };
  return (trace, us) => {
    const epoch = trace.objectEpoch(us);
    if (known.cuts !== trace.cuts || trace.hasWriteBetween(known.epoch, epoch, (key) => SEARCHED.test(key)))
      known = { epoch, cuts: trace.cuts, found: [...balancer(trace, us), ...ingress(trace, us)] };
    known.epoch = epoch;
    return known.found.filter(({ atUs }) => atUs <= us);
  };
}

const GATEWAY_CRD = 'customresourcedefinitions.apiextensions.k8s.io/gateways.gateway.networking.k8s.io';
const NO_KIND = /no matches for kind "(\w+)" in version "gateway\.networking\.k8s\.io\//;

function gateway(trace: TraceWindow, us: number): readonly MissingPart[] {
  // The error stays in the terminal after the CRDs are installed, and a wrong version causes it too.
  if (trace.objectAt(GATEWAY_CRD, us) !== undefined) return [];
  return TERMINALS.flatMap((source) =>
    trace
      .logsOf(source, us)
      .slice(-LINES_MAX)
      .flatMap(({ text, atUs }) => {
        const name = NO_KIND.exec(text)?.[1];
        return name === undefined ? [] : [{ kind: 'gateway', name, atUs, world: 'ingress' } as const];
      }),
  );
}

const isQuestion = ({ wire, verb, from }: HopEvent): boolean =>
  wire === 'syscall' && verb === 'A?' && from.startsWith('process/');

/** Remembers who asked for a name, so that only new messages are searched. */
function nameSearch(): (trace: TraceWindow, us: number) => readonly MissingPart[] {
  let known = { cuts: -1, count: 0, asked: [] as HopEvent[] };
  return (trace, us) => {
    const { hops } = trace.traffic;
    if (known.cuts !== trace.cuts || known.count > hops.length)
      known = { cuts: trace.cuts, count: 0, asked: [] };
    for (const hop of hops.slice(known.count)) if (isQuestion(hop)) known.asked.push(hop);
    known.count = hops.length;
    const last = known.asked.findLast(({ atUs }) => atUs <= us);
    if (last === undefined || trace.objectAt(NAME_SERVICE, us) !== undefined) return [];
    return [{ kind: 'names', name: last.from.split('/')[3] ?? '', atUs: last.atUs, world: 'add-ons' }];
  };
}

/** Finds what is missing at an instant, the newest of it; null where nothing is. */
export function createMissingPartFinder(): (trace: TraceWindow, us: number) => MissingPart | null {
  const searches = [objectSearch(), nameSearch(), gateway];
  return (trace, us) =>
    searches
      .flatMap((look) => look(trace, us))
      .reduce<MissingPart | null>((last, one) => (last === null || one.atUs >= last.atUs ? one : last), null);
}
