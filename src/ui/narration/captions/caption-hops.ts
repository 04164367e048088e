import type { HopEvent } from '../../../protocol/trace.ts';
import { hopSubjectName, kindOfPath, partName, partLocationOf, partRoleOf } from './caption-names.ts';
import { resourceOfLabel, subresourceOfLabel, urlPathOfLabel } from '../../trace/hop-path.ts';
import { captionForNetworkHop } from './caption-network.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

/** A rule of `captions.json` with its places, and how much it deserves the reader's eye when several things happen at once. */
export interface CaptionLine {
  readonly rule: string;
  readonly params: Readonly<Record<string, string | number>>;
  readonly weight: number;
}

const RAFT = new Set([
  'MsgApp',
  'MsgAppResp',
  'MsgProp',
  'MsgReadIndex',
  'MsgReadIndexResp',
  'MsgHeartbeat',
  'MsgHeartbeatResp',
  'MsgPreVote',
  'MsgPreVoteResp',
  'MsgVote',
  'MsgVoteResp',
  'MsgSnap',
  'MsgTimeoutNow',
]);
const CRI = new Set([
  'RunPodSandbox',
  'PullImage',
  'CreateContainer',
  'StartContainer',
  'StopContainer',
  'StopPodSandbox',
  'Probe',
  'ExecSync',
  'WriteFiles',
  'CheckHostPath',
  'UpdateContainerResources',
]);

/** The caption's rule for a message. */
export function captionForHop(trace: TraceWindow, hop: HopEvent): CaptionLine {
  const { wire } = hop;
  if (wire === 'netlink' || wire === 'syscall' || wire === 'packet') return captionForNetworkHop(trace, hop);
  const path = urlPathOfLabel(hop.label);
  const params = {
    from: partName(hop.from),
    to: partName(hop.to),
    runtime: partRoleOf(hop.from.startsWith('kubelet/') ? hop.to : hop.from),
    node: partLocationOf(hop.from),
    verb: hop.verb,
    object: hopSubjectName(hop.subject, hop.label),
    path,
    code: hop.verb,
    kind: kindOfPath(path),
    cli: 'kubectl',
  };
  const [rule, weight] = ruleOf(trace, hop, wire);
  return { rule, params, weight };
}

type Rule = readonly [rule: string, weight: number];

function ruleOf(
  trace: TraceWindow,
  hop: HopEvent,
  wire: Exclude<HopEvent['wire'], 'netlink' | 'syscall' | 'packet'>,
): Rule {
  if (hop.verb === 'RST') return hop.role === 'answer' ? ['refused', 90] : ['reset', 86];
  switch (wire) {
    case 'raft':
      return ruleOfRaft(trace, hop);
    case 'etcd':
      return ruleOfEtcd(hop);
    case 'cri':
      if (hop.role === 'event') return ['cri-event', 40];
      if (hop.role === 'answer') return hop.verb === 'error' ? ['cri-answer-error', 73] : ['cri-answer', 45];
      return CRI.has(hop.verb) ? [hop.verb, 72] : ['cri', 42];
    case 'docker':
    case 'task':
    case 'exec':
      return ruleOfRuntimeChain(hop);
    case 'http':
      if (hop.role === 'answer') return ruleOfAnswer(trace, hop);
      return hop.role === 'event' ? ruleOfWatch(hop) : ruleOfRequest(hop);
  }
}

/** Between a runtime and a container's process. */
function ruleOfRuntimeChain({ wire, role }: HopEvent): Rule {
  const name = wire === 'docker' ? wire : 'task';
  return role === 'answer' ? [`${name}-answer`, 41] : [name, 46];
}

/** The leader's MsgApp carries new entries, or only how far the log is committed; followers answer both. */
function ruleOfRaft(trace: TraceWindow, hop: HopEvent): Rule {
  if (!hop.background && hop.verb === 'MsgHeartbeat') return ['still-leader', 33];
  if (!hop.background && hop.verb === 'MsgHeartbeatResp') return ['still-follows', 32];
  if (hop.verb === 'MsgApp') return hop.label.includes('entr') ? ['MsgApp', 62] : ['MsgApp-commit', 57];
  if (hop.verb === 'MsgAppResp')
    return trace.eventById(hop.cause)?.kind === 'phase' ? ['MsgAppResp', 58] : ['MsgAppResp-heard', 34];
  return RAFT.has(hop.verb) ? [hop.verb, 58] : ['raft', 40];
}

function ruleOfEtcd(hop: HopEvent): Rule {
  const verb = hop.verb.toLowerCase();
  if (hop.role === 'answer') return ruleOfEtcdAnswer(hop, verb);
  if (hop.role === 'event') return ['etcd-events', 44];
  if (verb === 'txn') return ['txn', 60];
  if (verb === 'watch') return ['etcd-watch', 35];
  if (verb !== 'range') return ['hop', 30];
  return hop.label.endsWith('/') ? ['range-all', 40] : ['range', 40];
}

