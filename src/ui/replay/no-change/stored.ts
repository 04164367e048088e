/** The record in etcd that explains a rejection, or the place of the one that is missing. */
import { ownValue } from '../../../base/lookup.ts';
import {
  type Definition,
  itemsOf,
  schemaOfVersion,
} from '../../../kube/schema/custom-resources/definition.ts';
import { absent, allOf, type Cited, counted, type Evidence, observed } from '../../../protocol/evidence.ts';
import type { RefusalKind } from '../../../protocol/refusal-cause.ts';
import { DEFINITIONS } from '../../forms/api/watching-pods.ts';
import { partFaultOn } from '../../cluster-model/components/part-fault.ts';
import { ETCD } from '../../cluster-model/components/topology.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, column, row, SPACER, wrapped } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import type { Translate } from '../../kit/i18n.ts';
import { bold, clipped, code, INK, inkOf, noteBox, type Scale, TONES, word } from '../../shapes/basics.ts';
import type { Note } from '../../shapes/poses/pose.ts';
import { type Call, resourceKeyOf } from '../../cluster-model/messages/calls.ts';
import { recordShape } from '../../shapes/things/record.ts';
import { shortKindOf } from '../outcome/result.ts';
import { gridBox } from '../parts/grid.ts';
import { fieldBox, lettersIn, recordBox } from './boxes.ts';
import { fieldsOf } from './causes.ts';
import { documentOf } from './document.ts';
import { type Sent, storedRecordOf } from './request.ts';
import type { StagesStep } from './stages-step.ts';
import { nearestTo } from './usage-view.ts';

const ENFORCE = 'pod-security.kubernetes.io/enforce';
const RULES = ['enum', 'pattern', 'minimum', 'maximum', 'minLength', 'maxLength', 'type'] as const;
const MISSING = { colour: TONES.bad, state: 'missing' } as const;

type Finding = readonly [key: string, field?: string, value?: string];

/** The object that is missing, or that exists already. */
export const objectNameOf = ({ refusal }: Call): string => (refusal && 'name' in refusal ? refusal.name : '');

export const missingKindOf = ({ refusal, facts }: Call): string =>
  refusal?.kind === 'noNamespace' ? 'Namespace' : (facts?.kind ?? '');

function absenceOf(call: Call): Evidence {
  const { refusal, request, response } = call;
  const key = refusal?.kind === 'noNamespace' ? `namespaces/${objectNameOf(call)}` : request.subject;
  return absent(key, (response ?? request).atUs);
}

/** As many as etcd has room for, with a line that counts the others. */
function fewOf<Item>(
  items: readonly Item[],
  { subject, label }: Scale,
  t: Translate,
): readonly [readonly Item[], Box | false] {
  const max = subject < 20 ? 2 : 6;
  const shown = items.length > max ? items.slice(0, max - 1) : items;
  const n = items.length - shown.length;
  return [shown, n > 0 && word(t('replay.unchanged.more', { n }), label, 'var(--t2)')];
}

/** The quota's limits that the object breaks, each beside what the object asks for. */
function quotaOf(
  { refusal, attributes, request, response }: Call,
  cluster: Snapshot,
  t: Translate,
): StagesStep['stored'] {
  if (refusal?.kind !== 'quota') return undefined;
  const record = storedRecordOf(`resourcequotas/${attributes.namespace}/${refusal.quota}`, cluster);
  return (
    record &&
    ((scale, width) => {
      const { label, gap } = scale;
      const [shown, rest] = fewOf(refusal.limits, scale, t);
      const heading = (['used', 'hard', 'requested'] as const).map((one) =>
        word(t(`replay.rejected.quota.${one}`), label, 'var(--t2)'),
      );
      const rows = shown.map(({ resource, used, hard, requested = t('replay.watch.unset') }) => [
        clipped(resource, label, width * 0.36, INK),
        code(used, label),
        code(hard, label),
        bold(requested, label, inkOf(TONES.bad)),
      ]);
      // The amounts are those that the rejection reports.
      const evidence = allOf(record.evidence, observed(response ?? request));
      return recordBox(
        { ...record, evidence },
        scale,
        width,
        gridBox([[row({}), ...heading], ...rows], 2 * gap),
        rest,
      );
    })
  );
}

export const definitionOf = (call: Call, cluster: Snapshot): Definition | undefined =>
  cluster.get(DEFINITIONS + resourceKeyOf(call)) as Definition | undefined;

/** What a CustomResourceDefinition demands of the field that the error names. */
function demandOf(call: Call, cause: RefusalKind, cluster: Snapshot): Finding | undefined {
  const { versions = [] } = definitionOf(call, cluster)?.spec ?? {};
  // The path begins with /apis/GROUP/VERSION.
  const version = versions.find(({ name }) => name === call.request.label.split('/')[3]);
  const keys = fieldsOf(call.refusal)[0]?.path.split('.');
  if (!version || !keys || !/required|invalid|unknownField/.test(cause)) return undefined;
  const path = cause === 'invalid' ? keys : keys.slice(0, -1);
  let schema = schemaOfVersion(version);
  for (const key of path) schema = itemsOf(schema) ?? ownValue(schema.properties ?? {}, key) ?? {};
  const names = cause === 'invalid' ? RULES : ([cause === 'required' ? 'required' : 'properties'] as const);
  const rules = names.flatMap((name) => {
    const rule = name === 'properties' ? Object.keys(schema.properties ?? {}) : schema[name];
    return rule === undefined
      ? []
      : `${name}: ${Array.isArray(rule) ? `[${rule.join(', ')}]` : String(rule)}`;
  });
  return [DEFINITIONS + resourceKeyOf(call), path.at(-1) ?? 'schema', rules.slice(0, 2).join(', ')];
}

