/** A node goes out of service: its heartbeats stop, its runtime is down, or its disk is full. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import { NODE_MONITOR_GRACE_IN_US } from '../../../../kube/pods/controller-delays.ts';
import { isSystemObject } from '../../../../kube/relations/app.ts';
import type { Node } from '../../../../kube/types/node.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { fact } from '../../../../protocol/cited-text.ts';
import { allOf, type Evidence, observed } from '../../../../protocol/evidence.ts';
import { evidenceAt } from '../../../trace/evidence-at.ts';
import { SECOND_IN_US } from '../../../trace/hop-search.ts';
import { Health } from '../../parts/health.ts';
import {
  type Change,
  changedCountOf,
  changedUidsOf,
  evictionsIn,
  leaseKeyOf,
  changesOf,
  limitOf,
  silenceInUsOf,
  versionOf,
} from '../node-reactions.ts';
import { replacementsOf } from '../pods.ts';
import type { Wait } from '../view.ts';
import { isTaintedAt, nodeChangesOf, podChangesOf, SETTLE_IN_US } from './changes.ts';
import { podsAt, type Site } from './site.ts';
import { keysOf, nodeKeyOf, Script, type Stage, type Step } from './stage.ts';

/** Two heartbeats have been missed by then. */
const SILENCE_IN_US = 20 * SECOND_IN_US;
/** By then, a kubelet has checked its runtime and sent a heartbeat. */
const RUNTIME_CHECK_IN_US = 11 * SECOND_IN_US;
/** A kubelet has reacted to a watch event by then, and no replacement exists yet. */
const REACTION_IN_US = 2000;

const graceOf = (script: Script, evidence: Evidence, passedInUs = NODE_MONITOR_GRACE_IN_US): Wait => ({
  label: script.label('grace', { seconds: NODE_MONITOR_GRACE_IN_US / SECOND_IN_US }),
  inUs: NODE_MONITOR_GRACE_IN_US,
  result: 'NotReady',
  passedInUs,
  evidence,
});

export function unknownStep(site: Site, change: Change<Node>, name: 'unknown' | 'unknown-clock'): Step {
  const { atUs } = change;
  const [script, seconds] = [new Script(site), NODE_MONITOR_GRACE_IN_US / SECOND_IN_US];
  const written = [nodeKeyOf(site.node), ...keysOf(site.pods)];
  const evidence = limitOf(site, 'heartbeat', change)?.evidence ?? versionOf(change);
  return script.step(
    name,
    ['detection', atUs + SETTLE_IN_US],
    {
      calls: [
        ...(name === 'unknown' ? [] : [script.call('agent', 'apiserver', 'heartbeat')]),
        script.call('controllers', 'apiserver', 'mark'),
      ],
      records: [leaseKeyOf(site.node), ...written],
      written,
      controller: { name: script.label('node-controller'), detail: script.label(name) },
      wait: graceOf(script, evidence),
      ...(name === 'unknown' && silenceOf(site, atUs)),
    },
    ['not-ready', 'warning'],
    { seconds: fact(seconds, evidence) },
  );
}

/** When the scheduler gave a Pod its node. */
const boundUsOf = ({ trace }: Site, { key, after }: Change<Pod>): number =>
  trace.objectHistory(key).find(({ object }) => {
    const pod = (object ?? undefined) as Pod | undefined;
    return pod?.metadata.uid === after?.metadata.uid && pod?.spec.nodeName !== undefined;
  })?.atUs ?? 0;

/** The story leaves out Pods that were failing anyway, but they are evicted and replaced too. */
function failingPodChangesOf(site: Site): ReturnType<typeof podChangesOf> {
  const failing = podsAt(site.trace, site.action.atUs).filter(
    ({ key, object }) =>
      object.spec.nodeName === site.node && !isSystemObject(object) && !keysOf(site.pods).includes(key),
  );
  return podChangesOf({ ...site, pods: failing });
}

/** All replacements that exist at an instant, whether or not they have started. */
function createdBy(site: Site, atUs: number): readonly Change<Pod>[] {
  const lost = [...podChangesOf(site).lost, ...failingPodChangesOf(site).lost];
  const writes = changesOf<Pod>({ ...site, endUs: atUs }, 'pods/');
  return replacementsOf(site, lost, writes);
}

