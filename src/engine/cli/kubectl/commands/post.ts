/** One object that kubectl made itself, sent to the server. */
import { lookupTable } from '../../../../base/lookup.ts';
import { kindOf, type Resource } from '../../../../kube/kinds/kinds.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { isOn, namedNamespaceOf, namespaceOf, valueOfFlag, type CommandLine } from '../command-line.ts';
import { withLastApplied } from '../last-applied.ts';
import { dryRunOf, printResult } from '../output.ts';
import { pathOf, subjectOf } from '../resource-args.ts';
import { ask, JSON_OR_ANY } from '../script.ts';
import { bodyOf, codeOf, failureOf, reasonOf } from '../status-text.ts';
import type { Answer, Step } from '../types.ts';

export interface Posting {
  readonly object: KubeObject;
  readonly manager: string;
  /** What was done, in one word: created. */
  readonly done: string;
  readonly accept?: string;
  /** Asks the server to check the fields, unless `--validate` says otherwise. */
  readonly isChecked?: boolean;
  /** What stands before a refusal: `failed to create deployment: `. */
  readonly failing?: string;
  /** Nothing is said of a success. */
  readonly isSilent?: boolean;
}

const VALIDATION: Readonly<Record<string, string>> = lookupTable({
  '': 'Strict',
  strict: 'Strict',
  true: 'Strict',
  warn: 'Warn',
  ignore: 'Ignore',
  false: 'Ignore',
});

/** How strictly the server checks fields: the query of a write. */
export function fieldValidationOf(line: CommandLine): readonly [string, string] {
  return ['fieldValidation', VALIDATION[valueOfFlag(line, 'validate')] ?? 'Strict'];
}

function errorOf(answer: Answer, failing: string): string | undefined {
  const failure = failureOf(answer);
  return failure === undefined || failing === '' || codeOf(answer) === 0
    ? failure
    : `error: ${failing}${reasonOf(answer) ?? ''}`;
}

/** Posts an object and says so; with `--dry-run=client` it only says so. Answers with the error, if there is one. */
export function* postObject(line: CommandLine, posting: Posting): Step<string | undefined> {
  const { manager, done, accept = JSON_OR_ANY, isChecked = false, failing = '', isSilent = false } = posting;
  const resource = kindOf(posting.object.apiVersion, posting.object.kind) as Resource;
  const dry = dryRunOf(line);
  const place = dry === 'client' ? namedNamespaceOf(line) : namespaceOf(line);
  const placed =
    resource.namespaced && place !== ''
      ? { ...posting.object, metadata: { ...posting.object.metadata, namespace: place } }
      : posting.object;
  const object = isOn(line, 'save-config') ? withLastApplied(placed) : placed;
  if (dry === 'client') {
    yield* printResult(line, resource, object, done);
    return undefined;
  }
  const answer = yield* ask({
    method: 'POST',
    path: pathOf({ resource, name: '' }, namespaceOf(line)),
    query: [
      ...(dry === 'server' ? [['dryRun', 'All'] as const] : []),
      ['fieldManager', valueOfFlag(line, 'field-manager') || manager],
      ...(isChecked ? [fieldValidationOf(line)] : []),
    ],
    accept,
    body: object,
    subject: subjectOf(resource, namespaceOf(line), object.metadata.name ?? ''),
  });
  const error = errorOf(answer, failing);
  if (error === undefined && !isSilent) {
    yield* printResult(line, resource, bodyOf<KubeObject>(answer), done);
  }
  return error;
}

/** kubectl clears the version before it creates an object, so that the output of `get -o yaml` can be used. */
export function withoutResourceVersion(object: KubeObject): KubeObject {
  const { resourceVersion, ...metadata } = object.metadata;
  return resourceVersion === undefined ? object : { ...object, metadata };
}
