/** A ConfigMap changes, but a running container has copies of its values. */
import type { KubeObject } from '../../../kube/json/value.ts';
import type { Container, Pod } from '../../../kube/types/pod.ts';
import { evidenceAt } from '../../trace/evidence-at.ts';
import { fact } from '../../../protocol/cited-text.ts';
import { allOf, observed, stateOf } from '../../../protocol/evidence.ts';
import type { ViewState } from '../../../protocol/view-state.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { Field } from '../../shapes/poses/pose.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { caption } from '../texts.ts';
import { plain } from '../poses/fields.ts';
import { nameOf } from '../poses/names.ts';
import type { Motion } from '../poses/motion.ts';
import { deliveriesOf, watchTrail } from './sender.ts';

interface Copy {
  readonly kind: 'env' | 'file';
  readonly name: string;
  /** Set for a file that the kubelet keeps up to date. */
  readonly source?: readonly [volume: string, path: string];
}

interface VolumeSource {
  readonly name?: string;
  readonly items?: readonly { readonly key: string; readonly path: string }[];
}

const dataOf = (object: unknown) =>
  ((object as KubeObject | undefined)?.['data'] ?? {}) as Readonly<Record<string, string>>;

function copiesIn(
  pod: Pod,
  { env = [], envFrom = [], volumeMounts = [] }: Container,
  name: string | undefined,
  entry: string,
): readonly Copy[] {
  const variables = [
    ...env
      .filter(
        ({ valueFrom }) =>
          valueFrom?.configMapKeyRef?.name === name && valueFrom?.configMapKeyRef?.key === entry,
      )
      .map((one) => one.name),
    ...envFrom
      .filter(({ configMapRef }) => configMapRef?.name === name)
      .map(({ prefix = '' }) => prefix + entry),
  ];
  const files = volumeMounts.flatMap(({ name: volume, mountPath, subPath }): readonly Copy[] => {
    const source = pod.spec.volumes?.find((one) => one.name === volume)?.['configMap'] as
      | VolumeSource
      | undefined;
    const path = source?.items ? source.items.find(({ key }) => key === entry)?.path : entry;
    if (source?.name !== name || path === undefined) return [];
    if (subPath) return subPath === path ? [{ kind: 'file', name: mountPath }] : [];
    return [{ kind: 'file', name: `${mountPath}/${path}`, source: [volume, path] }];
  });
  return [
    ...variables.slice(0, 1).map((variable): Copy => ({ kind: 'env', name: `$${variable}` })),
    ...files.slice(0, 1),
  ];
}

/** The first running Pod that has a copy of a changed entry. */
function consumerOf(trace: TraceWindow, { object, before, effect, event }: Write) {
  if (object.kind !== 'ConfigMap' || effect !== 'update') return undefined;
  const entries = Object.keys(dataOf(object)).filter(
    (entry) => dataOf(before)[entry] !== dataOf(object)[entry],
  );
  for (const { key, object: found } of trace.objectsAt(event.atUs, `pods/${object.metadata.namespace}/`)) {
    const pod = found as Pod;
    for (const entry of pod.status?.phase === 'Running' ? entries : []) {
      const copies = pod.spec.containers
        .map((one) => copiesIn(pod, one, object.metadata.name, entry))
        .find(({ length }) => length > 0);
      if (copies) return { key, pod, entry, copies };
    }
  }
  return undefined;
}

function fileIn(state: ViewState | undefined, pod: Pod, source: Copy['source']): string | undefined {
  const files =
    state?.detail?.kind === 'kubelet'
      ? state.detail.pods.find(({ uid }) => uid === pod.metadata.uid)?.files
      : [];
  return files?.find(([volume, path]) => volume === source?.[0] && path === source[1])?.[2];
}

/** Whether the file that `copyMotions` shows still has the contents that it had before the write. */
export function isFileStale(trace: TraceWindow, write: Write, us: number): boolean {
  const consumer = consumerOf(trace, write);
  const source = consumer?.copies.find((copy) => copy.source)?.source;
  if (consumer === undefined || source === undefined) return false;
  const { pod } = consumer;
  const fileAt = (atUs: number) =>
    fileIn(trace.viewStateAt(`kubelet/${pod.spec.nodeName}`, atUs), pod, source);
  return fileAt(us) === fileAt(write.event.atUs);
}

export function copyMotions(trace: TraceWindow, write: Write, untilUs: number): readonly Motion[] {
  const consumer = consumerOf(trace, write);
  if (consumer === undefined) return [];
  const { key, pod, entry, copies } = consumer;
  const [{ atUs }, kubelet] = [write.event, `kubelet/${pod.spec.nodeName}`];
  const created = trace.hops.findLast(
    (hop) => hop.atUs < atUs && hop.verb === 'CreateContainer' && hop.subject === key,
  );
  const atStart = dataOf(created ? trace.objectAt(write.key, created.atUs)?.object : write.before)[entry];
  const source = copies.find((copy) => copy.source)?.source;
  const [mounted, stored] = [
    fileIn(trace.viewStateAt(kubelet, atUs), pod, source),
    dataOf(write.after)[entry] ?? '',
  ];
  const sync = [...trace.viewStatesFrom(kubelet, atUs)].find(
    (one) => one.atUs <= untilUs && (fileIn(one.viewState, pod, source) ?? mounted) !== mounted,
  );
  const motion = (us: number, name: 'copies' | 'copies.synced'): Motion => ({
    atUs: us,
    writes: [],
    show(cluster, t) {
      const views = copies.map((copy) => {
        const isSynced = copy.source !== undefined && name === 'copies.synced';
        const value = isSynced ? stored : copy.source ? (mounted ?? dataOf(write.before)[entry]) : atStart;
        const field: Field = {
          ...plain(copy.name, value ?? t('stage.unset')),
          look: isSynced ? 'stamp' : 'text',
        };
        const note =
          value === stored
            ? ({ text: t('stage.current'), tone: 'good' } as const)
            : ({ text: t('stage.stale'), tone: 'warning' } as const);
        return { title: t(`stage.copy.${copy.kind}`), field, note };
      });
      const events =
        name === 'copies' ? deliveriesOf(cluster, [write], 'kubelet').filter(({ to }) => to === kubelet) : [];
      return {
        chapter: 'run',
        ...caption(name, source ? name : 'copies.synced', {
          name: fact(nameOf(pod), evidenceAt(trace, key, atUs)),
          seconds: fact(
            Math.round((us - atUs) / 1_000_000),
            allOf(observed(write.event), stateOf(kubelet, us)),
          ),
        }),
        subjects: [write.key],
        fields: new Map([[write.key, [plain(entry, stored)]]]),
        trails: watchTrail(events, cluster),
        openPod: { key, inside: { kind: 'copies', copies: views } },
      };
    },
  });
  return [motion(atUs, 'copies'), ...(sync ? [motion(sync.atUs, 'copies.synced')] : [])];
}
