/** A node goes out of service: its heartbeats stop, its runtime is down, or its disk is full. */
import { NODE_MONITOR_GRACE_IN_US } from '../../../kube/pods/controller-delays.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import { Health } from '../fault/health.ts';
import { limitOf, nodeChangesOf, podChangesOf, SETTLE_IN_US } from './changes.ts';
import type { Site } from './site.ts';
import { keysOf, leaseKeyOf, nodeKeyOf, Script, type Step, type Wait } from './stage.ts';

/** Two heartbeats have been missed by then. */
const SILENCE_IN_US = 20 * SECOND_IN_US;
/** A kubelet checks its runtime every five seconds. */
const RUNTIME_CHECK_IN_US = 5 * SECOND_IN_US;

export const graceOf = (script: Script, share = 1): Wait => ({
  label: script.label('grace', { seconds: NODE_MONITOR_GRACE_IN_US / SECOND_IN_US }),
  inUs: NODE_MONITOR_GRACE_IN_US,
  result: 'NotReady',
  share,
});

export function unknownStep(site: Site, atUs: number, name: 'unknown' | 'unknown-clock'): Step {
  const [script, seconds] = [new Script(site), NODE_MONITOR_GRACE_IN_US / SECOND_IN_US];
  const written = [nodeKeyOf(site.node), ...keysOf(site.pods)];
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
      controller: { name: script.label('node-controller'), seconds, detail: script.label(name) },
      waits: [graceOf(script)],
    },
    ['not-ready', 'warning'],
    { seconds },
  );
}

function replacedSteps(site: Site, waits: readonly Wait[] | undefined, taintedUs = 0): readonly Step[] {
  const { trace, pods } = site;
  const [script, { replaced }] = [new Script(site), podChangesOf(site)];
  if (replaced.length === 0) return [];
  const atUs = Math.max(taintedUs, ...replaced.map((one) => one.atUs));
  const [written, health] = [keysOf(replaced), new Health(trace, atUs)];
  const isTwice = pods.some(({ key, object }) => health.runs(key, object));
  const records = [nodeKeyOf(site.node), ...keysOf(pods).slice(0, 2), ...written, ...keysOf(pods).slice(2)];
  const kind = replaced[0]?.after?.metadata.ownerReferences?.[0]?.kind ?? '';
  const stage = {
    calls: [
      script.call('controllers', 'apiserver', 'create'),
      script.call('scheduler', 'apiserver', 'bind'),
      script.call('apiserver', 'peers', 'watch'),
    ],
    records,
    written,
    controller: {
      name: script.label('owner', { kind }),
      note: script.note('replaces', 'plain', { n: written.length }),
    },
    scheduler: script.note('avoids', 'warning'),
    ...(waits && { waits }),
  };
  const name = isTwice ? 'twice' : 'replaced';
  return [script.step(name, ['takeover', atUs], stage, [name, 'warning'], { n: written.length })];
}

function evictionSteps(site: Site, before: Wait): readonly Step[] {
  const { trace, agent, pods } = site;
  const [script, { deleted }] = [new Script(site), podChangesOf(site)];
  const atUs = deleted.at(-1)?.atUs;
  const seconds = atUs && limitOf(site, 'toleration', atUs);
  if (atUs === undefined || seconds === undefined) return [];
  const wait = {
    label: script.label('toleration', { seconds }),
    inUs: seconds * SECOND_IN_US,
    result: script.label('eviction'),
  };
  const [waits, hears] = [[before, wait], new Health(trace, atUs).reaches(agent)];
  const stage = {
    calls: [
      script.call('controllers', 'apiserver', 'delete'),
      script.call('apiserver', 'agent', 'watch', hears ? 'plain' : 'bad'),
      ...(hears ? [script.call('agent', 'engine', 'stop', 'bad')] : []),
    ],
    records: [nodeKeyOf(site.node), ...keysOf(pods)],
    written: keysOf(deleted),
    controller: { name: script.label('evictor'), seconds, detail: script.label('expired') },
    waits,
  };
  const params = { seconds, n: keysOf(deleted).length, hears: Number(hears) };
  return [
    script.step('deleted', ['detection', atUs], stage, ['deleted', 'warning'], params),
    ...replacedSteps(site, waits),
  ];
}

