/** The objects that a command works on, as they are now: from files, by name, by selector, or all. Models cli-runtime resource/builder.go. */
import { qualifiedResource, type Resource } from '../../../kube/kinds/kinds.ts';
import { apiVersionOf, type KubeList, type KubeObject } from '../../../kube/json/value.ts';
import { targetNamespaceOf, readManifests } from './commands/manifests.ts';
import { isOn, namespaceOf, takesFiles, valueOfFlag, type CommandLine } from './command-line.ts';
import { dryRunOf } from './output.ts';
import { namesError } from './path-segments.ts';
import { pathOf, subjectOf, type Target, targetsOf } from './resource-args.ts';
import { missingArgument } from './results.ts';
import { ask, isDown, learnKinds, JSON_ONLY } from './script.ts';
import { bodyOf, failureOf, listFailureOf } from './status-text.ts';
import type { Answer, Shell, Step } from './types.ts';

export interface Found {
  readonly resource: Resource;
  /** Empty for what has none. */
  readonly namespace: string;
  readonly object: KubeObject;
}

export interface FoundObjects {
  readonly found: readonly Found[];
  readonly errors: readonly string[];
}

interface Search {
  /** The arguments that name resources. */
  readonly args: readonly string[];
  /** A type without a name means all of it. */
  readonly allowsAll?: boolean;
  /** Objects of files are taken as they are written there, and not as they are in the cluster. */
  readonly asWritten?: boolean;
  /** The `--selector` of the command is not about which objects are meant. */
  readonly hasOwnSelector?: boolean;
}

type Errors = readonly string[];

/** Does what a command does to one object; answers with what went wrong, at once if it has nothing to ask. */
export type Visit = (found: Found) => Step<Errors> | Errors;

function* visited(visit: Visit, found: Found): Step<Errors> {
  const result = visit(found);
  return 'next' in result ? yield* result : result;
}

export const MISSING_RESOURCES =
  "error: You must provide one or more resources by argument or filename.\nExample resource specifications include:\n   '-f rsrc.yaml'\n   '--filename=rsrc.json'\n   '<resource> <name>'\n   '<resource>'";

function withKind(object: KubeObject, resource: Resource): KubeObject {
  return { ...object, apiVersion: apiVersionOf(resource.group, resource.version), kind: resource.kind };
}

function* getOne(resource: Resource, name: string, namespace: string): Step<Found | string> {
  const answer = yield* ask({
    method: 'GET',
    path: pathOf({ resource, name }, namespace),
    accept: JSON_ONLY,
    subject: subjectOf(resource, namespace, name),
  });
  const failure = failureOf(answer);
  return failure ?? { resource, namespace, object: withKind(bodyOf<KubeObject>(answer), resource) };
}

function* visitAll(line: CommandLine, target: Target, visit: Visit): Step<readonly string[]> {
  const query: [string, string][] = [];
  const fields = valueOfFlag(line, 'field-selector');
  const labels = valueOfFlag(line, 'selector');
  if (fields !== '') query.push(['fieldSelector', fields]);
  if (labels !== '') query.push(['labelSelector', labels]);
  const scope = isOn(line, 'all-namespaces') || !target.resource.namespaced ? '' : namespaceOf(line);
  const answer = yield* ask({ method: 'GET', path: pathOf(target, scope), query, accept: JSON_ONLY });
  const failure = listFailureOf(answer, target, line);
  if (failure !== undefined) return [failure];
  const errors: string[] = [];
  for (const item of bodyOf<KubeList>(answer).items) {
    const object = withKind(item, target.resource);
    errors.push(
      ...(yield* visited(visit, {
        resource: target.resource,
        namespace: item.metadata.namespace ?? '',
        object,
      })),
    );
  }
  return errors;
}

function* visitOne(
  resource: Resource,
  name: string,
  namespace: string,
  visit: Visit,
): Step<readonly string[]> {
  const one = yield* getOne(resource, name, namespace);
  return typeof one === 'string' ? [one] : yield* visited(visit, one);
}

