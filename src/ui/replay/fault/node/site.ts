/** The node that a fault lies on, and the parts, Pods and neighbours that its story is about. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import { isPodReady } from '../../../../kube/pods/pod-status.ts';
import { isSystemObject } from '../../../../kube/relations/app.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { ANYONE } from '../../../../protocol/fault.ts';
import type { PartId } from '../../../../protocol/ids.ts';
import { workersFirst } from '../../../cluster-model/nodes/workers-first.ts';
import { isUnschedulable } from '../../../cluster-model/objects/effect.ts';
import { machineChangeOf } from '../../../cluster-model/objects/machines.ts';
import type { Translate } from '../../../kit/i18n.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { Health, type Need } from '../../parts/health.ts';
import { type Incident, isOutOfService } from '../incident.ts';
import { changesOf, matching } from '../node-reactions.ts';
import { wasSound } from '../pods.ts';
import type { TrialKind } from '../predicted.ts';
import { nodeOf, partsWith, podKeyOf, roleOf } from '../../parts/roles.ts';

/** `node` is the machine, its kubelet or its runtime. `rules` is kube-proxy or the policy agent. */
type Subject = 'node' | 'rules' | 'network' | 'pod';

export interface Entry {
  readonly key: string;
  readonly object: Pod;
}

interface Slice extends KubeObject {
  readonly endpoints?:
    | readonly {
        readonly nodeName?: string;
        readonly conditions?: { readonly ready?: boolean };
        readonly targetRef?: { readonly namespace?: string; readonly name?: string };
      }[]
    | null;
}

interface Service {
  /** The key of its EndpointSlice. */
  readonly key: string;
  readonly name: string;
  /** The keys of its ready Pods. */
  readonly ready: readonly string[];
  readonly all: readonly string[];
}

export interface Site extends Incident {
  readonly t: Translate;
  readonly subject: Subject;
  readonly node: string;
  /** The daemon that talks to kube-apiserver, and the one that it drives. */
  readonly agent: PartId;
  readonly engine: PartId;
  /** As they were when the fault began, or when they were bound to the lost node. Their containers may outlive their records. */
  readonly pods: readonly Entry[];
  /** The Pods that fitted on no node when this one came back. */
  readonly waiting: readonly Entry[];
  readonly peers: readonly string[];
  readonly service: Service | undefined;
}

/** The fault has ended a process, and not only hindered it. */
export const hasExited = ({ fault }: Incident): boolean => /^(?:stop|crash|restart)$/.test(fault.kind);

export const trialKindOf = ({ role }: Incident): TrialKind =>
  role === 'proxy' ? 'Service' : role === 'policy' ? 'NetworkPolicy' : 'Pod';

/** Its client is kube-apiserver. */
export const isAggregated = ({ service }: Site): boolean => service?.name === 'metrics-server';

export const podsAt = (trace: TraceWindow, us: number): readonly Entry[] =>
  trace.objectsAt(us, 'pods/').map(({ key, object }) => ({ key, object: object as Pod }));

/** Those of the apps come first. */
export const servicesAt = (trace: TraceWindow, us: number): readonly Service[] =>
  trace
    .objectsAt(us, 'endpointslices.discovery.k8s.io/')
    .map(({ key, object }) => ({ key, object: object as Slice }))
    .toSorted((a, b) => Number(isSystemObject(a.object)) - Number(isSystemObject(b.object)))
    .map(({ key, object }) => {
      const endpoints = (object.endpoints ?? []).filter(({ targetRef }) => targetRef);
      const keysOf = (some: typeof endpoints) =>
        some.map(({ targetRef }) => `pods/${targetRef?.namespace}/${targetRef?.name}`);
      return {
        key,
        name: object.metadata.labels?.['kubernetes.io/service-name'] ?? '',
        ready: keysOf(endpoints.filter(({ conditions }) => conditions?.ready)),
        all: keysOf(endpoints),
      };
    })
    .filter(({ all }) => all.length > 0);

