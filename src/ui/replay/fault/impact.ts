/** What a fault has stopped by the end of its story, or why it has stopped nothing. */
import { Health, type Outage } from '../parts/health.ts';
import { type Incident, shownNodesOf } from './incident.ts';
import { roleOf } from '../parts/roles.ts';

/** Why a fault has stopped nothing. */
type Harmless = 'recovered' | 'slower' | 'clock' | 'absorbed';

export interface Impact {
  readonly us: number;
  readonly outages: readonly Outage[];
  /** The one that the story is about. */
  readonly outage: Outage | undefined;
  /** That outage began before the fault or the repair. */
  readonly isEarlier: boolean;
  readonly harmless: Harmless;
  readonly node: string;
  readonly faultCount: number;
}

function harmlessOf({ trace, fault, isRepair, role, parts }: Incident, us: number): Harmless {
  if (
    isRepair ||
    trace.faultsAt(us).every((active) => JSON.stringify(active.fault) !== JSON.stringify(fault))
  )
    return 'recovered';
  if (fault.kind === 'clock-skew') return 'clock';
  const health = new Health(trace, us);
  const isStandby =
    (role === 'scheduler' || role === 'controllers') &&
    !parts.some((part) => roleOf(part) === role && health.leads(part));
  return /^(?:slow|delay|loss)$/.test(fault.kind) && !isStandby ? 'slower' : 'absorbed';
}

export function impactOf(incident: Incident, us: number): Impact {
  const { trace, action } = incident;
  const nodes = shownNodesOf(incident, us);
  const [before, outages] = [action.atUs - 1, us].map((at) => new Health(trace, at).outages(nodes));
  const isNew = ({ need, node }: Outage) => before?.every((one) => one.need !== need || one.node !== node);
  const outage = outages?.find(isNew) ?? outages?.[0];
  return {
    us,
    outages: outages ?? [],
    outage,
    isEarlier: outage !== undefined && !isNew(outage),
    harmless: harmlessOf(incident, us),
    node: outage?.node || (nodes[0] ?? ''),
    faultCount: trace.faultsAt(us).length,
  };
}
