/** Faults that packets meet: in a Pod's process, in the Service rules, or between nodes. */
import type { Pod } from '../../../../kube/types/pod.ts';
import { fact, phrasing, type Variables } from '../../../../protocol/cited-text.ts';
import { allOf, observed } from '../../../../protocol/evidence.ts';
import { ANYONE } from '../../../../protocol/fault.ts';
import type { Tone } from '../../../shapes/poses/pose.ts';
import { evidenceAt } from '../../../trace/evidence-at.ts';
import { SECOND_IN_US } from '../../../trace/hop-search.ts';
import { Health } from '../../parts/health.ts';
import { citedNodeOf } from '../incident.ts';
import { type Change, changesOf, versionOf } from '../node-reactions.ts';
import { noteOf } from '../opening.ts';
import { nodeOf } from '../../parts/roles.ts';
import { leaseKeyOf } from '../node-reactions.ts';
import { podChangesOf } from './changes.ts';
import { listResponseOf } from './flows.ts';
import { hasExited, isAggregated, servicesAt, type Site, trialKindOf } from './site.ts';
import { keysOf, nodeKeyOf, type Prediction, Script, type Stage, type Step } from './stage.ts';

/** The EndpointSlice controller has followed a Pod's status by then. */
const ENDPOINTS_IN_US = 30_000;
/** A restarted kube-proxy has written its rules by then. */
const RESYNC_IN_US = SECOND_IN_US;

interface ApiService {
  readonly spec: { readonly service?: { readonly name?: string } };
}

/** The fault lies between the open node and this other node. */
const isHit = ({ link }: Site, peer: string): boolean =>
  link !== undefined && [link.a, link.b].some((end) => end === ANYONE || nodeOf(end) === peer);

export const isSlowing = ({ fault, isRepair }: Site): boolean =>
  !isRepair && /^(?:slow|delay|loss)$/.test(fault.kind);

/** What becomes of a message that meets the fault. */
const toneOf = (site: Site): Tone => (site.isRepair ? 'good' : isSlowing(site) ? 'warning' : 'bad');

/** The records that the story keeps in view. */
export function recordsOf({
  trace,
  action,
  subject,
  node,
  peers,
  pods,
  service,
  role,
}: Site): readonly string[] {
  if (subject === 'node') return [leaseKeyOf(node), nodeKeyOf(node), ...keysOf(pods)];
  if (subject === 'network')
    return [...[node, ...peers.slice(0, 1)].map(nodeKeyOf), ...keysOf(pods).slice(0, 2)];
  if (subject === 'rules')
    return role === 'proxy'
      ? keysOf([...(service ? [service] : []), ...servicesAt(trace, action.atUs)]).slice(0, 2)
      : keysOf(trace.objectsAt(action.atUs, 'networkpolicies.networking.k8s.io/')).slice(0, 2);
  const apis = trace
    .objectsAt(action.atUs, 'apiservices.')
    .filter(({ object }) => service && (object as ApiService).spec.service?.name === service.name);
  return keysOf([...pods, ...(service ? [service] : []), ...apis]);
}

export function networkSteps(site: Site): readonly Step[] {
  const { trace, action, endUs, peers, isRepair, fault, node } = site;
  const [script, tone, records] = [new Script(site), toneOf(site), recordsOf(site)];
  const verb = tone === 'bad' ? 'dropped' : fault.kind === 'loss' ? 'resent' : 'late';
  const shown = peers.slice(0, 2);
  const packets = shown.map((peer, i): Prediction => {
    const to = i < shown.length - 1 ? 'first' : 'last';
    return isHit(site, peer) && !isRepair
      ? script.would('pods', to, verb, tone)
      : script.would('pods', to, 'arrive', 'good');
  });
  const predictions =
    shown.length > 1 ? [...packets, script.would('first', 'last', 'arrive', 'good')] : packets;
  const params = {
    peer: citedNodeOf(trace, peers[0] ?? '', action.atUs),
    spared: shown.some((peer) => !isHit(site, peer)),
  };
  if (isRepair)
    return [
      script.step(
        'packet-arrives',
        ['recovery', endUs],
        { predictions, records },
        ['recovered', 'good'],
        params,
      ),
    ];
  const verdict = [tone === 'bad' ? 'network' : 'slower', 'warning'] as const;
  const heartbeats = {
    calls: [
      script.call('agent', 'apiserver', 'heartbeat', 'good'),
      script.call('peers', 'apiserver', 'heartbeat', 'good'),
    ],
    records: [leaseKeyOf(node), ...records],
    written: [leaseKeyOf(node)],
    controller: { name: script.label('node-controller'), note: script.note('in-time', 'good') },
  };
  return [
    script.step(`packet-${verb}`, ['impact', action.atUs], { predictions, records }, verdict, params),
    script.step('unnoticed', ['detection', endUs], heartbeats, verdict, params),
  ];
}

