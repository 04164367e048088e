/** Models kubectl pkg/cmd/patch. */
import { lookupTable } from '../../../../base/lookup.ts';
import type { Resource } from '../../../../kube/kinds/kinds.ts';
import { readJson } from '../../../../kube/json/json-text.ts';
import { schemaOfKind } from '../../../../kube/kinds/schema.ts';
import { parseManifestValue } from '../../../../kube/manifest/manifest.ts';
import { jsonPatch, type JsonPatchOperation } from '../../../../kube/patch/json-patch.ts';
import { mergePatch } from '../../../../kube/patch/merge-patch.ts';
import { PatchError } from '../../../../kube/patch/patch-meta.ts';
import { strategicMergePatch } from '../../../../kube/patch/strategic-merge-patch.ts';
import { jsonEqual, type JsonObject, type KubeObject } from '../../../../kube/json/value.ts';
import { isOn, valueOfFlag, type CommandLine } from '../command-line.ts';
import { type Found, patchObject, visitObjects } from '../objects.ts';
import { dryRunOf, printResult } from '../output.ts';
import { endWithErrors, fail, JSON_PATCH, MERGE_PATCH, STRATEGIC_PATCH } from '../script.ts';
import { bodyOf, failureOf } from '../status-text.ts';
import { readLocalFile } from '../local-files.ts';
import { missingArgument, missingFile } from '../results.ts';
import type { Script, Shell, Step } from '../types.ts';

const TYPES: Readonly<Record<string, string>> = lookupTable({
  json: JSON_PATCH,
  merge: MERGE_PATCH,
  strategic: STRATEGIC_PATCH,
});

interface Wanted {
  readonly type: string;
  readonly body: unknown;
}

/** The text of the patch, from the line or from a file. */
function patchText(line: CommandLine, shell: Shell): { readonly text: string } | { readonly error: string } {
  const [given, file] = [valueOfFlag(line, 'patch'), valueOfFlag(line, 'patch-file')];
  if (given !== '' && file !== '') return { error: 'cannot specify --patch and --patch-file together' };
  if (given === '' && file === '')
    return {
      error: missingArgument(
        'must specify --patch or --patch-file containing the contents of the patch',
        '--patch',
      ),
    };
  if (file === '') return { text: given };
  const text = readLocalFile(shell, file);
  return text === undefined
    ? { error: missingFile(file, `unable to read patch file: open ${file}: no such file or directory`) }
    : { text };
}

function jsonOrText(text: string): unknown {
  const read = readJson(text);
  return 'value' in read ? read.value : text;
}

function wantedOf(line: CommandLine, shell: Shell): Wanted | string {
  const read = patchText(line, shell);
  if ('error' in read) return read.error;
  const type = (valueOfFlag(line, 'type') || 'strategic').toLowerCase();
  if (!Object.hasOwn(TYPES, type))
    return `--type must be one of [json merge strategic], not ${JSON.stringify(valueOfFlag(line, 'type'))}`;
  // Text that begins as JSON is sent as it is: whether it is JSON the server finds out.
  if (read.text.trimStart().startsWith('{')) return { type, body: jsonOrText(read.text) };
  const value = parseManifestValue(read.text);
  return 'problem' in value
    ? `unable to parse ${JSON.stringify(valueOfFlag(line, 'patch'))}: ${value.problem}`
    : { type, body: value.value };
}

/** What `--dry-run=client` makes of it, without the server. */
function patchedHere(object: KubeObject, { type, body }: Wanted): KubeObject | string {
  const { apiVersion, kind } = object;
  const schema = schemaOfKind(apiVersion, kind);
  if (type === 'strategic' && schema === undefined)
    return `error: strategic merge patch is not supported for ${apiVersion}, Kind=${kind} locally, try --type merge`;
  try {
    if (type === 'json') return jsonPatch(object, body as readonly JsonPatchOperation[]) as KubeObject;
    return type === 'merge'
      ? mergePatch(object, body)
      : strategicMergePatch(object, body as JsonObject, schema);
  } catch (error) {
    return `error: ${error instanceof PatchError ? error.message : 'the patch cannot be applied'}`;
  }
}

/** The object that a patch changes and answers with; a subresource has a kind of its own. */
function patchedResource({ resource }: Found, subresource: string): Resource {
  return subresource === 'scale' ? { ...resource, group: 'autoscaling', singular: 'scale' } : resource;
}

function* patchOne(line: CommandLine, found: Found, wanted: Wanted): Step<readonly string[]> {
  const subresource = valueOfFlag(line, 'subresource');
  let patched: KubeObject | string;
  if (dryRunOf(line) === 'client' || isOn(line, 'local')) patched = patchedHere(found.object, wanted);
  else {
    const answer = yield* patchObject(line, found, {
      contentType: TYPES[wanted.type] as string,
      body: wanted.body,
      manager: 'kubectl-patch',
      subresource,
    });
    patched = failureOf(answer) ?? bodyOf<KubeObject>(answer);
  }
  if (typeof patched === 'string') return [patched];
  const done = jsonEqual(found.object, patched) ? 'patched (no change)' : 'patched';
  // Whether it is a dry run kubectl does not say here.
  yield* printResult(line, patchedResource(found, subresource), patched, done, '');
  return [];
}

/** kubectl patch TYPE NAME -p PATCH. */
export function* patch(line: CommandLine, shell: Shell): Script {
  const wanted = wantedOf(line, shell);
  if (typeof wanted === 'string') return yield* fail(`error: ${wanted}`);
  if (isOn(line, 'local') && line.args.length > 0)
    return yield* fail('error: you must specify resources by --filename when --local is set.');
  return yield* endWithErrors(
    yield* visitObjects(line, shell, { args: line.args, asWritten: true }, (one) =>
      patchOne(line, one, wanted),
    ),
  );
}