function ruleOfEtcdAnswer(hop: HopEvent, verb: string): Rule {
  if (verb !== 'ok' && verb !== 'txn') return ['etcd-answer-error', 70];
  if (hop.label.startsWith('delete')) return ['etcd-answer-deleted', 57];
  return verb === 'txn' || hop.label.startsWith('put') ? ['etcd-answer', 57] : ['etcd-answer-read', 38];
}

function ruleOfAnswer(trace: TraceWindow, hop: HopEvent): Rule {
  if (hop.label === '/healthz') return ['health-answer', 50];
  if (hop.to !== 'kubectl') {
    if (hop.verb === '404') return ['answer-missing-part', 40];
    if (hop.verb === '409') return ['answer-conflict-part', 40];
    return /^[45]/.test(hop.verb) ? ['answer-error-part', 50] : ['answer', 34];
  }
  if (hop.verb === '404') return ['answer-missing', 95];
  if (hop.verb.startsWith('4')) return ['answer-error', 95];
  if (hop.verb.startsWith('5')) return ['answer-failed', 95];
  return trace.hopById(hop.exchange)?.verb === 'GET' ? ['answer-read', 60] : ['answer-ok', 75];
}

function ruleOfWatch(hop: HopEvent): Rule {
  if (hop.verb === 'BOOKMARK') return ['bookmark', 12];
  if (hop.verb === 'DATA' || subresourceOfLabel(hop.label) === 'portforward') return ['hop', 20];
  if (hop.verb === 'CANCEL') return ['close-watch', 20];
  const isPod = hop.subject.startsWith('pods/');
  switch (partRoleOf(hop.to)) {
    case 'kube-scheduler':
      return isPod ? ['watch-scheduler', 76] : ['hop', 19];
    case 'kubelet':
      return isPod ? ['watch-kubelet', 78] : ['watch-kubelet-other', 30];
    case 'kube-controller-manager':
      return ['watch-controller', isPod ? 48 : 52];
    case 'kubectl':
      return ['watch-kubectl', 50];
    default:
      return ['hop', 20];
  }
}

function ruleOfRequest(hop: HopEvent): Rule {
  const path = urlPathOfLabel(hop.label);
  if (path === '/healthz') return ['health', 60];
  if (resourceOfLabel(path) === 'events' || hop.subject.startsWith('events')) return ['event-post', 18];
  if (partRoleOf(hop.to) === 'kubelet') return ['http', 60];
  switch (partRoleOf(hop.from)) {
    case 'kubectl':
      return path === '/api' || path === '/apis' ? ['discovery', 60] : ruleOfKubectl(hop);
    case 'kube-scheduler':
      if (subresourceOfLabel(path) === 'binding') return ['bind', 82];
      break;
    case 'kubelet':
      return ruleOfKubelet(hop, path);
    case 'kube-controller-manager':
      return ruleOfController(hop, path);
    default:
      break;
  }
  if (resourceOfLabel(path) === 'leases') return ['lease-leader', 15];
  return hop.verb === 'GET' ? ruleOfRead(hop) : ['http', 40];
}

function ruleOfKubectl(hop: HopEvent): Rule {
  if (hop.verb === 'POST') return ['kubectl-create', 92];
  if (hop.verb === 'DELETE')
    return [hop.subject.startsWith('pods/') ? 'kubectl-delete-pod' : 'kubectl-delete', 92];
  return hop.verb === 'GET' ? ['kubectl-read', 84] : ['kubectl-change', 92];
}

function ruleOfController(hop: HopEvent, path: string): Rule {
  if (resourceOfLabel(path) === 'leases') return ['lease-leader', 15];
  if (hop.verb === 'POST') return ['controller-create', 74];
  if (hop.verb === 'DELETE') return ['controller-delete', 74];
  return hop.verb === 'GET' ? ruleOfRead(hop) : ['controller-write', 54];
}

function ruleOfKubelet(hop: HopEvent, path: string): Rule {
  if (resourceOfLabel(path) === 'leases') return ['lease', 15];
  if (subresourceOfLabel(path) === 'token') return ['token', 56];
  const isPod = resourceOfLabel(path) === 'pods' && hop.subject !== '';
  if (hop.verb === 'GET') return isPod ? ['kubelet-read', 46] : ruleOfRead(hop);
  if (isPod) return hop.verb === 'DELETE' ? ['kubelet-delete', 80] : ['kubelet-status', 80];
  if (hop.verb === 'POST' && resourceOfLabel(path) === 'nodes') return ['node-register', 66];
  return resourceOfLabel(path) === 'nodes' ? ['node-status', 36] : ['http', 40];
}

function ruleOfRead(hop: HopEvent): Rule {
  if (hop.label.includes('watch=')) return ['open-watch', 28];
  return hop.subject === '' ? ['list', 28] : ['http', 32];
}
