/** What a request at port 9200 asks for. Models rest/RestController. */
import { queryUnescape } from '../../../../../base/go/url.ts';
import { isObject, type JsonObject } from '../../../../../kube/json/value.ts';
import type { WebRequest } from '../../../../wires/web.ts';
import type { Problem } from '../server/messages.ts';
import { problemOf } from '../server/problem.ts';
import { CATS, type Cat } from './cat.ts';
import { parametersOf } from './responses.ts';

export interface Route {
  readonly does:
    | 'banner'
    | 'bulk'
    | 'write'
    | 'read'
    | 'search'
    | 'count'
    | 'refresh'
    | 'health'
    | 'cat'
    | 'cats'
    | 'mapping'
    | 'index-settings'
    | 'cluster-settings'
    | 'index'
    | 'template';
  readonly method: string;
  /** Names of indices, with stars; empty: all. */
  readonly indices: string;
  /** Id of a document, name of a template, table of `_cat`. */
  readonly name: string;
  readonly parameters: ReadonlyMap<string, string>;
}

type Does = Route['does'];

/** `{index}` and `{name}` stand for a word each. */
const ROUTES: readonly (readonly [methods: string, path: string, does: Does])[] = [
  ['GET HEAD', '/', 'banner'],
  ['POST PUT', '/_bulk', 'bulk'],
  ['POST PUT', '/{index}/_bulk', 'bulk'],
  ['GET POST', '/_search', 'search'],
  ['GET POST', '/{index}/_search', 'search'],
  ['GET POST', '/_count', 'count'],
  ['GET POST', '/{index}/_count', 'count'],
  ['GET POST', '/_refresh', 'refresh'],
  ['GET POST', '/{index}/_refresh', 'refresh'],
  ['GET', '/_cluster/health', 'health'],
  ['GET', '/_cluster/health/{index}', 'health'],
  ['GET PUT', '/_cluster/settings', 'cluster-settings'],
  ['GET', '/_cat', 'cats'],
  ['GET', '/_cat/{name}', 'cat'],
  ['GET', '/_cat/{name}/{index}', 'cat'],
  ['GET', '/_mapping', 'mapping'],
  ['GET', '/{index}/_mapping', 'mapping'],
  ['GET', '/_settings', 'index-settings'],
  ['GET PUT', '/{index}/_settings', 'index-settings'],
  ['GET PUT POST DELETE HEAD', '/_index_template/{name}', 'template'],
  ['GET', '/_index_template', 'template'],
  ['POST PUT', '/{index}/_doc/{name}', 'write'],
  ['POST', '/{index}/_doc', 'write'],
  ['POST PUT', '/{index}/_create/{name}', 'write'],
  ['DELETE', '/{index}/_doc/{name}', 'write'],
  ['GET HEAD', '/{index}/_doc/{name}', 'read'],
  ['GET PUT DELETE HEAD', '/{index}', 'index'],
];

const RULES = ROUTES.map(([methods, path, does]) => ({
  methods: methods.split(' '),
  does,
  names: [...path.matchAll(/\{(\w+)\}/g)].map(([, name]) => name),
  pattern: new RegExp(`^${path.replace(/\{index\}/, '([^/_][^/]*|_all)').replace(/\{name\}/, '([^/]+)')}/?$`),
}));

export function routeOf(request: WebRequest): Route | Problem {
  const { method } = request;
  const path = request.path.replace(/\?.*$/s, '');
  const allowed = new Set<string>();
  for (const { methods, does, names, pattern } of RULES) {
    const words = pattern.exec(path)?.slice(1);
    if (words === undefined) continue;
    if (!methods.includes(method)) {
      for (const each of methods) allowed.add(each);
      continue;
    }
    const wordOf = (name: string) => queryUnescape(words[names.indexOf(name)] ?? '');
    return {
      does,
      method,
      indices: wordOf('index'),
      name: wordOf('name'),
      parameters: parametersOf(request),
    };
  }
  const uri = request.path;
  return allowed.size > 0
    ? problemOf(
        405,
        'method_not_allowed',
        `Incorrect HTTP method for uri [${uri}] and method [${method}], allowed: [${[...allowed].join(', ')}]`,
      )
    : problemOf(400, 'no_handler', `no handler found for uri [${uri}] and method [${method}]`);
}

export const isCat = (name: string): name is Cat => CATS.some((one) => one === name);

/** The object in a body; an empty body is an empty object. */
export function bodyOf({ body }: WebRequest): JsonObject | Problem {
  if (body.trim() === '') return {};
  try {
    const value: unknown = JSON.parse(body);
    if (isObject(value)) return value;
  } catch (error) {
    const reason = error instanceof Error ? error.message : '';
    return problemOf(400, 'x_content_parse_exception', `[1:1] ${reason}`);
  }
  return problemOf(400, 'parsing_exception', 'Expected [START_OBJECT] but found another value');
}

export const isProblem = (value: object): value is Problem =>
  'reason' in value &&
  'status' in value &&
  typeof value.reason === 'string' &&
  typeof value.status === 'number';
