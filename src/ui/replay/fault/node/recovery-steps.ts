/** A kubelet or a runtime is back, or is only slow. */
import { isConditionTrue, isPodActive } from '../../../../kube/pods/pod-status.ts';
import type { Node } from '../../../../kube/types/node.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { phrasing } from '../../../../protocol/cited-text.ts';
import { allOf, observed } from '../../../../protocol/evidence.ts';
import { evidenceAt } from '../../../trace/evidence-at.ts';
import { SECOND_IN_US } from '../../../trace/hop-search.ts';
import { Health } from '../../parts/health.ts';
import { changedCountOf, leaseKeyOf } from '../node-reactions.ts';
import { versionAt } from '../versions.ts';
import { areEqual } from '../view.ts';
import { isCordonedAt, nodeChangesOf, podChangesOf, SETTLE_IN_US } from './changes.ts';
import type { Entry, Site } from './site.ts';
import { keysOf, nodeKeyOf, Script, type Step } from './stage.ts';

/** A kubelet keeps reporting a pressure for this long after it has ended. */
const PRESSURE_HOLD_IN_SECONDS = 300;

/** When the Node and its Pods are Ready again, and its taints are gone. */
export function readyUsOf(site: Site): number | undefined {
  const { ready, untainted } = nodeChangesOf(site);
  return ready && Math.max(ready.atUs, untainted?.atUs ?? 0, podChangesOf(site).resumed.at(-1)?.atUs ?? 0);
}

/** After a new start of either, the kubelet lists the runtime's containers. */
function listSteps(site: Site, evenIfEmpty: boolean): readonly Step[] {
  const { trace, action, endUs, agent, pods, role, fault } = site;
  const script = new Script(site);
  const isListing = /^(?:stop|crash|restart|power-off)$/.test(fault.kind);
  const atUs = trace.hops.find(
    (hop) =>
      hop.atUs >= action.atUs &&
      hop.from === agent &&
      hop.verb === 'ListContainers' &&
      trace.answerOf(hop.id)?.verb === 'ok',
  )?.dueAtUs;
  if (!isListing || atUs === undefined || atUs > endUs) return [];
  const health = new Health(trace, atUs);
  const isWanted = ({ key, object }: Entry) => {
    const version = versionAt(trace, key, atUs, object.metadata.uid);
    return version?.isGone === false && isPodActive(version.object as Pod);
  };
  const lists = {
    desired: keysOf(pods.filter(isWanted)),
    running: keysOf(pods.filter(({ key, object }) => health.runs(key, object))),
    atUs,
  };
  if (lists.desired.length + lists.running.length === 0 && !evenIfEmpty) return [];
  const calls = [
    script.call('engine', 'agent', 'containers'),
    ...(role === 'runtime' && 'part' in fault ? [] : [script.call('apiserver', 'agent', 'pods')]),
  ];
  const difference = areEqual(lists) ? 1 : lists.desired.length > lists.running.length ? 2 : 0;
  const params = { difference: phrasing(difference), isFresh: calls.length > 1 };
  return [
    script.step(
      'lists',
      ['recovery', atUs + SETTLE_IN_US],
      { calls, lists, records: [nodeKeyOf(site.node), ...keysOf(pods)] },
      ['undisturbed', 'good'],
      params,
    ),
  ];
}

function podSteps(site: Site): readonly Step[] {
  const { trace, action, pods } = site;
  const [script, { removed, restarted }] = [new Script(site), podChangesOf(site)];
  const health = new Health(trace, action.atUs - 1);
  const ran = pods.some(({ key, object }) => health.runs(key, object));
  const stepOf = (
    name: 'removed' | 'restarted',
    changes: typeof removed,
    verbs: readonly ['stop' | 'start', 'kill' | 'run', 'delete' | 'status'],
  ) => {
    const atUs = changes.at(-1)?.atUs;
    const local = [script.call('agent', 'engine', verbs[0]), script.call('engine', 'pods', verbs[1])];
    const calls = [
      ...(ran || name === 'restarted' ? local : []),
      script.call('agent', 'apiserver', verbs[2]),
    ];
    const [written, verdict] = [keysOf(changes), ['recovered', 'good'] as const];
    const isEvicted = changes.every(({ before }) => isConditionTrue(before?.status, 'DisruptionTarget'));
    const params = { n: changedCountOf(changes), ran, isEvicted };
    return atUs
      ? [
          script.step(
            name,
            ['recovery', atUs],
            { calls, records: [nodeKeyOf(site.node), leaseKeyOf(site.node), ...keysOf(pods)], written },
            verdict,
            params,
          ),
        ]
      : [];
  };
  return [
    ...stepOf('removed', removed, ['stop', 'kill', 'delete']),
    ...stepOf('restarted', restarted, ['start', 'run', 'status']),
  ];
}

