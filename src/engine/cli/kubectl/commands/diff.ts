/** Models kubectl pkg/cmd/diff, and the diff program it calls. */
import { ownValue } from '../../../../base/lookup.ts';
import { namesError } from '../path-segments.ts';
import { createTwoFilesPatch } from 'diff';
import { printYaml } from '../../../../kube/printers/yaml-json.ts';
import { isObject, type KubeObject } from '../../../../kube/json/value.ts';
import { microTimeText } from '../../../../kube/notation/time.ts';
import { namespaceOf, valueOfFlag, type CommandLine } from '../command-line.ts';
import { pathOf, subjectOf } from '../resource-args.ts';
import { ask, isDown, learnKinds, endWithErrors, fail, JSON_ONLY, print } from '../script.ts';
import { bodyOf, codeOf, failureOf } from '../status-text.ts';
import type { Script, Shell, Step } from '../types.ts';
import { patchFor, patchTypeOf } from './apply-patch.ts';
import { fileError } from './apply.ts';
import { type ManifestItem, targetNamespaceOf, readManifests } from './manifests.ts';

/** How the object would be after an apply; undefined for `live` if there is none yet. */
interface Versions {
  readonly live: KubeObject | undefined;
  readonly merged: KubeObject;
  readonly atUs: number;
}

function* versionsOf(line: CommandLine, item: ManifestItem): Step<Versions | string> {
  const { resource, object } = item;
  const namespace = targetNamespaceOf(item, namespaceOf(line));
  const name = object.metadata.name ?? '';
  const invalid = namesError([name]);
  if (invalid !== undefined) return invalid;
  const subject = subjectOf(resource, namespace, name);
  const found = yield* ask({
    method: 'GET',
    path: pathOf({ resource, name }, namespace),
    accept: JSON_ONLY,
    subject,
  });
  const isNew = codeOf(found) === 404;
  const missing = isNew ? undefined : failureOf(found);
  if (missing !== undefined) return missing;
  // Without the annotation that an apply would write, which is not told as a difference.
  const { annotations = {}, ...metadata } = object.metadata;
  const placed = { ...metadata, annotations, ...(namespace === '' ? {} : { namespace }) };
  const wanted = { ...object, metadata: placed };
  const live = isNew ? undefined : bodyOf<KubeObject>(found);
  const patch = live === undefined ? wanted : patchFor(live, wanted);
  if (typeof patch === 'string') return patch;
  const answer = yield* ask({
    method: isNew ? 'POST' : 'PATCH',
    path: pathOf({ resource, name: isNew ? '' : name }, namespace),
    query: [
      ['dryRun', 'All'],
      ['fieldManager', valueOfFlag(line, 'field-manager') || 'kubectl-client-side-apply'],
    ],
    accept: JSON_ONLY,
    ...(isNew ? {} : { contentType: patchTypeOf(item) }),
    body: patch,
    subject,
  });
  return failureOf(answer) ?? { live, merged: bodyOf<KubeObject>(answer), atUs: answer.atUs };
}

/** Values of a Secret are not shown; where they differ, that is. Models diff.go Masker. */
function masked(
  object: KubeObject | undefined,
  other: KubeObject | undefined,
  when: string,
): KubeObject | undefined {
  if (object?.kind !== 'Secret' || !isObject(object['data'])) return object;
  const others = isObject(other?.['data']) ? other['data'] : {};
  const data = Object.fromEntries(
    Object.entries(object['data']).map(([key, value]) => [
      key,
      ownValue(others, key) === undefined || others[key] === value ? '***' : `*** (${when})`,
    ]),
  );
  return { ...object, data };
}

function yamlOf(object: KubeObject | undefined): string {
  if (object === undefined) return '';
  const { managedFields: _, ...metadata } = object.metadata;
  return printYaml({ ...object, metadata });
}

/** `apps.v1.Deployment.default.shop`: the name of the file that holds an object. */
function fileName({ resource: { group, version, kind }, object }: ManifestItem, namespace: string): string {
  return `${group === '' ? '' : `${group}.`}${version}.${kind}.${namespace}.${object.metadata.name ?? ''}`;
}

function differenceText(item: ManifestItem, { live, merged, atUs }: Versions, shell: Shell): string {
  const [from, to] = [yamlOf(masked(live, merged, 'before')), yamlOf(masked(merged, live, 'after'))];
  if (from === to) return '';
  const name = fileName(item, merged.metadata.namespace ?? '');
  const [before, after] = [
    `/tmp/LIVE-${shell.startedAtUs}/${name}`,
    `/tmp/MERGED-${shell.startedAtUs}/${name}`,
  ];
  const time = `${microTimeText(atUs, shell.epochSeconds).replace('T', ' ').replace('Z', '')}000 +0000`;
  const hunks = createTwoFilesPatch(before, after, from, to, time, time, { context: 3 });
  return `diff -u -N ${before} ${after}\n${hunks.slice(hunks.indexOf('---'))}`;
}

/** kubectl diff -f: 1 if something would change, more if it cannot tell. */
export function* diff(line: CommandLine, shell: Shell): Script {
  const wrong = fileError(line);
  if (wrong !== undefined) return yield* fail(wrong, 2);
  const known = yield* learnKinds(shell);
  if (isDown(known)) return yield* fail(failureOf(known) ?? '', 2);
  const { items, errors } = readManifests(line, known);
  if (errors.length > 0) return (yield* endWithErrors(errors)) + 1;
  let code = 0;
  for (const item of items) {
    const versions = yield* versionsOf(line, item);
    if (typeof versions === 'string') return yield* fail(versions, 2);
    const text = differenceText(item, versions, shell);
    if (text !== '') code = 1;
    yield* print(text);
  }
  return code;
}
