/** Groups a Pod's DNS queries into lookups, and describes the latest one as a row for each name on its search path. */
import { nodeDnsOf, podResolvConf } from '../../../kube/resolver/pod-dns.ts';
import { parseResolvConf, type ResolvConf } from '../../../kube/resolver/resolv-conf.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { podOfProcess } from '../dynamic-components.ts';
import type { TraceWindow } from '../trace-window.ts';
import { followQuery, type Query, queryHopsAt } from './dns-queries.ts';

export type Outcome = 'untried' | 'waiting' | 'found' | 'nxdomain' | 'nodata' | 'failed' | 'unanswered';

export interface Rung {
  /** The search domain that was appended; empty for the name as it was given. */
  readonly suffix: string;
  readonly outcome: Outcome;
  readonly attempts: number;
  /** Its queries of every type and attempt. */
  readonly sent: readonly HopEvent[];
  /** The query that decides the outcome; null if the name has not been tried. */
  readonly query: Query | null;
  /** The key of the Service that the name stands for, whether or not it exists; empty for other names. */
  readonly service: string;
  /** Whether there are labels before the Service's name, as in `db-0.db.default.svc.cluster.local`. */
  readonly hasHostname: boolean;
  readonly isInClusterZone: boolean;
}

export interface Lookup {
  readonly pod: string;
  readonly conf: Pick<ResolvConf, 'servers' | 'search' | 'ndots'>;
  /** The name that the program asked for; empty if the Pod has made no lookup. */
  readonly name: string;
  readonly rungs: readonly Rung[];
  readonly queryCount: number;
  readonly result: 'none' | 'pending' | 'found' | 'not-found' | 'unanswered';
}

const QUERIES_MAX = 400;
/** A resolver sends its next query at once, so a longer pause after a response starts a new lookup. */
const PAUSE_IN_US = 50_000;
const NODE_DNS = nodeDnsOf('');
const ZONE = `.${NODE_DNS.clusterDomain}.`;

export const dotsIn = (name: string): number => name.split('.').length - 1;

const qualified = (name: string, suffix: string): string =>
  name.endsWith('.') ? name : `${name}.${suffix === '' ? '' : `${suffix}.`}`;

function suffixesFor(name: string, { search, ndots }: Lookup['conf']): readonly string[] {
  if (name.endsWith('.')) return [''];
  return dotsIn(name) >= ndots ? ['', ...search] : [...search, ''];
}

/**
 * Infers the name that the program asked for from its first query. `web` and `web.default.svc.cluster.local.`
 * start with the same query, so the command that caused it breaks the tie.
 */
function nameBehind(trace: TraceWindow, first: HopEvent, { search, ndots }: Lookup['conf']): string {
  const root = trace.causesOf(first.id).at(-1);
  if (root?.kind === 'note' && String(root.params['line']).includes(first.label)) return first.label;
  const bare = first.label.slice(0, -1);
  const suffix = `.${search[0] ?? ''}`;
  const short = bare.slice(0, -suffix.length);
  if (bare.endsWith(suffix) && dotsIn(short) < ndots) return short;
  return dotsIn(bare) >= ndots || search.length === 0 ? bare : first.label;
}

interface Group {
  readonly name: string;
  readonly hops: HopEvent[];
}

function continues(trace: TraceWindow, { name, hops }: Group, hop: HopEvent, conf: Lookup['conf']): boolean {
  if (!suffixesFor(name, conf).some((suffix) => qualified(name, suffix) === hop.label)) return false;
  const started = trace.dynamicComponents.at(hop.from, hop.atUs)?.atUs ?? 0;
  if (hops.some(({ from, atUs }) => from !== hop.from || atUs < started)) return false;
  const ends = hops.map(({ id }) => trace.answerOf(id));
  if (ends.every((end) => end !== undefined && end.dueAtUs + PAUSE_IN_US < hop.atUs)) return false;
  return !hops.some(
    ({ verb, label }, i) =>
      verb === hop.verb && label === hop.label && /^(NOERROR|NXDOMAIN)$/.test(ends[i]?.verb ?? ''),
  );
}