function heartbeatStep(site: Site, isSlow: boolean): Step {
  const { trace, action, endUs, node, pods } = site;
  const [script, lease] = [new Script(site), leaseKeyOf(node)];
  const atUs =
    trace.objectHistory(lease).find((one) => one.atUs > action.atUs && one.atUs <= endUs)?.atUs ?? endUs;
  const stage = {
    calls: [script.call('agent', 'apiserver', 'heartbeat', isSlow && site.link ? 'warning' : 'good')],
    records: [lease, nodeKeyOf(node), ...keysOf(pods)],
    written: [lease],
    controller: { name: script.label('node-controller'), note: script.note('in-time', 'good') },
  };
  return script.step(
    'heartbeat',
    ['impact', Math.min(endUs, atUs + SETTLE_IN_US)],
    stage,
    isSlow ? ['slower', 'warning'] : ['recovered', 'good'],
  );
}

function holdSteps(site: Site): readonly Step[] {
  const { trace, action, endUs, node } = site;
  const record = trace.objectAt(nodeKeyOf(node), endUs)?.object as Node | undefined;
  if (!isConditionTrue(record?.status, 'DiskPressure')) return [];
  const [script, seconds] = [new Script(site), PRESSURE_HOLD_IN_SECONDS];
  const inUs = seconds * SECOND_IN_US;
  const stage = {
    calls: [script.call('agent', 'apiserver', 'status')],
    records: [leaseKeyOf(node), nodeKeyOf(node)],
    written: [nodeKeyOf(node)],
    finding: script.note('holds', 'warning'),
    scheduler: script.note('avoids', 'warning'),
    wait: {
      label: script.label('transition', { seconds }),
      inUs,
      result: script.label('holds'),
      passedInUs: endUs - action.atUs,
      evidence: allOf(observed(action), evidenceAt(trace, nodeKeyOf(node), endUs)),
    },
  };
  return [script.step('holds', ['recovery', endUs], stage, ['holds', 'warning'])];
}

function readySteps(site: Site): readonly Step[] {
  const [script, readyUs] = [new Script(site), readyUsOf(site)];
  if (readyUs === undefined) return [];
  const written = [nodeKeyOf(site.node), ...keysOf(podChangesOf(site).resumed)];
  // A new Node may be Ready from its creation.
  const isNew = nodeChangesOf(site).ready?.before === undefined;
  const isCordoned = isCordonedAt(site, readyUs);
  const stage = {
    calls: [script.call('agent', 'apiserver', 'status'), script.call('controllers', 'apiserver', 'untaint')],
    records: isNew ? [...written, ...keysOf(site.waiting)] : [leaseKeyOf(site.node), ...written],
    written,
    controller: { name: script.label('node-controller'), note: script.note('cleared', 'good') },
    scheduler: isCordoned ? script.note('avoids', 'warning') : script.note('may-use', 'good'),
  };
  const when = ['recovery', readyUs] as const;
  return [
    isCordoned
      ? script.step('cordoned', when, stage, ['cordoned', 'good'])
      : script.step(isNew ? 'admitted' : 'ready', when, stage, ['back', 'good']),
  ];
}

export function recoverySteps(site: Site): readonly Step[] {
  const ready = readySteps(site);
  const steps = [...listSteps(site, ready.length === 0), ...podSteps(site), ...ready, ...holdSteps(site)];
  return steps.length > 0 ? steps.toSorted((a, b) => a.atUs - b.atUs) : [heartbeatStep(site, false)];
}

/** Nothing in the trace shows a slow start, so the first step is about a Pod that nobody has created. */
export function slowSteps(site: Site): readonly Step[] {
  const { action, role, link, pods } = site;
  const script = new Script(site);
  const slowIf = (isSlow: boolean) => (isSlow ? 'warning' : 'plain');
  const stage = {
    predictions: [
      script.would('apiserver', 'agent', 'watch', slowIf(role === 'kubelet' && link !== undefined)),
      script.would('agent', 'engine', 'start', slowIf((role === 'kubelet') === (link === undefined))),
      script.would('engine', 'pods', 'run', slowIf(role === 'runtime' && link === undefined)),
    ],
    records: [leaseKeyOf(site.node), nodeKeyOf(site.node), ...keysOf(pods)],
    trial: script.note('late', 'warning'),
  };
  return [
    script.step('slow-start', ['impact', action.atUs], stage, ['slower', 'warning']),
    heartbeatStep(site, true),
  ];
}
