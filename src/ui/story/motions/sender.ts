/** Who sent a write, and the trails to and from it. */
import { lookupTable } from '../../../base/lookup.ts';
import { fact, type Fact } from '../../../protocol/cited-text.ts';
import { observed } from '../../../protocol/evidence.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { Translate } from '../../kit/i18n.ts';
import { nodeNameOfPart, partName } from '../../narration/captions/caption-names.ts';
import { resourceOf } from '../../trace/request-resource.ts';
import { isKubeletUnreachable } from '../../cluster-model/components/part-fault.ts';
import type { Place, Trail } from '../../shapes/poses/pose.ts';
import type { Writes } from '../writes/causal-groups.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { isApiRequest, isWatchEvent, nearestCause, type Write } from '../../cluster-model/objects/writes.ts';
import type { Shot } from '../poses/motion.ts';
import { isSentByHelm } from './terminal.ts';

/** By ServiceAccount. */
const CONTROLLED_KINDS: Readonly<Record<string, string>> = lookupTable({
  'deployment-controller': 'Deployment',
  'replicaset-controller': 'ReplicaSet',
  'replication-controller': 'ReplicationController',
  'statefulset-controller': 'StatefulSet',
  'daemon-set-controller': 'DaemonSet',
  'job-controller': 'Job',
  'cronjob-controller': 'CronJob',
  'endpointslice-controller': 'EndpointSlice',
  'namespace-controller': 'Namespace',
  'node-controller': 'Node',
  'service-controller': 'Service',
  'service-account-controller': 'ServiceAccount',
  'persistent-volume-binder': 'PersistentVolume',
  'horizontal-pod-autoscaler': 'HPA',
});

const VERBS: Readonly<Record<string, string>> = lookupTable({
  binding: 'bind',
  eviction: 'evict',
  status: 'status',
  scale: 'scale',
  GET: 'get',
  POST: 'create',
  PUT: 'update',
  PATCH: 'patch',
  DELETE: 'delete',
});

/** A watch event may leave before the write's own response, and on a busy server well after it. */
const WATCH_WITHIN_IN_US = 1_000_000;