function* visitFiles(
  line: CommandLine,
  shell: Shell,
  asWritten: boolean,
  visit: Visit,
): Step<readonly string[]> {
  const { items, errors } = readManifests(line, shell);
  const all = [...errors];
  for (const { resource, object, ...item } of items) {
    const namespace = targetNamespaceOf({ resource, object, ...item }, namespaceOf(line));
    const name = object.metadata.name ?? '';
    const invalid = isOn(line, 'local') ? undefined : namesError([name]);
    if (invalid !== undefined) all.push(invalid);
    else if (asWritten) all.push(...(yield* visited(visit, { resource, namespace, object })));
    else all.push(...(yield* visitOne(resource, name, namespace, visit)));
  }
  return all;
}

/** What is wrong with a choice by arguments and selectors. */
function choiceError(
  line: CommandLine,
  targets: readonly Target[],
  { allowsAll = false, hasOwnSelector = false }: Search,
): string | undefined {
  const selects =
    !hasOwnSelector && ['selector', 'field-selector'].some((name) => valueOfFlag(line, name) !== '');
  const named = targets.some((target) => target.name !== '');
  if (named && selects) return 'error: name cannot be provided when a selector is specified';
  if (!named && !selects && !allowsAll && !isOn(line, 'all'))
    return missingArgument('error: resource(s) were provided, but no name was specified');
  return undefined;
}

const TWO_WAYS =
  'error: when paths, URLs, or stdin is provided as input, you may not specify resource arguments as well';

/** Fetches the objects one by one and does something to each; learns first what the server serves. Answers with all that went wrong. */
export function* visitObjects(
  line: CommandLine,
  shell: Shell,
  search: Search,
  visit: Visit,
): Step<readonly string[]> {
  const { args, asWritten = false } = search;
  const byFile = takesFiles(line);
  if (byFile && args.length > 0) return [TWO_WAYS];
  if (byFile && isOn(line, 'local')) return yield* visitFiles(line, shell, true, visit);
  const known = yield* learnKinds(shell);
  if (isDown(known)) return [failureOf(known) ?? ''];
  if (byFile) return yield* visitFiles(line, known, asWritten, visit);
  if (args.length === 0) return [missingArgument(MISSING_RESOURCES)];
  const targets = targetsOf(args, known.custom);
  if (typeof targets === 'string') return [targets];
  const error = choiceError(line, targets.targets, search);
  if (error !== undefined) return [error];
  const errors: string[] = [];
  for (const target of targets.targets) {
    const { resource, name } = target;
    errors.push(
      ...(name === ''
        ? yield* visitAll(line, target, visit)
        : yield* visitOne(resource, name, resource.namespaced ? namespaceOf(line) : '', visit)),
    );
  }
  return errors;
}

/** The objects, all fetched before anything is done to one. */
export function* findObjects(line: CommandLine, shell: Shell, search: Search): Step<FoundObjects> {
  const found: Found[] = [];
  const errors = yield* visitObjects(line, shell, search, (one) => {
    found.push(one);
    return [];
  });
  return { found, errors };
}

interface Patch {
  readonly contentType: string;
  readonly body: unknown;
  /** The usual field manager of the command; `--field-manager` goes before it. */
  readonly manager: string;
  readonly subresource?: string;
  /** The server refuses unknown fields, instead of warning about them. */
  readonly isStrict?: boolean;
}

/** Sends a patch for an object. */
export function* patchObject(
  line: CommandLine,
  { resource, namespace, object }: Found,
  { contentType, body, manager, subresource = '', isStrict = false }: Patch,
): Step<Answer> {
  const name = object.metadata.name ?? '';
  return yield* ask({
    method: 'PATCH',
    path: pathOf({ resource, name }, namespace, subresource),
    query: [
      ...(dryRunOf(line) === 'server' ? [['dryRun', 'All'] as const] : []),
      ['fieldManager', valueOfFlag(line, 'field-manager') || manager],
      ...(isStrict ? [['fieldValidation', 'Strict'] as const] : []),
    ],
    accept: JSON_ONLY,
    contentType,
    body,
    subject: subjectOf(resource, namespace, name),
  });
}

/** `deployments.apps "shop"`. */
export function resourceAndName({ resource, object }: Found): string {
  return `${qualifiedResource(resource)} "${object.metadata.name ?? ''}"`;
}
