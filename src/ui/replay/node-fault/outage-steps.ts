/** A node goes out of service: its heartbeats stop, its runtime is down, or its disk is full. */
import { NODE_MONITOR_GRACE_IN_US } from '../../../kube/pods/controller-delays.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import { Health } from '../fault/health.ts';
import { limitOf, nodeChangesOf, podChangesOf, SETTLE_IN_US } from './changes.ts';
import { hasExited, type Site } from './site.ts';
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

function replacedSteps(site: Site, waits: readonly Wait[] | undefined): readonly Step[] {
  const { trace, pods } = site;
  const [script, { replaced }] = [new Script(site), podChangesOf(site)];
  const atUs = replaced.at(-1)?.atUs;
  if (atUs === undefined) return [];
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
  const first = { calls, records: [leaseKeyOf(node), ...records], finding: script.note('no-answer', 'bad') };
  const isSilent = Number(!hasExited(site) && notReady === undefined);
  const steps = [
    script.step('runtime-fails', ['impact', atUs], first, ['runtime-fails', 'warning'], { isSilent }),
  ];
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
    controller: { name: script.label('node-controller') },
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

export function diskSteps(site: Site): readonly Step[] {
  const [script, { pressure }, { evicted, rejected }] = [
    new Script(site),
    nodeChangesOf(site),
    podChangesOf(site),
  ];
  const [own, [first]] = [nodeKeyOf(site.node), evicted];
  const [records, verdict] = [
    [own, ...keysOf(site.pods)],
    ['pressure', 'warning'],
  ] as const;
  const report = script.call('agent', 'apiserver', 'status');
  const eviction = first && {
    calls: [script.call('agent', 'engine', 'stop'), script.call('engine', 'pods', 'kill'), report],
    records,
    written: [first.key],
    finding: script.note('low-disk', 'bad'),
  };
  const [n, kind] = [keysOf(rejected).length, rejected[0]?.after?.metadata.ownerReferences?.[0]?.kind ?? ''];
  const rejection = {
    calls: [
      script.call('controllers', 'apiserver', 'create'),
      script.call('scheduler', 'apiserver', 'bind'),
      script.call('apiserver', 'agent', 'watch'),
    ],
    records: [own, ...keysOf(rejected).slice(0, 1), ...keysOf(site.pods)],
    written: keysOf(rejected),
    controller: { name: script.label('owner', { kind }), note: script.note('retries-create', 'plain') },
    scheduler: script.note('picks', 'plain'),
    finding: script.note('rejects', 'bad', { n }),
  };
  const taint = {
    calls: [report, script.call('controllers', 'apiserver', 'taint')],
    records,
    written: [own],
    finding: script.note('low-disk', 'bad'),
    controller: { name: script.label('node-controller') },
    scheduler: script.note('avoids', 'warning'),
  };
  return [
    ...(first && eviction ? [script.step('evicted', ['impact', first.atUs], eviction, verdict)] : []),
    // The last rejected Pod may still be on its way when the report ends the rejections.
    ...(n > 0 && pressure
      ? [script.step('rejected', ['impact', pressure - 1], rejection, verdict, { n })]
      : []),
    ...(pressure ? [script.step('pressure', ['detection', pressure + SETTLE_IN_US], taint, verdict)] : []),
    ...replacedSteps(site, undefined),
  ].toSorted((a, b) => a.atUs - b.atUs);
}