export function placeOf(part: PartId): Place {
  if (/^kube(?:let|-proxy)\//.test(part)) return 'nodes';
  if (part.startsWith('kube-scheduler')) return 'scheduler';
  return part.startsWith('kube-controller-manager') ? 'controllers' : 'client';
}

export const accountOf = ({ user }: Write): string => user.slice(user.lastIndexOf(':') + 1);

/** The Pod garbage collector writes only Pods that no kubelet will end. */
export const isAbandoned = (write: Write): boolean => accountOf(write) === 'pod-garbage-collector';

export const verbOf = ({ label, verb }: HopEvent): string =>
  VERBS[resourceOf(label).split('/')[1] ?? ''] ?? VERBS[verb] ?? verb;

/** Some controllers share an account. */
function controllerOf(write: Write): string {
  const account = accountOf(write);
  if (account === 'kube-controller-manager' && write.object.kind === 'Secret') return 'tokens';
  return account === 'node-controller' && write.effect === 'mark' ? 'taint-eviction' : account;
}

/** The dashboard goes by its container's name, which is shorter than its Pod's. */
export const clientNameOf = (part: PartId): string =>
  part.startsWith('process/') ? part.slice(part.lastIndexOf('/') + 1) : partName(part);

/** `actor` begins a sentence. `opens` puts the same name on the sender's card. */
export function senderOf(
  write: Write,
  t: Translate,
): { readonly actor: Fact<string>; readonly opens: Pick<Shot, 'client' | 'controllers'> } {
  const { from: part } = write.request;
  const place = placeOf(part);
  const evidence = observed(write.request);
  if (place !== 'controllers') {
    const name =
      write.isOwn && isSentByHelm(write) ? 'Helm' : write.isOwn ? clientNameOf(part) : partName(part);
    return {
      actor: fact(t('stage.program', { name }), evidence),
      opens: place === 'client' ? { client: { name, part } } : {},
    };
  }
  const account = controllerOf(write);
  // In a real cluster, the provisioner is a Pod.
  const host = account === 'local-path-provisioner-service-account' && { name: 'local-path-provisioner' };
  const [kind, code] = [CONTROLLED_KINDS[account], `stage.account.${account}`];
  const name = t.has(code) ? t.say({ code }) : kind ? t('stage.controller', { kind }) : account;
  const title = t.has(code) ? name.charAt(0).toUpperCase() + name.slice(1) : name;
  return {
    actor: fact(t('stage.actor', { name }), evidence),
    opens: { controllers: { title, part, ...host } },
  };
}

const unique = (values: readonly string[]): readonly string[] => [...new Set(values)];
const nodesOf = (parts: readonly PartId[]) =>
  unique(parts.filter((part) => placeOf(part) === 'nodes').map(nodeNameOfPart));

export const keysOf = (writes: readonly Write[]): readonly string[] => unique(writes.map(({ key }) => key));

export function writeTrail(writes: Writes, cluster: Snapshot): Trail {
  const [{ request, before, object, effect }] = writes;
  const { events: hops } = observed(request, ...writes.map((write) => write.request));
  const verbs = unique(
    writes.map((write) =>
      write.request.verb === 'PATCH' && !write.before ? 'apply' : verbOf(write.request),
    ),
  );
  // How many updates an EndpointSlice takes is only a matter of timing.
  const isCounted = hops.length > 1 && (effect !== 'endpoints' || hops.length === keysOf(writes).length);
  return {
    kind: 'write',
    place: placeOf(request.from),
    nodes: nodesOf(writes.map((write) => write.request.from)),
    keys: keysOf(writes),
    verb: `${verbs.length > 1 ? 'write' : verbs[0]}${isCounted ? ` ×${hops.length}` : ''}`,
    colour:
      before === undefined && !cluster.spansApps(keysOf(writes))
        ? cluster.colourOf(object)
        : effect === 'ready'
          ? 'var(--st-ready)'
          : 'var(--now)',
    hops,
  };
}

/** No trail if there are no events, or if their object is not part of the story. */
export function watchTrail(given: readonly (HopEvent | undefined)[], cluster: Snapshot): readonly Trail[] {
  const events = given.filter(
    (hop): hop is HopEvent =>
      hop !== undefined && cluster.written.includes(hop.subject) && cluster.get(hop.subject) !== undefined,
  );
  const [first] = events;
  const object = first && cluster.get(first.subject);
  if (first === undefined || object === undefined) return [];
  const [nodes, keys] = [nodesOf(events.map(({ to }) => to)), unique(events.map(({ subject }) => subject))];
  return [
    {
      kind: 'watch',
      place: placeOf(first.to),
      nodes,
      keys,
      verb: 'watch',
      colour: cluster.spansApps(keys) ? 'var(--t2)' : cluster.colourOf(object),
      hops: observed(first, ...events).events,
    },
  ];
}

/** The watch events that bring some writes to a program on the nodes. */
export function deliveriesOf(
  { trace }: Pick<Snapshot, 'trace'>,
  writes: Writes,
  program: string,
): readonly HopEvent[] {
  const requests = new Set<number | undefined>(writes.map(({ request }) => request.id));
  const keys = new Set(keysOf(writes));
  return trace
    .eventsBetween(writes[0].request.atUs, (writes.at(-1) as Write).event.atUs + WATCH_WITHIN_IN_US)
    .filter(isWatchEvent)
    .filter(
      ({ to, subject, atUs }) =>
        to.startsWith(`${program}/`) && keys.has(subject) && !isKubeletUnreachable(trace, atUs, to),
    )
    .filter((hop) => requests.has(nearestCause(trace, hop, isApiRequest)?.id));
}
