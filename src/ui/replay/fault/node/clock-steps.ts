/** A node's clock jumps. The node controller counts a renewal only if its renewTime is later than the last one that it saw. */
import { leaseKeyOf } from '../node-reactions.ts';
import { clockOf, nodeChangesOf, renewTimeOf, SETTLE_IN_US } from './changes.ts';
import { unknownStep } from './outage-steps.ts';
import { readyUsOf } from './recovery-steps.ts';
import type { Site } from './site.ts';
import { keysOf, nodeKeyOf, Script, type Stage, type Step } from './stage.ts';

/** The controller's comparison of the Lease as it was at two instants. */
function comparisonOf(site: Site, seenUs: number, us: number): Stage & { readonly isOlder: boolean } {
  const { trace, node, pods } = site;
  const [script, key] = [new Script(site), leaseKeyOf(node)];
  const [seen = '', now = ''] = [seenUs, us].map((at) => renewTimeOf(trace.objectAt(key, at)?.object));
  const [time, isOlder] = [clockOf(now), now <= seen];
  return {
    isOlder,
    calls: [script.call('agent', 'apiserver', 'heartbeat'), script.call('apiserver', 'controllers', 'watch')],
    records: [key, nodeKeyOf(node), ...keysOf(pods)],
    written: [key],
    controller: {
      name: script.label('node-controller'),
      detail: script.label('last-seen', { time: clockOf(seen) }),
      note: isOlder ? script.note('older', 'bad', { time }) : script.note('newer', 'good', { time }),
    },
  };
}

export function clockSteps(site: Site): readonly Step[] {
  const { trace, action, endUs, node, isRepair } = site;
  const [script, { unknown }, readyUs] = [new Script(site), nodeChangesOf(site), readyUsOf(site)];
  const renewals = trace.objectHistory(leaseKeyOf(node)).map(({ atUs }) => atUs);
  const firstUs = renewals.find((atUs) => atUs > action.atUs && atUs <= endUs);
  if (firstUs === undefined) return [];
  const { isOlder, ...first } = comparisonOf(site, action.atUs, firstUs);
  const verdict = isRepair ? (['recovered', 'good'] as const) : (['clock', 'warning'] as const);
  if (!isOlder) return [script.step('newer', ['impact', firstUs], first, verdict)];
  const ignored = script.step('older', ['impact', firstUs], first, ['older', 'warning']);
  // A status report makes the controller forget the renewTime that it had saved.
  const reportUs = trace
    .objectHistory(nodeKeyOf(node))
    .find(({ atUs }) => atUs > action.atUs && atUs <= endUs)?.atUs;
  const resetUs = unknown?.atUs ?? reportUs;
  const backUs = unknown ? readyUs : reportUs;
  const nextUs = renewals.find((atUs) => atUs > (resetUs ?? endUs) && atUs <= endUs);
  const marked = unknown ? [unknownStep(site, unknown, 'unknown-clock')] : [];
  if (resetUs === undefined || backUs === undefined || nextUs === undefined) return [ignored, ...marked];
  const atUs = Math.max(backUs, nextUs) + SETTLE_IN_US;
  const last = comparisonOf(site, resetUs, atUs);
  const calls = [
    script.call('agent', 'apiserver', 'status'),
    script.call('apiserver', 'controllers', 'watch'),
  ];
  const stage = { ...last, calls, written: last.records };
  return [
    ignored,
    ...marked,
    unknown
      ? script.step('flapped', ['recovery', atUs], stage, ['flapped', 'warning'])
      : script.step('in-time', ['recovery', atUs], stage, verdict),
  ];
}