/** The stored value of the field that the update would have changed. */
function keptOf({ request: { subject } }: Call, { lines }: Sent, cluster: Snapshot, t: Translate): Finding {
  const [stored, marked] = [cluster.get(subject), lines.find((line) => line.isMarked && line.isChanged)];
  const old = documentOf(stored, stored?.kind).find(({ path }) => path === marked?.path);
  if (marked === undefined) return [subject];
  const name = marked.path.split('.').findLast((key) => /\D/.test(key)) ?? '';
  return [subject, t('replay.rejected.stays'), old?.text ?? `${name}: ${t('replay.sent.missing')}`];
}

function findingOf(call: Call, cause: RefusalKind, cluster: Snapshot, t: Translate): Finding {
  const [key, namespace] = [
    call.response?.subject || call.request.subject,
    `namespaces/${call.attributes.namespace}`,
  ];
  if (cause === 'podSecurity')
    return [namespace, 'enforce', cluster.get(namespace)?.metadata.labels?.[ENFORCE] ?? ''];
  if (cause === 'noNode') return [key, 'nodeName', t('stage.noNode')];
  const field = cause === 'conflict' ? 'resourceVersion' : cause === 'replaced' && 'uid';
  if (field) return [key, field, cluster.get(key)?.metadata[field] ?? ''];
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
  (scale, width) => {
    const [shown, rest] = fewOf(calls, scale, t);
    const note = bold(t('replay.rejected.missing.note'), scale.label, inkOf(TONES.bad));
    const places = shown.map((call, i) => {
      const record = {
        ...MISSING,
        key: `absent:${i}`,
        kind: call.facts?.kind ?? '',
        name: objectNameOf(call),
        evidence: absenceOf(call),
      };
      const kind = clipped(shortKindOf(record.kind), scale.label, width * 0.42, 'var(--t2)');
      const room = width - kind.width - note.width - 44;
      const size = record.name.length > lettersIn(room, scale.label) ? 13 : scale.label;
      const name = code(elide(record.name, lettersIn(room, size)), size, inkOf(TONES.bad));
      const options = { ...recordShape(record.key, record), gap: 6, padding: [scale.gap - 1, 8] } as const;
      return row(options, kind, name, SPACER, note, row({ width: 2 }));
    });
    const hidden = calls.slice(shown.length).map((call) => ({ evidence: absenceOf(call) }));
    return column({ gap: 3 }, ...places, rest && { ...rest, evidence: counted(hidden) });
  };

/** What is stored where the missing record was looked for. */
function othersOf(
  call: Call,
  kind: string,
  cluster: Snapshot,
  t: Translate,
): Cited & { readonly text: string } {
  const [resource, namespace] =
    kind === 'Namespace' ? ['namespaces', ''] : [resourceKeyOf(call), call.attributes.namespace];
  const entries = cluster.index.list(resource, namespace || undefined);
  const names = entries.map(({ object }) => object.metadata.name ?? '');
  const nearest = nearestTo(objectNameOf(call), names.slice(0, 200)).map(({ text }) => elide(text, 28));
  const shown = nearest.filter((_, i) => nearest.slice(0, i + 1).join(', ').length <= 28);
  const rest = names.length > shown.length ? [`+${names.length - shown.length}`] : [];
  const text = t('replay.rejected.others', {
    n: names.length,
    isScoped: Number(namespace !== ''),
    kind: shortKindOf(kind),
    names: [...shown, ...rest].join(', '),
  });
  return { text, evidence: allOf(absenceOf(call), ...entries.map(({ key }) => cluster.evidenceOf(key))) };
}

export function storedOf(
  call: Call,
  cause: RefusalKind,
  sent: Sent,
  cluster: Snapshot,
  t: Translate,
): StagesStep['stored'] {
  if (cause === 'timeout') return membersOf(cluster);
  if (cause === 'quota') return quotaOf(call, cluster, t);
  if (cause === 'missing' || cause === 'noNamespace') {
    const kind = missingKindOf(call);
    const missing = { ...MISSING, key: 'absent', kind, name: objectNameOf(call), evidence: absenceOf(call) };
    const others = othersOf(call, kind, cluster, t);
    return (scale, width) =>
      column(
        { gap: 3 },
        recordBox(
          missing,
          scale,
          width,
          bold(t('replay.rejected.missing.note'), scale.label, inkOf(TONES.bad)),
        ),
        scale.subject >= 20 && {
          ...clipped(others.text, scale.label, width, 'var(--t2)'),
          evidence: others.evidence,
        },
      );
  }
  const [key, field = '', value = ''] =
    demandOf(call, cause, cluster) ??
    (sent.isProduced ? keptOf(call, sent, cluster, t) : findingOf(call, cause, cluster, t));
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