export function silenceSteps(site: Site): readonly Step[] {
  const { trace, action, endUs, node, pods } = site;
  const [script, { unknown }] = [new Script(site), nodeChangesOf(site)];
  const atUs = Math.min(endUs, action.atUs + SILENCE_IN_US);
  const heardUs = trace.objectHistory(leaseKeyOf(node)).findLast((one) => one.atUs <= atUs)?.atUs ?? atUs;
  const sends = new Health(trace, atUs).works(site.agent);
  const stage = {
    calls: [
      ...(sends ? [script.call('agent', 'apiserver', 'heartbeat', 'bad')] : []),
      ...(site.peers.length > 0 ? [script.call('peers', 'apiserver', 'heartbeat', 'good')] : []),
    ],
    absence: sends ? undefined : script.note('unknown', 'bad'),
    records: [leaseKeyOf(node), nodeKeyOf(node), ...keysOf(pods)],
    controller: { name: script.label('node-controller'), note: script.note('waiting', 'warning') },
    waits: [graceOf(script, Math.min(1, (atUs - heardUs) / NODE_MONITOR_GRACE_IN_US))],
  };
  return [
    script.step('silence', ['impact', atUs], stage, ['silence', 'warning']),
    ...(unknown ? [unknownStep(site, unknown, 'unknown'), ...evictionSteps(site, graceOf(script))] : []),
  ];
}

export function runtimeSteps(site: Site): readonly Step[] {
  const { action, endUs, node, pods } = site;
  const [script, { notReady }] = [new Script(site), nodeChangesOf(site)];
  const [failure, records] = [
    script.call('agent', 'engine', 'check', 'bad'),
    [nodeKeyOf(node), ...keysOf(pods)],
  ];
  const calls = [failure, script.call('agent', 'apiserver', 'heartbeat', 'good')];
  const atUs = Math.min(endUs, action.atUs + RUNTIME_CHECK_IN_US);
  const first = { calls, records: [leaseKeyOf(node), ...records] };
  const steps = [script.step('runtime-fails', ['impact', atUs], first, ['runtime-fails', 'warning'])];
  if (notReady === undefined) return steps;
  const seconds = Math.round((notReady - action.atUs) / SECOND_IN_US);
  const wait = {
    label: script.label('retries', { seconds }),
    inUs: notReady - action.atUs,
    result: 'NotReady',
  };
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
    waits: [wait],
  };
  return [
    ...steps,
    script.step('runtime-down', ['detection', notReady + SETTLE_IN_US], stage, ['not-ready', 'warning'], {
      seconds,
    }),
    ...evictionSteps(site, wait),
  ];
}

/** Until the taint is set, the kubelet may reject replacements. That race is left out. */
export function diskSteps(site: Site): readonly Step[] {
  const [script, { pressure }, { evicted }] = [new Script(site), nodeChangesOf(site), podChangesOf(site)];
  const [own, evictedUs, taintedUs] = [
    nodeKeyOf(site.node),
    evicted.at(-1)?.atUs,
    pressure && pressure + SETTLE_IN_US,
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
  const params = { n: eviction.written.length, isEarly: Number((evictedUs ?? 0) < (pressure ?? site.endUs)) };
  return [
    ...(evictedUs ? [script.step('evicted', ['impact', evictedUs], eviction, verdict, params)] : []),
    ...(taintedUs ? [script.step('pressure', ['detection', taintedUs], taint, verdict)] : []),
    ...replacedSteps(site, undefined, taintedUs),
  ].toSorted((a, b) => a.atUs - b.atUs);
}
