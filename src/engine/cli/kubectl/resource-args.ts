/** Which objects a command line means: `pods`, `pod/web`, `deploy,rs`, `all`, `pod web db`. Models cli-runtime resource/builder.go. */
import { apiPathOf, type Resource } from '../../../kube/kinds/kinds.ts';
import { namesError } from './path-segments.ts';
import { raise } from './results.ts';
import { NO_CUSTOM_RESOURCES, servedCategory, servedResource } from './served-kinds.ts';

export interface Target {
  readonly resource: Resource;
  /** Empty = all of the resource. */
  readonly name: string;
  /** Where a file says that it is; the line decides for all others. */
  readonly namespace?: string;
}

export interface Targets {
  readonly targets: readonly Target[];
  /** Several resources were asked for: names are printed with their resource. */
  readonly several: boolean;
}

const NOT_TYPE_AND_NAME = 'error: arguments in resource/name form must have a single resource and name';

function noSuchType(word: string): string {
  return raise(
    { kind: 'unknown-kind', name: word },
    `error: the server doesn't have a resource type "${word}"`,
  );
}

function resourcesOfWord(word: string, custom: readonly Resource[]): readonly Resource[] | string {
  const found: Resource[] = [];
  for (const part of word.split(',')) {
    const category = servedCategory(part, custom);
    const resource = category.length > 0 ? undefined : servedResource(part, custom);
    if (category.length === 0 && !resource) return noSuchType(part);
    for (const one of resource ? [resource] : category) {
      // A kind served by two versions of a group stands there once.
      if (one.verbs.includes('list') && !found.some((f) => f.group === one.group && f.plural === one.plural))
        found.push(preferred(one, category));
    }
  }
  return found;
}

/** Of two versions of one resource in a category the newer: autoscaling/v2 before v1. */
function preferred(resource: Resource, among: readonly Resource[]): Resource {
  return (
    among
      .filter((r) => r.group === resource.group && r.plural === resource.plural)
      .sort((a, b) => (a.version < b.version ? 1 : -1))[0] ?? resource
  );
}

function slashTargets(args: readonly string[], custom: readonly Resource[]): Targets | string {
  const targets: Target[] = [];
  for (const arg of args) {
    if (!arg.includes('/'))
      return "error: there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'";
    const [word = '', name = '', ...more] = arg.split('/');
    if (more.length > 0) return 'error: arguments in resource/name form may not have more than one slash';
    if (word === '' || name === '' || word.includes(',')) return NOT_TYPE_AND_NAME;
    const resource = servedResource(word, custom);
    if (!resource) return noSuchType(word);
    targets.push({ resource, name });
  }
  const kinds = new Set(targets.map((t) => t.resource.plural));
  return namesError(targets.map(({ name }) => name)) ?? { targets, several: kinds.size > 1 };
}

/** The objects meant by the arguments, or kubectl's complaint. `custom`: kinds that the server has beside the built-in ones. */
export function targetsOf(
  args: readonly string[],
  custom: readonly Resource[] = NO_CUSTOM_RESOURCES,
): Targets | string {
  if (args.some((arg) => arg.includes('/'))) return slashTargets(args, custom);
  const [word = '', ...names] = args;
  if (word.includes(',') && names.length > 0 && [...word.split(','), ...names].includes(''))
    return NOT_TYPE_AND_NAME;
  const found = resourcesOfWord(word, custom);
  if (typeof found === 'string') return found;
  const error = namesError(names);
  if (error !== undefined) return error;
  const several = found.length > 1 || servedCategory(word, custom).length > 0;
  if (names.length === 0) return { targets: found.map((resource) => ({ resource, name: '' })), several };
  return { targets: found.flatMap((resource) => names.map((name) => ({ resource, name }))), several };
}

/** One object, named as `TYPE/NAME`, or as `NAME` if it is of the command's usual type. */
export function targetOf(word: string, usual: Resource): Target | string {
  if (!word.includes('/')) return namesError([word]) ?? { resource: usual, name: word };
  const found = slashTargets([word], NO_CUSTOM_RESOURCES);
  return typeof found === 'string' ? found : (found.targets[0] as Target);
}

/** Where an object or a list is served. */
export function pathOf(target: Target, namespace: string, subresource = ''): string {
  return apiPathOf(
    target.resource,
    target.resource.namespaced ? (target.namespace ?? namespace) : '',
    target.name,
    subresource,
  );
}

/** `pod/web`, `deployment.apps/web`: how kubectl names an object in its answers. */
export function objectName(resource: Resource, name: string): string {
  return `${resource.singular}${resource.group === '' ? '' : `.${resource.group}`}/${name}`;
}

/** The key for cross-highlighting: `pods/default/web`. */
export function subjectOf(resource: Resource, namespace: string, name: string): string {
  const root = resource.group === '' ? resource.plural : `${resource.plural}.${resource.group}`;
  return resource.namespaced ? `${root}/${namespace}/${name}` : `${root}/${name}`;
}
