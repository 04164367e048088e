/** A command that finds the cluster already as it wants it. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { effectOf } from '../../cluster-model/objects/effect.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Command, Exchange } from '../command/command.ts';
import { linesOf } from '../parts/output.ts';
import { clusterAt } from '../parts/places.ts';
import { answeredAtUs, clientOf, type Picture } from '../parts/shot.ts';
import { caption } from '../parts/texts.ts';
import { TONES } from '../../shapes/basics.ts';
import { type Call, resourceKeyOf } from '../../cluster-model/messages/calls.ts';
import { compareDrawing } from './compare-step.ts';
import { type DocumentLine, documentOf, LAST_APPLIED } from './document.ts';
import { type EqualField, equalFieldsOf } from './equal-fields.ts';
import { storedRecordOf, verbOf } from './request.ts';
import { unstoredPicture } from './unstored.ts';

/** With an empty patch, the annotation is what the file says. Users can write anything into it. */
function lastAppliedOf({ kind, metadata }: KubeObject): readonly DocumentLine[] {
  try {
    return documentOf(JSON.parse(metadata.annotations?.[LAST_APPLIED] ?? ''), kind);
  } catch {
    return [];
  }
}

/** The stored fields that the command's arguments name. */
function namedIn(line: string, object: KubeObject): readonly DocumentLine[] {
  const values = new Set([...line.matchAll(/=["']?([^\s"',=]+)(?=[\s"',]|$)/g)].map(([, value]) => value));
  return documentOf(object, object.kind).filter(({ value }) => values.has(String(value)));
}

function fieldsOf(program: string, line: string, object: KubeObject, t: Translate): readonly EqualField[] {
  const removed = /^kubectl (?:label|annotate)$/.test(program)
    ? line.match(/(?<= )\w[\w./-]*(?=-(?:\s|$))/g)
    : null;
  if (removed) return removed.map((name) => ({ name, value: t('replay.watch.unset') }));
  // A schedulable node does not have the field at all.
  if (program.endsWith('cordon'))
    return [{ name: 'unschedulable', value: String(program === 'kubectl cordon') }];
  return equalFieldsOf(program === 'kubectl apply' ? lastAppliedOf(object) : namedIn(line, object), object);
}

/** The only manifest that the line names. */
function fileOf(line: string): string | undefined {
  const [file, other] = line.match(/[\w.-]+\.(?:ya?ml|json)(?=\s|$)/g) ?? [];
  return other === undefined && !line.includes('|') ? file : undefined;
}

export const unchangedPicture: Picture = (exchange, command, t) => {
  const { allCalls, program } = exchange;
  const isApply = program === 'kubectl apply';
  const patches = allCalls.filter(({ kind }) => kind === 'unchanged');
  const reads = allCalls.filter(({ kind, code }) => kind === 'read' && code === 200);
  // kube-apiserver makes the comparison, unless most objects needed no patch.
  if (patches.length > 0 && !(isApply && reads.length > patches.length))
    return unstoredPicture(exchange, command, t);
  const atUs = answeredAtUs(exchange, command);
  const cluster = clusterAt(command.trace, atUs);
  const own = reads.filter((call) => isApply || call.attributes.resource === reads[0]?.attributes.resource);
  const keys = own.flatMap(
    (call) => call.response?.items?.map((item) => `${resourceKeyOf(call)}/${item}`) ?? call.request.subject,
  );
  const records = [...new Set(keys)].flatMap((key) => storedRecordOf(key, cluster) ?? []);
  const only = records.length === 1 ? cluster.get(records[0]?.key ?? '') : undefined;
  const client = clientOf(exchange, command);
  const draw = compareDrawing({
    cluster,
    t,
    client,
    isApply,
    source: isApply
      ? (fileOf(command.prompt.text) ?? t('replay.unchanged.file'))
      : t('replay.unchanged.arguments'),
    records,
    fields: only ? fieldsOf(program, command.prompt.text, only, t) : [],
    samples: new Map(
      records.slice(0, 3).map(({ key }) => {
        const object = cluster.get(key);
        const fields = object && fieldsOf(program, command.prompt.text, object, t);
        return [key, fields?.find(({ value }) => value.length < 20)];
      }),
    ),
    verb: verbOf(own),
    lines: linesOf(exchange.output).map((line) =>
      line.isError ? { text: line.text } : { ...line, colour: TONES.good },
    ),
  });
  const name = isApply ? 'unchanged.apply' : 'unchanged.command';
  const texts = caption(name, patches.length > 0 ? 'unchanged.patched' : name, { client, n: records.length });
  return [{ atUs, chapter: 'answer', ...texts, subjects: records.slice(0, 1).map(({ key }) => key), draw }];
};

/** The records of a command's writes, if these change only who applied what. */
function recordedKeysOf({ calls }: Exchange, { trace }: Command): readonly string[] {
  const isRecordOnly = ({ request, response }: Call) => {
    const [before, after] = [request.atUs, response?.atUs ?? request.atUs].map(
      (us) => trace.objectAt(request.subject, us)?.object as KubeObject | undefined,
    );
    return (
      /^P(?:ATCH|UT)$/.test(request.verb) &&
      before !== undefined &&
      before !== after &&
      effectOf(before, after, true) === undefined
    );
  };
  return calls.every(isRecordOnly) ? [...new Set(calls.map(({ request }) => request.subject))] : [];
}

/** Motions draw every other write. */
export const recordedPicture: Picture = (exchange, command, t) => {
  const keys = recordedKeysOf(exchange, command);
  if (keys.length === 0) return [];
  const atUs = answeredAtUs(exchange, command);
  const cluster = clusterAt(command.trace, atUs);
  const [call] = exchange.calls as [Call];
  const only = keys.length === 1 ? cluster.get(call.request.subject) : undefined;
  const isAnnotation = JSON.stringify(call.facts?.sent ?? '').includes(LAST_APPLIED);
  const sent = only && (isAnnotation ? lastAppliedOf(only) : documentOf(call.facts?.sent, only.kind));
  const [client, field] = [
    clientOf(exchange, command),
    isAnnotation ? 'last-applied-configuration' : 'managedFields',
  ];
  const reads = exchange.allCalls.filter(({ kind }) => kind === 'read');
  const isFirst = exchange.output.some(({ text }) => text.includes(`is missing the ${LAST_APPLIED}`));
  const patch = isAnnotation && reads.length > 0 ? { verb: verbOf(exchange.calls), isFirst } : undefined;
  const draw = compareDrawing({
    cluster,
    t,
    client,
    isApply: true,
    source: fileOf(command.prompt.text) ?? t('replay.unchanged.file'),
    records: keys.flatMap((key) => storedRecordOf(key, cluster) ?? []),
    fields: sent ? equalFieldsOf(sent, only) : [],
    samples: new Map(),
    verb: verbOf(patch ? reads : exchange.calls),
    patch,
    lines: linesOf(exchange.output).map(({ text }) => ({
      text: text.replace(/ which .*/, ' …'),
      isWrapped: true,
    })),
    recorded: field,
  });
  const name = isAnnotation ? 'unchanged.annotated' : 'unchanged.recorded';
  const texts = caption(name, name, { client, field });
  return [{ atUs, chapter: 'answer', ...texts, subjects: keys.slice(0, 1), draw }];
};
