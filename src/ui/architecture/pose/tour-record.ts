/** The API object that a step of the tour is about, which the map shows in etcd. */
import { appOf } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Service } from '../../../kube/types/service.ts';
import { stored } from '../../../protocol/evidence.ts';
import type { Sheet, StationId } from '../../pictures/map/map-pose.ts';
import { fullNameOf } from '../../story/poses/names.ts';
import { appColoursOf } from '../../widgets/objects/app-colour.ts';
import type { Reading } from './reading.ts';

type SheetReader = (reading: Reading, pod: Pod, key: string) => Omit<Sheet, 'colour'> | undefined;

interface Counted {
  readonly metadata: Pod['metadata'];
  readonly spec: { readonly replicas?: number };
  readonly status?: { readonly replicas?: number };
}

/** What the controller found just before it created the Pod. */
const replicaSetOf: SheetReader = ({ world: { trace }, us, t }, pod, key) => {
  const owner = `replicasets.apps/${pod.metadata.namespace}/${pod.metadata.ownerReferences?.[0]?.name}`;
  const found = trace.objectAt(owner, trace.objectHistory(key)[0]?.atUs ?? us)?.object as Counted | undefined;
  if (found === undefined) return undefined;
  const slots = { count: found.spec.replicas ?? 0, filled: found.status?.replicas ?? 0 };
  const fields = [['', t('architecture.desiredAndActual', slots)]] as const;
  return { kind: 'ReplicaSet', name: appOf(pod).name, fields, slots, evidence: stored(owner, found) };
};

const serviceOf: SheetReader = ({ world: { trace }, us }, pod) => {
  const { name } = appOf(pod);
  const key = `services/${pod.metadata.namespace}/${name}`;
  const service = trace.objectAt(key, us)?.object as Service | undefined;
  return (
    service && {
      kind: 'Service',
      name,
      fields: [['clusterIP', service.spec.clusterIP ?? '']],
      evidence: stored(key, service),
    }
  );
};

const SHEETS: Partial<Readonly<Record<StationId, SheetReader>>> = {
  'controller-manager': replicaSetOf,
  scheduler: (_, pod, key) => ({
    evidence: stored(key, pod),
    kind: 'Pod',
    name: fullNameOf(pod),
    fields: [['nodeName', pod.spec.nodeName ?? '']],
  }),
  'kube-proxy': serviceOf,
  coredns: serviceOf,
};

/** The tour has scaled up the app in the back slot, so its newest Pod is the one that it follows. */
export function tourRecordOf(reading: Reading, subject: StationId): Sheet | undefined {
  const [{ trace }, key] = [reading.world, reading.slots.back.at(-1)?.id ?? ''];
  const pod = trace.objectAt(key, reading.us)?.object as Pod | undefined;
  const sheet = pod && SHEETS[subject]?.(reading, pod, key);
  return sheet && { ...sheet, colour: appColoursOf(trace)(appOf(pod)) };
}
