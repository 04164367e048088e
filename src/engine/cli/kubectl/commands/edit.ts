/** Models kubectl pkg/cmd/util/editor: editoptions.go. */
import type { Status } from '../../../../kube/api/status.ts';
import { isObject, jsonEqual, type JsonObject } from '../../../../kube/json/value.ts';
import { schemaOfKind } from '../../../../kube/kinds/schema.ts';
import { objectsOf, parseManifest } from '../../../../kube/manifest/manifest.ts';
import { createMergePatch } from '../../../../kube/patch/merge-patch.ts';
import { PatchError } from '../../../../kube/patch/patch-meta.ts';
import { createTwoWayPatch } from '../../../../kube/patch/three-way.ts';
import { outputObject, printYaml } from '../../../../kube/printers/yaml-json.ts';
import type { CommandLine } from '../command-line.ts';
import { findObjects, type Found, patchObject, resourceAndName } from '../objects.ts';
import { printResult } from '../output.ts';
import { raise } from '../results.ts';
import { endWithErrors, fail, MERGE_PATCH, print, STRATEGIC_PATCH, writeLocalFiles } from '../script.ts';
import { bodyOf, codeOf, failureOf } from '../status-text.ts';
import { editFile } from '../terminal/editor.ts';
import type { Script, Shell, Step } from '../types.ts';

const NO_EDITOR = 'this terminal has no editor: the page opens the object in its manifest editor';
const HEADER = [
  "Please edit the object below. Lines beginning with a '#' will be ignored,",
  'and an empty file will abort the edit. If an error occurs while saving this file will be',
  'reopened with the relevant failures.',
  '',
];
const UNPROCESSABLE = 422;

/** Reasons reopen the editor. A failure ends the command. */
interface Outcome {
  readonly reasons?: readonly string[];
  readonly failure?: string;
}