function replacedSteps(site: Site): readonly Step[] {
  const { trace, pods } = site;
  const [script, { replaced, deleted }] = [new Script(site), podChangesOf(site)];
  if (replaced.length === 0) return [];
  const atUs = Math.max(...replaced.map((one) => one.atUs));
  const [written, health] = [keysOf(replaced), new Health(trace, atUs)];
  const isTwice = deleted.some(
    ({ key, after }) => after && !written.includes(key) && health.runs(key, after),
  );
  // Two old Pods, and one replacement for each.
  const old = pods.slice(0, 2);
  const ownerOf = (pod: KubeObject | undefined) => pod?.metadata.ownerReferences?.[0]?.uid;
  const successors = new Set<string>();
  for (const { object } of old) {
    const next = replaced.find(
      ({ key, after }) => !successors.has(key) && ownerOf(after) === ownerOf(object),
    );
    if (next) successors.add(next.key);
  }
  const shown = [...new Set([...keysOf(old), ...(successors.size > 0 ? successors : written.slice(0, 2))])];
  const isAvoided = replaced.every((change) => isTaintedAt(site, boundUsOf(site, change)));
  const [kind = '', otherKind] = new Set(
    replaced.map(({ after }) => after?.metadata.ownerReferences?.[0]?.kind),
  );
  const created = keysOf(createdBy(site, atUs));
  const stage = {
    calls: [
      script.call('controllers', 'apiserver', 'create'),
      script.call('scheduler', 'apiserver', 'bind'),
      script.call('apiserver', 'peers', 'watch'),
    ],
    records: [nodeKeyOf(site.node), ...shown],
    morePods: [...new Set([...keysOf(pods), ...written, ...created])].filter((key) => !shown.includes(key)),
    uids: changedUidsOf(replaced),
    written,
    controller: {
      name: otherKind === undefined ? script.label('owner', { kind }) : undefined,
      note: script.note('replaces', 'plain', { n: created.length }),
    },
    ...(isAvoided && { scheduler: script.note('avoids', 'warning') }),
  };
  const name = isTwice ? 'twice' : 'replaced';
  const params = { n: changedCountOf(replaced), isAvoided, isTainted: isTaintedAt(site, atUs) };
  return [script.step(name, ['takeover', atUs], stage, [name, 'warning'], params)];
}

function evictionSteps(site: Site): readonly Step[] {
  const { trace, agent, pods } = site;
  const script = new Script(site);
  const deleted = evictionsIn(site, podChangesOf(site).deleted);
  const last = deleted.at(-1);
  const limit = last && limitOf(site, 'toleration', last);
  if (last === undefined || limit === undefined) return [];
  const { value: seconds, evidence } = limit;
  const atUs = last.atUs + REACTION_IN_US;
  const others = failingPodChangesOf(site).deleted.filter(
    (change) => change.atUs <= atUs && limitOf(site, 'toleration', change)?.value === seconds,
  );
  const wait = {
    label: script.label('toleration', { seconds }),
    inUs: seconds * SECOND_IN_US,
    result: script.label('eviction'),
    evidence,
  };
  const hears = new Health(trace, atUs).reaches(agent);
  const stage = {
    calls: [
      script.call('controllers', 'apiserver', 'delete'),
      script.call('apiserver', 'agent', 'watch', hears ? 'plain' : 'bad'),
      ...(hears ? [script.call('agent', 'engine', 'stop', 'bad')] : []),
    ],
    records: [nodeKeyOf(site.node), ...keysOf(pods)],
    morePods: keysOf(others),
    written: keysOf(deleted),
    controller: { name: script.label('evictor'), detail: script.label('expired') },
    wait,
  };
  const params = { seconds: limit, n: changedCountOf([...deleted, ...others]), hears };
  return [
    script.step('deleted', ['detection', atUs], stage, ['deleted', 'warning'], params),
    ...replacedSteps(site),
  ];
}

/** The node controller, with the time since the node's last heartbeat. */
export function silenceOf(site: Site, atUs: number): Pick<Stage, 'controller' | 'wait'> {
  const script = new Script(site);
  return {
    controller: { name: script.label('node-controller'), detail: script.label('since-heartbeat') },
    wait: graceOf(
      script,
      evidenceAt(site.trace, leaseKeyOf(site.node), atUs),
      silenceInUsOf(site, site.node, atUs),
    ),
  };
}

export function silenceSteps(site: Site): readonly Step[] {
  const { action, endUs, node, pods } = site;
  const script = new Script(site);
  const { unknown } = nodeChangesOf(site);
  const atUs = Math.min(endUs, action.atUs + SILENCE_IN_US);
  const stage = {
    calls: [
      script.call('agent', 'apiserver', 'heartbeat', 'bad'),
      script.call('peers', 'apiserver', 'heartbeat', 'good'),
    ],
    records: [leaseKeyOf(node), nodeKeyOf(node), ...keysOf(pods)],
    ...silenceOf(site, atUs),
  };
  return [
    script.step('silence', ['impact', atUs], stage, ['silence', 'warning']),
    ...(unknown ? [unknownStep(site, unknown, 'unknown'), ...evictionSteps(site)] : []),
  ];
}