function subjectOf({ fault, role, parts, link, nodes }: Incident): Subject | undefined {
  if (role === 'network')
    return link && [link.a, link.b].every((end) => end === ANYONE || roleOf(end) === 'network')
      ? 'network'
      : undefined;
  const isLocal = (part: PartId) =>
    nodeOf(part) === nodes[0] || /^(?:apiserver|balancer)$/.test(roleOf(part));
  if (!parts.every(isLocal)) return undefined;
  if (role === 'program') return 'part' in fault && podKeyOf(fault.part) ? 'pod' : undefined;
  if (role === 'proxy' || role === 'policy') return 'rules';
  return role === 'kubelet' || role === 'runtime' ? 'node' : undefined;
}

/** Until a lost node is tainted, the scheduler goes on binding Pods to it. */
function latecomersOf(incident: Incident): readonly Entry[] {
  const { trace, action, lostNode } = incident;
  if (lostNode === undefined) return [];
  return matching(changesOf<Pod>(incident, 'pods/'), (pod) => pod?.spec.nodeName === lostNode).flatMap(
    ({ key, after }) => {
      const namesake = trace.objectAt(key, action.atUs)?.object as Pod | undefined;
      return after && !isSystemObject(after) && namesake?.spec.nodeName !== lostNode
        ? { key, object: after }
        : [];
    },
  );
}

/** Undefined unless a single fault lies on a worker's part or link, and the control plane works. */
export function siteOf(incident: Incident, t: Translate): Site | undefined {
  const { trace, action, fault, nodes, parts, role, count } = incident;
  const [subject, [node], us] = [subjectOf(incident), nodes, action.atUs - 1];
  if (subject === undefined || node === undefined || count > 1 || 'hop' in fault) return undefined;
  // The steps of a site assume that nothing else has stopped its kubelet or its runtime.
  if (isOutOfService(trace, incident.isRepair ? action.atUs : us, node)) return undefined;
  // A machine joins without the scheduler too.
  const isSpare = (need: Need) =>
    need === 'client' || (need === 'schedule' && machineChangeOf(action) === 'added');
  if (!new Health(trace, action.atUs).outages([]).every(({ need }) => isSpare(need))) return undefined;
  const all = podsAt(trace, us);
  const own = all.filter(({ key, object }) =>
    subject === 'pod'
      ? key === podKeyOf(parts[0] ?? '')
      : object.spec.nodeName === node && !isSystemObject(object) && wasSound(incident, key),
  );
  const isElsewhere = (key: string) =>
    all.some((pod) => pod.key === key && pod.object.spec.nodeName !== node && isPodReady(pod.object));
  const service = servicesAt(trace, us).find((one) =>
    subject === 'pod' ? one.all.includes(own[0]?.key ?? '') : role === 'proxy' && one.ready.some(isElsewhere),
  );
  const here = (wanted: typeof role) => partsWith(trace, wanted).find((part) => nodeOf(part) === node);
  const others = workersFirst(trace.objectsAt(us, 'nodes/'));
  const serves = (name: string) =>
    service === undefined ||
    all.some((pod) => pod.object.spec.nodeName === name && service.ready.includes(pod.key));
  const sender = own.filter(({ key }) => !service?.all.includes(key));
  return {
    ...incident,
    endUs: Math.min(incident.endUs, trace.frontierUs),
    t,
    subject,
    node,
    agent: (subject === 'rules' && here(role)) || `kubelet/${node}`,
    engine: (subject !== 'rules' && here('runtime')) || `kernel/${node}`,
    pods:
      subject === 'node' || subject === 'network'
        ? [...own, ...latecomersOf(incident)]
        : [...sender, ...own].slice(0, 1),
    waiting:
      subject === 'node' && incident.isRepair
        ? all.filter(({ object }) => isUnschedulable(object) && !isSystemObject(object))
        : [],
    peers: [...new Set([...nodes, ...others])].filter((name) => name !== node && serves(name)),
    service,
  };
}