export function rulesSteps(site: Site): readonly Step[] {
  const { trace, action, endUs, agent, service, fault, isRepair } = site;
  const [script, records, kind] = [new Script(site), recordsOf(site), trialKindOf(site)];
  const predictions = [
    script.would('pods', 'engine', 'send'),
    script.would('engine', 'last', 'forward', 'good'),
  ];
  const params = {
    kind: phrasing(kind),
    name: fact(agent.split('/')[0] ?? '', observed(action)),
    ...(service && { service: fact(service.name, evidenceAt(trace, service.key, action.atUs - 1)) }),
  };
  const flows = service
    ? [
        script.step(
          'rules-work',
          ['impact', action.atUs],
          { predictions, records },
          ['frozen', 'warning'],
          params,
        ),
      ]
    : [];
  if (isRepair || fault.kind === 'restart') {
    const sync = {
      calls: [script.call('apiserver', 'agent', 'list'), script.call('agent', 'engine', 'rules', 'good')],
      records,
    };
    const atUs = Math.min(endUs, action.atUs + RESYNC_IN_US);
    return [
      ...(isRepair ? [] : flows),
      script.step(
        listResponseOf(site, atUs) ? 'resync' : 'follows',
        ['recovery', atUs],
        sync,
        ['resync', 'good'],
        params,
      ),
    ];
  }
  return [...flows, newRuleStep(site, params)];
}

/** What would become of a new Service or NetworkPolicy. */
function newRuleStep(site: Site, params: Variables): Step {
  const { trace, endUs, agent, link, engine } = site;
  const script = new Script(site);
  const records = recordsOf(site);
  const [tone, isLocal] = [toneOf(site), link !== undefined && [link.a, link.b].includes(engine)];
  const hears = new Health(trace, endUs).reaches(agent);
  const stage = {
    predictions: [
      script.would(
        'apiserver',
        'agent',
        hears ? 'watch' : 'missed',
        hears && (isLocal || !link) ? 'plain' : tone,
      ),
      ...(hears ? [script.would('agent', 'engine', tone === 'bad' ? 'fail' : 'write', tone)] : []),
    ],
    records,
    trial: tone === 'bad' ? script.note('no-rule', 'bad') : script.note('rule-late', 'warning'),
  };
  const [name, verdict] =
    tone === 'bad' ? (['no-rule', 'frozen'] as const) : (['rule-late', 'slower'] as const);
  return script.step(name, ['impact', endUs], stage, [verdict, 'warning'], params);
}

const purposeOf = (site: Site): 'lookup' | 'metrics' | 'request' =>
  site.service?.name === 'kube-dns' ? 'lookup' : isAggregated(site) ? 'metrics' : 'request';

function requestStep(site: Site, atUs: number): Step {
  const { service, peers } = site;
  const [script, tone] = [new Script(site), toneOf(site)];
  const use = purposeOf(site);
  const hasOthers = service !== undefined && peers.length > 0;
  const own = tone === 'bad' ? (hasExited(site) ? 'refused' : 'hang') : tone === 'good' ? 'succeed' : 'late';
  // The healthy one comes first, so that it does not look like a retry.
  const predictions = [
    ...(hasOthers && use !== 'metrics' ? [script.would('caller', 'last', 'succeed', 'good')] : []),
    script.would('caller', 'pods', own, tone),
  ];
  const params = {
    use: phrasing(script.label(use === 'metrics' ? use : `${use}s`)),
    others: phrasing(service ? Number(hasOthers) : 2),
  };
  const stage = { predictions, records: recordsOf(site) };
  if (tone === 'good')
    return script.step('pod-answers', ['recovery', atUs], stage, ['recovered', 'good'], params);
  return tone === 'bad'
    ? script.step('pod-fails', ['impact', atUs], stage, ['hung', 'warning'], params)
    : script.step('pod-late', ['impact', atUs], stage, ['slower', 'warning'], params);
}

