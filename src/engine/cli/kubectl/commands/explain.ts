/** kubectl explain: asks the server for the schema of a kind, and prints what stands in it. Models kubectl pkg/cmd/explain and pkg/explain/v2. */
import { type Resource, resources } from '../../../../kube/kinds/kinds.ts';
import type { HttpRequest } from '../../../wires/http.ts';
import { type CommandLine, isOn, valueOfFlag } from '../command-line.ts';
import { missingArgument, raise } from '../results.ts';
import { ask, isDown, learnKinds, fail, JSON_ONLY, JSON_OR_ANY, print } from '../script.ts';
import { servedResource } from '../served-kinds.ts';
import { bodyOf, failureOf } from '../status-text.ts';
import type { Answer, Script, Shell, Step } from '../types.ts';
import { explainedByV2 } from './explain-openapiv2.ts';
import { explainedText, kindLines, type Schemas } from './explain-text.ts';

const NO_RESOURCE =
  'error: You must specify the type of resource to explain. Use "kubectl api-resources" for a complete list of supported resources.';
const TIMEOUT = ['timeout', '32s'] as const;

interface Asked {
  readonly resource: Resource;
  readonly path: readonly string[];
}

/**
 * What `deployments.apps.spec` asks for: the first resource of that name whose name with its group the words begin with, else the first of that name.
 * Models pkg/explain/explain.go SplitAndParseResourceRequestWithMatchingPrefix; a text is the error.
 */
function askedOf(words: string, withGroup: boolean, custom: readonly Resource[]): Asked | string {
  const given = words.replace(/\.$/, '');
  if (/[[\]{}'"*@]/.test(given)) return 'error: invalid jsonpath syntax, first node must be field node';
  const [name = '', ...path] = given.split('.');
  const found = servedResource(name, custom);
  if (name === '') return 'error: a resource must be present, got: /, Resource=';
  if (found === undefined)
    return raise({ kind: 'unknown-kind', name }, `the server doesn't have a resource type "${name}"`);
  for (const resource of withGroup
    ? [...resources, ...custom].filter(({ plural }) => plural === found.plural)
    : []) {
    const whole = resource.group === '' ? resource.plural : `${resource.plural}.${resource.group}`;
    if (given.startsWith(whole))
      return {
        resource,
        path: given
          .slice(whole.length)
          .split('.')
          .filter((word) => word !== ''),
      };
  }
  return { resource: found, path };
}

/** The documents of a server that say what its kinds are made of. */
const openApi = (path: string, query: HttpRequest['query'], accept: string): Step<Answer> =>
  ask({ method: 'GET', path, query: [...query, TIMEOUT], accept });

function* explainByV2({ resource, path }: Asked, isRecursive: boolean): Script {
  const answer = yield* openApi('/openapi/v2', [], JSON_ONLY);
  const failure = failureOf(answer);
  if (failure !== undefined) return yield* fail(failure);
  const { definitions } = bodyOf<{ readonly definitions: Schemas }>(answer);
  const explained = explainedByV2(resource, path, definitions, isRecursive);
  if ('error' in explained) return yield* fail(explained.error);
  yield* print(explained.text);
  return 0;
}

function* explainByV3({ resource, path }: Asked, isRecursive: boolean): Script {
  const { group, version, plural } = resource;
  const index = yield* openApi('/openapi/v3', [], JSON_OR_ANY);
  const silent = failureOf(index);
  if (silent !== undefined) return yield* fail(silent);
  const { paths } = JSON.parse(bodyOf<string>(index)) as {
    readonly paths: Readonly<Record<string, { readonly serverRelativeURL: string }>>;
  };
  const url = paths[group === '' ? `api/${version}` : `apis/${group}/${version}`]?.serverRelativeURL;
  if (url === undefined)
    return yield* fail(`error: couldn't find resource for "${group}/${version}, Resource=${plural}"`);
  const [where = '', hash = ''] = url.split('?hash=');
  const answer = yield* openApi(where, [['hash', hash]], JSON_ONLY);
  const failure = failureOf(answer);
  if (failure !== undefined) return yield* fail(failure);
  const { components } = bodyOf<{ readonly components: { readonly schemas: Schemas } }>(answer);
  const text = explainedText(resource, path, { schemas: components.schemas, isRecursive });
  yield* print(`${kindLines(resource)}${text}${text === '' ? '' : '\n'}`);
  return text === ''
    ? yield* fail(
        raise(
          { kind: 'missing-field', name: path.at(-1) ?? '' },
          `error: field "${path.at(-1)}" does not exist`,
        ),
      )
    : 0;
}

export function* explain(line: CommandLine, shell: Shell): Script {
  const [words, ...extra] = line.args;
  if (words === undefined) return yield* fail(missingArgument(NO_RESOURCE, 'TYPE'));
  if (extra.length > 0) return yield* fail('error: We accept only this format: explain RESOURCE');
  const known = yield* learnKinds(shell);
  if (isDown(known)) return yield* fail(failureOf(known) ?? '');
  const version = valueOfFlag(line, 'api-version');
  const asked = askedOf(words, version === '', known.custom);
  if (typeof asked === 'string') return yield* fail(asked);
  const [last = '', group = ''] = version.split('/').reverse();
  const wanted = version === '' ? asked : { ...asked, resource: { ...asked.resource, group, version: last } };
  const format = valueOfFlag(line, 'output') || 'plaintext';
  if (format === 'plaintext-openapiv2') return yield* explainByV2(wanted, isOn(line, 'recursive'));
  if (format !== 'plaintext') return yield* fail(`error: unrecognized format: ${format}`);
  return yield* explainByV3(wanted, isOn(line, 'recursive'));
}