const withoutComments = (text: string): string => text.replaceAll(/^#.*\n?/gm, '');

const identityOf = ({ apiVersion, kind, metadata }: JsonObject): string =>
  JSON.stringify([apiVersion, kind, isObject(metadata) ? metadata['name'] : '']);

/** Returns the text when the editor closes, or undefined if it could not open. */
function* openEditor(shell: Shell, path: string, initial: string, round: number): Step<string | undefined> {
  const { KUBE_EDITOR, EDITOR } = shell.environment.variables;
  const name = (KUBE_EDITOR || EDITOR)?.includes('nano') ? 'nano' : 'vi';
  let text = initial;
  // The page tells one editor from the next by the time at which it was opened.
  const reopened = { ...shell, startedAtUs: shell.startedAtUs + round };
  const code = yield* editFile(name, [path], reopened, {
    host: shell.machine,
    cwd: shell.cwd,
    appliesOnClose: true,
    read: (other) => ({ text: other === path ? text : undefined }),
    *write(other, written) {
      if (other !== path) return yield* writeLocalFiles([{ path: other, text: written }]);
      text = written;
      return '';
    },
  });
  return code === 0 ? text : undefined;
}

function invalidReasons(found: Found, { details, message }: Status): readonly string[] {
  const causes = details?.causes?.map((cause) => `* ${cause.field}: ${cause.message}`) ?? [`* ${message}`];
  return [`${resourceAndName(found)} was not valid:`, ...causes, ''];
}

function* patchEdited(line: CommandLine, found: Found, before: JsonObject, after: JsonObject): Step<Outcome> {
  const { resource, object } = found;
  const schema = schemaOfKind(object.apiVersion, object.kind);
  const body = schema ? createTwoWayPatch(before, after, schema) : createMergePatch(before, after);
  if (!jsonEqual(before, after)) {
    const contentType = schema ? STRATEGIC_PATCH : MERGE_PATCH;
    const answer = yield* patchObject(line, found, {
      contentType,
      body,
      manager: 'kubectl-edit',
      isStrict: true,
    });
    if (codeOf(answer) === UNPROCESSABLE) {
      yield* print(`error: ${resourceAndName(found)} is invalid`, 'stderr');
      return { reasons: invalidReasons(found, bodyOf<Status>(answer)) };
    }
    const failure = failureOf(answer)?.replace(/^(error|Error from server( \(\w+\))?): /, '');
    if (failure !== undefined)
      return { failure: `${resourceAndName(found)} could not be patched: ${failure}` };
  }
  yield* printResult(line, resource, object, jsonEqual(before, after) ? 'skipped' : 'edited', '');
  return {};
}

function* applyEdit(line: CommandLine, found: readonly Found[], text: string): Step<Outcome> {
  const manifest = parseManifest(text, 'edited-file');
  if ('error' in manifest)
    return { reasons: [`The edited file had a syntax error: ${manifest.error.message}`, ''] };
  const originals = found.map(
    ({ object }) => outputObject([object as unknown as JsonObject], false) as JsonObject,
  );
  const reasons: string[] = [];
  for (const after of manifest.documents.flatMap(({ value }) => objectsOf(value))) {
    const index = originals.findIndex((before) => identityOf(before) === identityOf(after));
    if (index < 0) return { failure: 'At least one of apiVersion, kind and name was changed' };
    try {
      const outcome = yield* patchEdited(line, found[index] as Found, originals[index] as JsonObject, after);
      if (outcome.failure !== undefined) return outcome;
      reasons.push(...(outcome.reasons ?? []));
    } catch (error) {
      if (!(error instanceof PatchError)) throw error;
      return { failure: error.message };
    }
  }
  return { reasons };
}

function* failAndKeep(path: string, text: string, failure: string): Script {
  if ((yield* writeLocalFiles([{ path, text, makesParents: true }])) === '')
    yield* print(`A copy of your changes has been stored to "${path}"`, 'stderr');
  return yield* fail(`error: ${failure}`);
}

function* editUntilValid(line: CommandLine, shell: Shell, found: readonly Found[]): Script {
  const path = `/tmp/kubectl-edit-${shell.startedAtUs}.yaml`;
  const original = printYaml(
    outputObject(
      found.map(({ object }) => object as unknown as JsonObject),
      false,
    ),
  );
  let shown = original;
  let reasons: readonly string[] = [];
  for (let round = 0; ; round += 1) {
    const header = [...HEADER, ...reasons]
      .flatMap((text) => text.split('\n'))
      .map((text) => `# ${text}`.trim());
    const saved = yield* openEditor(shell, path, `${header.join('\n')}\n${shown}`, round);
    if (saved === undefined) return 1;
    const edited = withoutComments(saved);
    if (round > 0 && edited === shown)
      return yield* failAndKeep(path, saved, 'Edit cancelled, no valid changes were saved.');
    if (edited === original) return yield* fail('Edit cancelled, no changes made.', 0);
    if (edited.trim() === '') return yield* fail('Edit cancelled, saved file was empty.', 0);
    const outcome = yield* applyEdit(line, found, edited);
    if (outcome.failure !== undefined) return yield* failAndKeep(path, saved, outcome.failure);
    if (!outcome.reasons?.length) return 0;
    [shown, reasons] = [edited, outcome.reasons];
  }
}

/** kubectl edit TYPE NAME. Without an editor it only reads the object, and the page opens the Manifest panel. */
export function* edit(line: CommandLine, shell: Shell): Script {
  const { found, errors } = yield* findObjects(line, shell, { args: line.args });
  if (errors.length > 0) return yield* endWithErrors(errors);
  if (!shell.hasEditor)
    return yield* fail(
      raise({ kind: 'no-editor' }, `kube-orrery: ${NO_EDITOR}. Apply it there, or use kubectl patch`),
    );
  if (found.length === 0) return yield* fail('error: edit cancelled, no objects found');
  return yield* editUntilValid(line, shell, found);
}