export function runtimeSteps(site: Site): readonly Step[] {
  const { trace, action, endUs, node, pods, agent, engine } = site;
  const [script, { notReady }] = [new Script(site), nodeChangesOf(site)];
  const [failure, records] = [
    script.call('agent', 'engine', 'check', 'bad'),
    [nodeKeyOf(node), ...keysOf(pods)],
  ];
  const calls = [failure, script.call('agent', 'apiserver', 'heartbeat', 'good')];
  const call = trace.hops.find((hop) => hop.atUs > action.atUs && hop.from === agent && hop.to === engine);
  const calledUs = call && call.atUs < (notReady?.atUs ?? endUs) ? call.atUs : 0;
  const atUs = Math.min(endUs, Math.max(calledUs, action.atUs + RUNTIME_CHECK_IN_US));
  const first = { calls, records: [leaseKeyOf(node), ...records] };
  const steps = [script.step('runtime-fails', ['impact', atUs], first, ['runtime-fails', 'warning'])];
  if (notReady === undefined) return steps;
  const seconds = fact(
    Math.round((notReady.atUs - action.atUs) / SECOND_IN_US),
    allOf(observed(action), versionOf(notReady)),
  );
  const stage = {
    calls: [
      failure,
      script.call('agent', 'apiserver', 'status'),
      script.call('controllers', 'apiserver', 'taint'),
    ],
    records,
    written: [nodeKeyOf(node)],
    finding: script.note('runtime-down', 'bad'),
    controller: { name: script.label('node-controller'), detail: script.label('taints') },
    scheduler: script.note('avoids', 'warning'),
  };
  return [
    ...steps,
    script.step(
      'runtime-down',
      ['detection', notReady.atUs + SETTLE_IN_US],
      stage,
      ['not-ready', 'warning'],
      {
        seconds,
      },
    ),
    ...evictionSteps(site),
  ];
}

/** Until the taint is set, the scheduler may assign Pods to the node, and the kubelet rejects them. */
function rejectionSteps(site: Site, taintedUs = Number.POSITIVE_INFINITY): readonly Step[] {
  const script = new Script(site);
  const rejected = podChangesOf(site).rejected.filter(({ atUs }) => atUs < taintedUs);
  const last = rejected.at(-1);
  if (last === undefined) return [];
  const written = keysOf(rejected.slice(-2));
  const stage = {
    calls: [script.call('scheduler', 'apiserver', 'bind'), script.call('agent', 'apiserver', 'status')],
    records: [nodeKeyOf(site.node), ...written],
    morePods: keysOf(rejected).filter((key) => !written.includes(key)),
    uids: changedUidsOf(rejected),
    written,
    finding: script.note('low-disk', 'warning'),
  };
  const params = { n: changedCountOf(rejected) };
  return [script.step('rejected', ['impact', last.atUs], stage, ['pressure', 'warning'], params)];
}

export function diskSteps(site: Site): readonly Step[] {
  const [script, { pressure }, { evicted }] = [new Script(site), nodeChangesOf(site), podChangesOf(site)];
  const [own, evictedUs, taintedUs] = [
    nodeKeyOf(site.node),
    evicted.at(-1)?.atUs,
    pressure && pressure.atUs + SETTLE_IN_US,
  ];
  const [report, verdict] = [script.call('agent', 'apiserver', 'status'), ['pressure', 'warning'] as const];
  const common = { records: [own, ...keysOf(site.pods)], finding: script.note('low-disk', 'warning') };
  const eviction = {
    ...common,
    calls: [script.call('agent', 'engine', 'stop'), script.call('engine', 'pods', 'kill'), report],
    written: keysOf(evicted),
  };
  const taint = {
    ...common,
    calls: [report, script.call('controllers', 'apiserver', 'taint')],
    written: [own],
    controller: { name: script.label('node-controller'), detail: script.label('taints') },
    scheduler: script.note('avoids', 'warning'),
  };
  const params = { n: changedCountOf(evicted), isEarly: (evictedUs ?? 0) < (pressure?.atUs ?? site.endUs) };
  return [
    ...(evictedUs ? [script.step('evicted', ['impact', evictedUs], eviction, verdict, params)] : []),
    ...rejectionSteps(site, taintedUs),
    ...(taintedUs ? [script.step('pressure', ['detection', taintedUs], taint, verdict)] : []),
    ...replacedSteps(site),
  ].toSorted((a, b) => a.atUs - b.atUs);
}
