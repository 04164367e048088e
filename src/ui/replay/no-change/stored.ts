/** The record in etcd that explains a rejection, or the place of the one that is missing. */
import { partFaultOn } from '../../cluster-model/components/part-fault.ts';
import { ETCD } from '../../cluster-model/components/topology.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { column, row, wrapped } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import type { Translate } from '../../kit/i18n.ts';
import { bold, clipped, inkOf, noteBox, surface, TONES, word } from '../../shapes/basics.ts';
import type { Note } from '../../shapes/poses/pose.ts';
import { type Call, resourceKeyOf } from '../../cluster-model/messages/calls.ts';
import { codeLine, fieldBox, recordBox } from './boxes.ts';
import type { Cause } from './causes.ts';
import { storedRecordOf } from './request.ts';
import type { StagesStep } from './stages-step.ts';
import { nearestTo } from './usage-view.ts';

const ENFORCE = 'pod-security.kubernetes.io/enforce';

type Amounts = Readonly<Record<string, string>>;
type Finding = readonly [key: string, field?: string, value?: string];

export const missingNameOf = ({ message }: Call): string => /"([^"]+)" not found/.exec(message)?.[1] ?? '';

function quotaOf({ message, attributes }: Call, cluster: Snapshot, t: Translate): Finding {
  const [, name, resource = ''] =
    /quota: ([\w.-]+)[,:] (?:requested: |must specify )([\w./-]+)/.exec(message) ?? [];
  const key = `resourcequotas/${attributes.namespace}/${name}`;
  if (message.includes('must specify')) return [key, resource, t('replay.rejected.mustSpecify')];
  const { used = {}, hard = {} } = (cluster.get(key)?.['status'] ?? {}) as { used?: Amounts; hard?: Amounts };
  return [
    key,
    resource,
    t('replay.rejected.used', { used: used[resource] ?? '0', hard: hard[resource] ?? '' }),
  ];
}

function findingOf(call: Call, cause: Cause, cluster: Snapshot, t: Translate): Finding {
  const [key, namespace] = [
    call.response?.subject || call.request.subject,
    `namespaces/${call.attributes.namespace}`,
  ];
  if (cause === 'quota') return quotaOf(call, cluster, t);
  if (cause === 'podSecurity')
    return [namespace, 'enforce', cluster.get(namespace)?.metadata.labels?.[ENFORCE] ?? ''];
  if (cause === 'noNode') return [key, 'nodeName', t('stage.noNode')];
  if (cause === 'conflict') return [key, 'resourceVersion', cluster.get(key)?.metadata.resourceVersion ?? ''];
  return [cause === 'exists' || cause === 'owned' ? key : ''];
}

/** The members of etcd, if any has a fault. */
function membersOf({ trace, us }: Snapshot): StagesStep['stored'] {
  const members = trace
    .parts()
    .filter((part) => part.startsWith(`${ETCD}-`))
    .map((text): Note => ({ text, tone: partFaultOn(trace, us, text) ? 'bad' : 'good' }));
  if (members.every(({ tone }) => tone === 'good')) return undefined;
  return (scale, width) =>
    wrapped(
      width,
      scale.gap,
      members.map((member) => noteBox(member, scale.label)),
    );
}

/** The places of several records that do not exist. */
export const absentOf =
  (calls: readonly Call[], t: Translate): StagesStep['stored'] =>
  ({ gap, subject }, width) => {
    const paint = surface('none', { stroke: TONES.bad, strokeWidth: 1.4, isDashed: true });
    const places = calls.map((call) => {
      const kind = word(call.facts?.kind ?? '', 13, 'var(--t2)');
      const name = codeLine(missingNameOf(call), 13, width - kind.width - 20, inkOf(TONES.bad), true);
      return row({ gap: 4, padding: [2, 5], paint }, kind, name);
    });
    const { children: rows } = wrapped(width, gap, places);
    const shown = rows.slice(0, subject < 20 ? 1 : 3);
    const n = calls.length - shown.flatMap(({ children }) => children).length;
    return column({ gap: 3 }, ...shown, n > 0 && word(t('replay.unchanged.more', { n }), 13, 'var(--t2)'));
  };

/** What is stored where the missing record was looked for. */
function othersOf(call: Call, kind: string, { index }: Snapshot, t: Translate): string {
  const [resource, namespace] =
    kind === 'Namespace' ? ['namespaces', ''] : [resourceKeyOf(call), call.attributes.namespace];
  const names = index.list(resource, namespace || undefined).map(({ object }) => object.metadata.name ?? '');
  const nearest = nearestTo(missingNameOf(call), names.slice(0, 200)).map(({ text }) => elide(text, 28));
  const shown = nearest.filter((_, i) => nearest.slice(0, i + 1).join(', ').length <= 28);
  const rest = names.length > shown.length ? [`+${names.length - shown.length}`] : [];
  return t('replay.rejected.others', { n: names.length, kind, names: [...shown, ...rest].join(', ') });
}

export function storedOf(call: Call, cause: Cause, cluster: Snapshot, t: Translate): StagesStep['stored'] {
  if (cause === 'timeout') return membersOf(cluster);
  if (cause === 'missing' || cause === 'noNamespace') {
    const kind = call.message.startsWith('namespaces ') ? 'Namespace' : (call.facts?.kind ?? '');
    const absent = {
      key: 'absent',
      kind,
      name: missingNameOf(call),
      colour: TONES.bad,
      state: 'missing',
    } as const;
    return (scale, width) =>
      column(
        { gap: 3 },
        recordBox(
          absent,
          scale,
          width,
          bold(t('replay.rejected.missing.note'), scale.label, inkOf(TONES.bad)),
        ),
        scale.subject >= 20 && clipped(othersOf(call, kind, cluster, t), scale.label, width, 'var(--t2)'),
      );
  }
  const [key, field = '', value = ''] = findingOf(call, cause, cluster, t);
  const record = storedRecordOf(key, cluster);
  return (
    record &&
    ((scale, width) =>
      recordBox(
        record,
        scale,
        width,
        value !== '' && fieldBox(field, value, scale, width - 3 * scale.gap),
        cause === 'exists' && bold(t('replay.rejected.taken'), scale.label, inkOf(TONES.bad)),
      ))
  );
}