/** What the kubelet has found when a probe reaches its threshold. */
function probeOf(site: Site, name: 'readiness' | 'liveness'): Partial<Stage> {
  const probe = site.pods[0]?.object.spec.containers.map((one) => one[`${name}Probe`]).find(Boolean);
  return { finding: new Script(site).note(name, 'bad'), failures: probe?.failureThreshold };
}

function unreadyStep(site: Site, change: Change<Pod>): Step {
  const [script, records, { service }] = [new Script(site), recordsOf(site), site];
  const [atUs, exited] = [change.atUs + ENDPOINTS_IN_US, hasExited(site)];
  const stage = {
    calls: [
      exited ? script.call('engine', 'agent', 'exited') : script.call('agent', 'pods', 'probe', 'bad'),
      script.call('agent', 'apiserver', 'status'),
      ...(service ? [script.call('controllers', 'apiserver', 'update')] : []),
    ],
    records,
    written: records,
    ...(service && { controller: { name: script.label('owner', { kind: 'EndpointSlice' }) } }),
    ...(exited ? { mark: noteOf(site, site.t) } : probeOf(site, 'readiness')),
  };
  const after = fact(change.atUs - site.action.atUs, allOf(observed(site.action), versionOf(change)));
  const params = { after, exited, served: service !== undefined };
  return script.step('unready', ['detection', atUs], stage, ['unready', 'warning'], params);
}

function restartStep(site: Site, atUs: number): Step {
  const [script, records, exited] = [new Script(site), recordsOf(site), hasExited(site)];
  const policy = site.pods[0]?.object.spec.restartPolicy ?? 'Always';
  const stage = {
    calls: [
      script.call('agent', 'engine', exited ? 'start' : 'restart'),
      script.call('engine', 'pods', 'run'),
      script.call('agent', 'apiserver', 'status'),
    ],
    records,
    written: records,
    podNote: script.note('restarted', 'good'),
    ...(exited ? { finding: script.note('policy', 'plain', { policy }) } : probeOf(site, 'liveness')),
  };
  return script.step('pod-restarted', ['recovery', atUs], stage, ['pod-restarted', 'good'], {
    after: fact(atUs - site.action.atUs, observed(site.action)),
    exited,
  });
}

export function podSteps(site: Site): readonly Step[] {
  const { action, endUs, isRepair } = site;
  const { unready, restarted, resumed } = podChangesOf(site);
  const [marked] = unready;
  const restartUs = restarted[0]?.atUs;
  // An aggregated API becomes available a little later than its Pod.
  const availableUs = changesOf(site, 'apiservices.').find(
    ({ key, atUs }) => atUs > (restartUs ?? endUs) && recordsOf(site).includes(key),
  )?.atUs;
  const backUs =
    Math.max(action.atUs, restartUs ?? 0, resumed[0]?.atUs ?? 0, availableUs ?? 0) + ENDPOINTS_IN_US;
  if (isRepair) return [restartUs ? restartStep(site, backUs) : requestStep(site, backUs)];
  const steps = [
    ...(marked && marked.atUs < (restartUs ?? endUs) ? [unreadyStep(site, marked)] : []),
    ...(restartUs ? [restartStep(site, backUs)] : []),
  ];
  return [
    requestStep(site, action.atUs),
    ...(steps.length > 0 || hasExited(site) ? steps : [unseenStep(site)]),
  ];
}

/** The process exists, and no probe has reached its failure threshold. */
function unseenStep(site: Site): Step {
  const script = new Script(site);
  const containers = site.pods[0]?.object.spec.containers ?? [];
  const readiness = containers.find((one) => one.readinessProbe)?.readinessProbe;
  const probe = readiness ?? containers.find((one) => one.livenessProbe)?.livenessProbe;
  const passes = probe !== undefined && isSlowing(site);
  const found = passes ? script.note('probes-pass', 'good') : script.note('below-threshold', 'plain');
  const stage = {
    records: recordsOf(site),
    calls: probe ? [script.call('agent', 'pods', 'probe', passes ? 'warning' : 'plain')] : [],
    finding: probe ? found : script.note('no-probes', 'warning'),
    report: script.note('running', 'good'),
  };
  return script.step(
    passes ? 'probe-passes' : 'unseen',
    ['detection', site.endUs],
    stage,
    [isSlowing(site) ? 'slower' : 'hung', 'warning'],
    { probes: probe !== undefined, isReadiness: readiness !== undefined },
  );
}
