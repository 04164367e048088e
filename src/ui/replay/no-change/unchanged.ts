/** A command that finds the cluster already as it wants it. */
import { isObject, type KubeObject } from '../../../kube/json/value.ts';
import type { Node } from '../../../kube/types/node.ts';
import { countOf } from '../../../protocol/cited-text.ts';
import { allOf, type Evidence, observed } from '../../../protocol/evidence.ts';
import { effectOf } from '../../cluster-model/objects/effect.ts';
import type { Translate } from '../../kit/i18n.ts';
import { evidenceAt } from '../../trace/evidence-at.ts';
import type { Command, Exchange } from '../command/command.ts';
import { linesOf } from '../parts/output.ts';
import { clusterAt } from '../parts/places.ts';
import { answeredAtUs, citedClientOf, type Picture } from '../parts/shot.ts';
import { caption } from '../parts/texts.ts';
import { TONES } from '../../shapes/basics.ts';
import { type Call, resourceKeyOf } from '../../cluster-model/messages/calls.ts';
import { argumentsOf } from '../command/arguments.ts';
import type { Run } from '../command/runs.ts';
import { compareDrawing } from './compare-step.ts';
import { type DocumentLine, documentOf, LAST_APPLIED } from './document.ts';
import { type EqualField, equalFieldsOf } from './equal-fields.ts';
import { type Label, requestLabelOf, responseLabelOf, storedRecordOf } from './request.ts';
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
function namedIn(run: Run, object: KubeObject): readonly DocumentLine[] {
  const pairs = argumentsOf(run).flatMap(({ text }) => text.replaceAll(/["']/g, '').split(','));
  const values = new Set(pairs.flatMap((pair) => pair.split('=').slice(1).slice(-1)));
  return documentOf(object, object.kind).filter(({ value }) => values.has(String(value)));
}

/** `app-` removes the key `app`. */
const removedKeysOf = (run: Run): readonly string[] =>
  argumentsOf(run).flatMap(({ text, flag }) =>
    flag === undefined && text.endsWith('-') && !text.includes('=') ? text.slice(0, -1) : [],
  );

function fieldsOf({ program, run }: Exchange, object: KubeObject, t: Translate): readonly EqualField[] {
  const removed = /^kubectl (?:label|annotate)$/.test(program) ? removedKeysOf(run) : [];
  if (removed.length > 0) return removed.map((name) => ({ name, value: t('replay.watch.unset') }));
  // A schedulable node does not have the field at all.
  if (program.endsWith('cordon'))
    return [{ name: 'unschedulable', value: String((object as Node).spec.unschedulable ?? false) }];
  return equalFieldsOf(program === 'kubectl apply' ? lastAppliedOf(object) : namedIn(run, object), object);
}

/** The only manifest that the command names. */
function fileOf({ flags: { filename = '' } }: Run): string | undefined {
  return filename.includes(',') ? undefined : /[\w.-]+\.(?:ya?ml|json)$/.exec(filename)?.[0];
}

function hasLastApplied(object: unknown): boolean {
  const metadata = isObject(object) ? object['metadata'] : undefined;
  const annotations = isObject(metadata) ? metadata['annotations'] : undefined;
  return isObject(annotations) && LAST_APPLIED in annotations;
}

const recordsLabelOf = (calls: readonly Call[], n: number, t: Translate): Label =>
  responseLabelOf(t('replay.unchanged.records', { n }), calls);

const together = ([first, ...rest]: readonly Evidence[]): Evidence | undefined =>
  first && allOf(first, ...rest);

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
  const client = citedClientOf(exchange, command);
  const versions = records.map(({ evidence }) => evidence);
  const draw = compareDrawing({
    cluster,
    t,
    client: client.value,
    isApply,
    hasPatches: patches.length > 0,
    source: isApply ? (fileOf(exchange.run) ?? t('replay.unchanged.file')) : t('replay.unchanged.arguments'),
    records,
    fields: only ? fieldsOf(exchange, only, t) : [],
    samples: new Map(
      records.slice(0, 3).map(({ key }) => {
        const object = cluster.get(key);
        const fields = object && fieldsOf(exchange, object, t);
        return [key, fields?.find(({ value }) => value.length < 20)];
      }),
    ),
    // The trace has no files, so the desired values are read from the records too.
    sides: { desired: allOf(observed(command.prompt), ...versions), actual: together(versions) },
    request: requestLabelOf(own),
    response: recordsLabelOf(own, records.length, t),
    lines: linesOf(exchange.output).map((line) =>
      line.isError ? { text: line.text } : { ...line, colour: TONES.good },
    ),
  });
  const name = isApply ? 'unchanged.apply' : 'unchanged.command';
  const texts = caption(name, patches.length > 0 ? 'unchanged.patched' : name, {
    client,
    n: countOf(versions),
  });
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

/** A replacement has no annotation unless its manifest does. */
function recordedNameOf(
  sendsAnnotation: boolean,
  hadAnnotation: boolean,
  stored: KubeObject | undefined,
): `unchanged.${'annotated' | 'unannotated' | 'recorded'}` {
  if (hadAnnotation && !hasLastApplied(stored)) return 'unchanged.unannotated';
  return sendsAnnotation ? 'unchanged.annotated' : 'unchanged.recorded';
}

/** Motions draw every other write. */
export const recordedPicture: Picture = (exchange, command, t) => {
  const keys = recordedKeysOf(exchange, command);
  if (keys.length === 0) return [];
  const atUs = answeredAtUs(exchange, command);
  const cluster = clusterAt(command.trace, atUs);
  const [call] = exchange.calls as [Call];
  const only = keys.length === 1 ? cluster.get(call.request.subject) : undefined;
  const isAnnotation = hasLastApplied(call.facts?.sent);
  const sent = only && (isAnnotation ? lastAppliedOf(only) : documentOf(call.facts?.sent, only.kind));
  const client = citedClientOf(exchange, command);
  const reads = exchange.allCalls.filter(({ kind }) => kind === 'read');
  const isFirst = !hasLastApplied(command.trace.objectAt(call.request.subject, call.request.atUs)?.object);
  const name = recordedNameOf(isAnnotation, !isFirst, cluster.get(call.request.subject));
  const patch = isAnnotation && reads.length > 0 ? { ...requestLabelOf(exchange.calls), isFirst } : undefined;
  const records = keys.flatMap((key) => storedRecordOf(key, cluster) ?? []);
  // kubectl compares the versions from before its patch.
  const versions = records.map(({ key, evidence }) =>
    patch ? evidenceAt(command.trace, key, call.request.atUs) : evidence,
  );
  const first = patch ? reads : exchange.calls;
  const draw = compareDrawing({
    cluster,
    t,
    client: client.value,
    isApply: true,
    source: fileOf(exchange.run) ?? t('replay.unchanged.file'),
    records,
    fields: sent ? equalFieldsOf(sent, only) : [],
    samples: new Map(),
    sides: { desired: requestLabelOf(exchange.calls).evidence, actual: together(versions) },
    request: requestLabelOf(first),
    response: recordsLabelOf(first, records.length, t),
    patch,
    lines: linesOf(exchange.output).map(({ text }) => ({
      text: text.replace(/ which .*/, ' …'),
      isWrapped: true,
    })),
    recorded: name === 'unchanged.recorded' ? 'managedFields' : 'last-applied-configuration',
    isRemoved: name === 'unchanged.unannotated',
  });
  const texts = caption(name, name, { client });
  return [{ atUs, chapter: 'answer', ...texts, subjects: keys.slice(0, 1), draw }];
};