function lastGroup(trace: TraceWindow, hops: readonly HopEvent[], conf: Lookup['conf']): Group | undefined {
  let group: Group | undefined;
  for (const hop of hops) {
    if (group !== undefined && continues(trace, group, hop, conf)) group.hops.push(hop);
    else group = { name: nameBehind(trace, hop, conf), hops: [hop] };
  }
  return group;
}

function outcomeOf({ rcode, records, error }: Query, isAbandoned: boolean): Outcome {
  if (rcode === '') return error !== '' || isAbandoned ? 'unanswered' : 'waiting';
  if (rcode !== 'NOERROR') return rcode === 'NXDOMAIN' ? 'nxdomain' : 'failed';
  return records?.length === 0 ? 'nodata' : 'found';
}

/** `web.shop.svc.cluster.local.` and `db-0.web.shop.svc.cluster.local.` belong to `services/shop/web`. */
function serviceNamed(fqdn: string): string {
  if (!fqdn.endsWith(`.svc${ZONE}`)) return '';
  const [name, namespace] = fqdn.slice(0, -`.svc${ZONE}`.length).split('.').slice(-2);
  return namespace === undefined ? '' : `services/${namespace}/${name}`;
}

function rungOf(trace: TraceWindow, { name, hops }: Group, suffix: string, us: number): Rung {
  const fqdn = qualified(name, suffix);
  const own = hops.filter(({ label }) => label === fqdn);
  const verb = own.some((hop) => hop.verb === 'A?') ? 'A?' : own[0]?.verb;
  const tries = own.filter((hop) => hop.verb === verb);
  const last = tries.at(-1);
  const common = {
    suffix,
    service: serviceNamed(fqdn),
    hasHostname: dotsIn(fqdn) > dotsIn(`name.namespace.svc${ZONE}`),
    isInClusterZone: fqdn.endsWith(ZONE),
    attempts: tries.length,
    sent: own,
  };
  if (last === undefined) return { ...common, outcome: 'untried', query: null };
  const query = followQuery(trace, last, us);
  const hasExited = (trace.dynamicComponents.at(last.from, last.atUs)?.leftAtUs ?? us + 1) <= us;
  const hasMovedOn = hops.some(({ atUs }) => atUs > last.atUs + PAUSE_IN_US);
  return { ...common, outcome: outcomeOf(query, hasExited || hasMovedOn), query };
}

function resultOf(rungs: readonly Rung[], hasExited: boolean): Lookup['result'] {
  const has = (outcome: Outcome) => rungs.some((rung) => rung.outcome === outcome);
  if (has('found')) return 'found';
  if (has('waiting')) return 'pending';
  if (has('unanswered')) return 'unanswered';
  return has('untried') && !hasExited ? 'pending' : 'not-found';
}

/** The Pods that sent queries recently, the latest first. Those that a user's action caused come before the others. */
export function askingPodsAt(trace: TraceWindow, us: number): readonly string[] {
  const hops = queryHopsAt(trace, us, QUERIES_MAX).toReversed();
  const inOrder = [...hops.filter(({ background }) => !background), ...hops];
  return [...new Set(inOrder.map(({ from }) => podOfProcess(from)))];
}

/** The latest lookup of a Pod; null if the Pod does not exist and made none. */
export function lookupAt(trace: TraceWindow, us: number, pod: string): Lookup | null {
  const hops = queryHopsAt(trace, us, QUERIES_MAX).filter(({ from }) => podOfProcess(from) === pod);
  const last = hops.at(-1);
  const object = trace.objectAt(pod, last?.atUs ?? us)?.object;
  if (object === undefined) return null;
  const { servers, search, ndots } = parseResolvConf(podResolvConf(object as Pod, NODE_DNS).text);
  const conf = { servers, search, ndots };
  const group = lastGroup(trace, hops, conf);
  if (group === undefined || last === undefined)
    return { pod, conf, name: '', rungs: [], queryCount: 0, result: 'none' };
  const rungs = suffixesFor(group.name, conf).map((suffix) => rungOf(trace, group, suffix, us));
  const hasExited = (trace.dynamicComponents.at(last.from, last.atUs)?.leftAtUs ?? us + 1) <= us;
  return {
    pod,
    conf,
    name: group.name,
    rungs,
    queryCount: group.hops.length,
    result: resultOf(rungs, hasExited),
  };
}
