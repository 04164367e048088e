/** What can be done to an app, as kubectl commands. */
import { shellWord } from '../../../base/encoding/shell-word.ts';
import { controllerOf } from '../../../kube/api/owner-references.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { matchesLabelSelector } from '../../../kube/notation/labels.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Service } from '../../../kube/types/service.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Gesture } from '../../session/state.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { clientsAt } from '../../trace/traffic/responses.ts';
import { nodeEntryPointsAt } from '../../trace/traffic/services.ts';
import { externalAccessTo } from '../../cluster-model/traffic/external-access.ts';
import { partFaultOn } from '../../cluster-model/components/part-fault.ts';
import { commandGesture } from '../controls/gesture-button.tsx';
import { brokenImage, nextImage } from '../submit/images.ts';

const OWNERS: Readonly<Record<string, string>> = {
  ReplicaSet: 'replicasets.apps',
  ReplicationController: 'replicationcontrollers',
  Deployment: 'deployments.apps',
  StatefulSet: 'statefulsets.apps',
  DaemonSet: 'daemonsets.apps',
  Job: 'jobs.batch',
  CronJob: 'cronjobs.batch',
};
const ROLLED_OUT = new Set(['Deployment', 'StatefulSet', 'DaemonSet']);
const SCALED = new Set(['Deployment', 'StatefulSet', 'ReplicaSet', 'ReplicationController']);
const EXPOSED = new Set(['Pod', 'Deployment', 'ReplicaSet', 'ReplicationController']);
const REQUESTS_PER_SECOND = 10;

/** The key of the top-level workload, which is the Pod itself if it has no owner. */
export function workloadKeyOf(trace: TraceWindow, us: number, key: string): string {
  const object = trace.objectAt(key, us)?.object as KubeObject | undefined;
  const owner = object && controllerOf(object);
  const next = owner && `${OWNERS[owner.kind]}/${object.metadata.namespace}/${owner.name}`;
  /* Only these have owners, which also keeps a cycle of references from looping. */
  const isOwned =
    object?.kind === 'Pod' ||
    owner?.kind === (object?.kind === 'Job' ? 'CronJob' : object?.kind === 'ReplicaSet' && 'Deployment');
  return next && isOwned && trace.objectAt(next, us) ? workloadKeyOf(trace, us, next) : key;
}

const targetOf = ({ kind, metadata: { name, namespace } }: KubeObject): string =>
  `${kind.toLowerCase()} ${name}${namespace === 'default' ? '' : ` -n ${namespace}`}`;

const specOf = (object: KubeObject) =>
  object['spec'] as { readonly replicas?: number; readonly template?: Pod };

/** Undefined for a kind that cannot be scaled. */
export const replicasOf = (object: KubeObject): number | undefined =>
  SCALED.has(object.kind) ? (specOf(object).replicas ?? 1) : undefined;

export const scaleGesture = (object: KubeObject, replicas: number): Gesture | undefined =>
  replicas < 0 ? undefined : commandGesture(`kubectl scale ${targetOf(object)} --replicas=${replicas}`);

export const deleteGesture = (object: KubeObject): Gesture =>
  commandGesture(`kubectl delete ${targetOf(object)}`);

export type AppAction =
  'newVersion' | 'brokenVersion' | 'rollBack' | 'expose' | 'sendTraffic' | 'stopTraffic';
type AppGestures = Partial<Record<AppAction, Gesture | undefined>>;

function trafficGestures(trace: TraceWindow, us: number, service: string, t: Translate): AppGestures {
  const access = externalAccessTo(trace, us, { kind: 'object', id: service });
  if (access.kind !== 'open')
    return access.kind === 'closed' ? { expose: commandGesture(access.remedy) } : {};
  const { nodePort, host, path } = access;
  const entry = nodeEntryPointsAt(trace, us).find(
    ({ node }) => partFaultOn(trace, us, `kubelet/${node}`) !== 'power-off',
  );
  const now = clientsAt(trace, us);
  const isSending =
    now !== null && now.perSecond > 0 && now.host === host && now.url.endsWith(`:${nodePort}${path}`);
  const [id, url, perSecond] = isSending
    ? (['stopTraffic', now.url, 0] as const)
    : (['sendTraffic', `http://${entry?.address}:${nodePort}${path}`, REQUESTS_PER_SECOND] as const);
  const traffic = {
    url,
    perSecond,
    keptConnections: 0,
    headers: host === '' ? [] : [['Host', host] as const],
  };
  const gesture: Gesture = {
    action: { kind: 'traffic', traffic },
    comment: t(`hands.${id}.comment`, { url, n: perSecond }),
    trigger: 'click',
    isInstant: true,
  };
  return { [id]: entry && gesture };
}

function serviceGestures(
  trace: TraceWindow,
  us: number,
  object: KubeObject,
  { metadata, spec }: Pod,
  t: Translate,
): AppGestures {
  const service = trace.objectsAt(us, `services/${object.metadata.namespace}/`).find((one) => {
    const { selector = {}, clusterIP } = (one.object as Service).spec;
    return (
      clusterIP !== 'None' &&
      Object.keys(selector).length > 0 &&
      matchesLabelSelector({ matchLabels: selector }, metadata.labels)
    );
  });
  if (service) return trafficGestures(trace, us, service.key, t);
  const [container] = spec.containers;
  const port = container?.ports?.[0]?.containerPort ?? (container?.image?.startsWith('redis') ? 6379 : 80);
  return EXPOSED.has(object.kind)
    ? { expose: commandGesture(`kubectl expose ${targetOf(object)} --port=${port} --type=NodePort`) }
    : {};
}

/** In the menu's order. An action that is listed without a gesture is disabled. */
export function appGesturesAt(trace: TraceWindow, us: number, object: KubeObject, t: Translate): AppGestures {
  const template = object.kind === 'Pod' ? (object as Pod) : specOf(object).template;
  const { name, image = '' } = template?.spec.containers[0] ?? {};
  if (template === undefined || object.kind === 'Job') return {};
  const setImage = (to: string | undefined) =>
    to === undefined
      ? undefined
      : commandGesture(`kubectl set image ${targetOf(object)} ${shellWord(`${name}=${to}`)}`);
  return {
    ...((object.kind === 'Pod' || ROLLED_OUT.has(object.kind)) && {
      newVersion: setImage(nextImage(image)),
      brokenVersion: setImage(brokenImage(image)),
    }),
    ...(ROLLED_OUT.has(object.kind) && {
      rollBack: commandGesture(`kubectl rollout undo ${targetOf(object)}`),
    }),
    ...serviceGestures(trace, us, object, template, t),
  };
}
