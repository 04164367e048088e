import type { EtcdDetail, ViewStateDetail } from '../../../protocol/view-state.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { PropertyRow } from './section.tsx';
import './texts.ts';

/** What a part holds, in rows, from what feeds its picture: for parts that give no rows of their own. Names have templates `inspector.row.…`. */
export function detailRows(detail: ViewStateDetail, t: Translate): readonly PropertyRow[] {
  switch (detail.kind) {
    case 'kubectl': {
      const running = detail.sessions.filter((session) => session.running);
      return running.map((session) => ({ name: session.id, value: session.line }));
    }
    case 'kube-apiserver':
      return [
        { name: 'inFlight', value: String(detail.requests.length) },
        { name: 'watches', value: String(detail.watches.length) },
        { name: 'etcdEndpoint', value: detail.etcdEndpoint },
        ...detail.caches
          .filter((cache) => cache.objects > 0)
          .map((cache) => ({
            name: cache.resource,
            value: t('inspector.cache', { n: cache.objects, version: cache.resourceVersion }),
          })),
      ];
    case 'etcd':
      return etcdRows(detail, t);
    case 'kube-scheduler':
      return [
        { name: 'active', value: String(detail.active.length) },
        { name: 'backoff', value: String(detail.backoff.length) },
        { name: 'unschedulable', value: String(detail.unschedulable.length) },
        ...(detail.decision === null || detail.cycle?.isDeciding
          ? []
          : [
              {
                name: 'decision',
                value: `${detail.decision.pod} → ${detail.decision.chosen === '' ? detail.decision.message : detail.decision.chosen}`,
              },
            ]),
      ];
    case 'kube-controller-manager':
      return controllerRows(detail, t);
    case 'kubelet':
      return [
        { name: 'podCIDR', value: detail.podCidr },
        ...detail.pods.map((pod) => ({ name: pod.key, value: `${pod.status}, ${pod.worker}` })),
      ];
    case 'runtime':
      return [
        ...detail.containers.map((container) => ({
          name: container.name,
          value: `${container.state}, ${container.image}`,
        })),
        ...detail.images.map((image) => ({
          name: 'image',
          value: `${image.name}, ${mebibytes(image.sizeInBytes)}`,
        })),
      ];
    case 'load-balancer':
      return detail.servers.map(({ id, clients }) => ({ name: id, value: String(clients.length) }));
    case 'log-agent':
      return [
        { name: 'logFiles', value: String(detail.fileCount) },
        { name: 'logQueue', value: `${detail.queue.events} / ${detail.queue.max}` },
        { name: 'logLinesRead', value: String(detail.readLines) },
        { name: 'logLinesLost', value: String(detail.lostLines) },
      ];
    case 'logstash':
      return [
        { name: 'logQueue', value: `${detail.queue.events} / ${detail.queue.max}` },
        { name: 'logEventsIn', value: String(detail.inEvents) },
        { name: 'logEventsOut', value: String(detail.outEvents) },
      ];
    case 'elasticsearch':
      return [
        { name: 'health', value: detail.health },
        { name: 'leader', value: detail.master === '' ? t('inspector.none') : detail.master },
        { name: 'term', value: String(detail.term) },
        { name: 'members', value: String(detail.members.length) },
        { name: 'shards', value: String(detail.shards.length) },
      ];
    case 'karmada-controller-manager':
    case 'karmada-scheduler':
    case 'oci-tool':
    case 'node-kernel':
    case 'process':
    case 'clients':
    case 'browser':
    case 'coredns':
    case 'ingress':
    case 'js-controller':
    case 'metrics-server':
    case 'prometheus':
    case 'alertmanager':
    case 'none':
      return [];
  }
}

function etcdRows(detail: EtcdDetail, t: Translate): readonly PropertyRow[] {
  return [
    { name: 'role', value: detail.role },
    { name: 'term', value: String(detail.term) },
    { name: 'leader', value: detail.leader === '' ? t('inspector.none') : detail.leader },
    { name: 'log', value: `${detail.firstIndex} – ${detail.lastIndex}` },
    { name: 'onDisk', value: String(detail.onDiskIndex) },
    { name: 'committed', value: String(detail.committed) },
    { name: 'applied', value: String(detail.applied) },
    { name: 'revision', value: String(detail.revision) },
    { name: 'keys', value: String(detail.keys) },
    { name: 'watches', value: String(detail.watchers) },
  ];
}

function mebibytes(bytes: number): string {
  return `${Math.round(bytes / 1_048_576)} Mi`;
}

/** Idle controllers are left out: there are dozens, and the inside view lists them. */
function controllerRows(
  { controllers }: Extract<ViewStateDetail, { kind: 'kube-controller-manager' }>,
  t: Translate,
): readonly PropertyRow[] {
  return controllers.flatMap(({ name, working, queue, cached, backoff }) => {
    if (working !== '') return [{ name, value: working }];
    if (queue.length > 0) return [{ name, value: t('inspector.queued', { n: queue.length, cached }) }];
    const n = backoff.filter(({ failures }) => failures > 0).length;
    return n > 0 ? [{ name, value: t('inspector.retrying', { n }) }] : [];
  });
}
