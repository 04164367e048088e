/** OpenAPI as clients ask for it: a document for every version of a group, with its kinds and what may be asked of them. */
import { type Resource, resources } from '../../../kube/kinds/kinds.ts';
import { type HttpRequest, type HttpResponse, queryValue } from '../../wires/http.ts';
import { customSchemas } from './custom-resources/openapi.ts';
import { customPaths, DISCOVERY_PATHS } from './discovery.ts';
import { documentHash } from './document-hash.ts';
import { schemasOf } from './openapi-schemas.ts';

export interface OpenApiAnswer {
  readonly code: number;
  readonly contentType: string;
  readonly body: unknown;
  readonly headers?: HttpResponse['headers'];
  /** Of the document, for its tag; empty for what clients must not keep. */
  readonly hash: string;
}

const V2_PROTOBUF = 'application/com.github.proto-openapi.spec.v2.v1.0+protobuf';
const INFO = { title: 'Kubernetes', version: '1.36' };
const PARAMETERS = ['dryRun', 'fieldManager', 'fieldValidation'].map((name) => ({
  name,
  in: 'query',
  schema: { type: 'string', uniqueItems: true },
}));

function pathOf(root: string, { namespaced, plural }: Resource): string {
  return `${root}/${namespaced ? 'namespaces/{namespace}/' : ''}${plural}/{name}`;
}

function documentOf(root: string, served: readonly Resource[]): object {
  const paths = served.map((resource) => {
    const { group, version, kind } = resource;
    const names = { 'x-kubernetes-group-version-kind': { group, version, kind } };
    const operations = {
      get: { 'x-kubernetes-action': 'get', ...names },
      patch: { parameters: PARAMETERS, 'x-kubernetes-action': 'patch', ...names },
    };
    return [pathOf(root, resource), operations] as const;
  });
  return {
    openapi: '3.0.0',
    info: INFO,
    paths: Object.fromEntries(paths),
    components: { schemas: { ...schemasOf(served, 'v3'), ...customSchemas(served, 'v3') } },
  };
}

function servedAt(path: string, all: readonly Resource[]): readonly Resource[] {
  return all.filter(
    ({ group, version }) => path === (group === '' ? `api/${version}` : `apis/${group}/${version}`),
  );
}

interface Document {
  readonly body: object;
  readonly hash: string;
}

const documents = new Map<string, Document>();

/** Paths beside the resources that have a document of their own. */
const PLAIN_PATHS: readonly string[] = [
  '.well-known/openid-configuration',
  'openid/v1/jwks',
  'version',
  ...DISCOVERY_PATHS.filter((path) => !path.endsWith('/')).map((path) => path.slice(1)),
];

function plainDocument(path: string): object {
  const operations = { get: { responses: { 200: { description: 'OK' } } } };
  return { openapi: '3.0.0', info: INFO, paths: { [`/${path}/`]: operations } };
}

function remembered(path: string, make: () => object): Document {
  const known = documents.get(path);
  if (known !== undefined) return known;
  const body = make();
  const made = { body, hash: documentHash(body) };
  documents.set(path, made);
  return made;
}

/** The documents of custom resources, as long as those are what they are. */
const customDocuments = new WeakMap<readonly Resource[], Map<string, Document>>();

function customDocument(path: string, custom: readonly Resource[]): Document | undefined {
  const served = servedAt(path, custom);
  if (served.length === 0 && !customPaths(custom).includes(`/${path}`)) return undefined;
  let known = customDocuments.get(custom);
  if (known === undefined) customDocuments.set(custom, (known = new Map()));
  const before = known.get(path);
  if (before !== undefined) return before;
  const body = served.length === 0 ? plainDocument(path) : documentOf(`/${path}`, served);
  const made = { body, hash: documentHash(body) };
  known.set(path, made);
  return made;
}

function documentAt(path: string, custom: readonly Resource[]): Document | undefined {
  if (!PLAIN_PATHS.includes(path)) return custom.length === 0 ? undefined : customDocument(path, custom);
  return remembered(path, () => {
    const served = servedAt(path, resources);
    return served.length === 0 ? plainDocument(path) : documentOf(`/${path}`, served);
  });
}

/** The old form: one document for all. Its paths are left out; clients look for kinds in it. */
function oldDocument(custom: readonly Resource[]): Document {
  const builtIn = remembered('v2', () => ({
    swagger: '2.0',
    info: INFO,
    paths: {},
    definitions: schemasOf(resources, 'v2'),
  }));
  if (custom.length === 0) return builtIn;
  const { definitions, ...rest } = builtIn.body as { readonly definitions: object };
  const body = { ...rest, definitions: { ...definitions, ...customSchemas(custom, 'v2') } };
  return { body, hash: documentHash(body) };
}

function index(custom: readonly Resource[]): object {
  const paths = [...PLAIN_PATHS, ...customPaths(custom).map((path) => path.slice(1))]
    .sort()
    .map((path) => [
      path,
      { serverRelativeURL: `/openapi/v3/${path}?hash=${documentAt(path, custom)?.hash}` },
    ]);
  return { paths: Object.fromEntries(paths) };
}

/** `swagger: "2.0"`, the title and version, and no paths, in the protobuf form of gnostic: all that kubectl looks for. */
const V2_BYTES = `\n\u00032.0\u0012\u0012\n\nKubernetes\u0012\u00041.36B\0`;
const NOTHING: OpenApiAnswer = { code: 404, contentType: '', body: '', hash: '' };

function oldAnswer(accept: string, custom: readonly Resource[]): OpenApiAnswer {
  const types = accept.split(',').map((text) => (text.split(';', 1)[0] as string).trim());
  // The bytes are small whatever the kinds are: their tag is a constant.
  if (types.some((type) => type.includes('proto-openapi')))
    return { code: 200, contentType: V2_PROTOBUF, body: V2_BYTES, hash: documentHash(INFO) };
  const isRead =
    accept === '' || types.some((type) => ['application/json', 'application/*', '*/*'].includes(type));
  return isRead
    ? { code: 200, contentType: 'application/json', ...oldDocument(custom) }
    : { ...NOTHING, code: 406 };
}

/** The answer to a path below /openapi, or undefined when there is none. Models kube-openapi handler and handler3. */
export function openApiOf(request: HttpRequest, custom: readonly Resource[]): OpenApiAnswer | undefined {
  const { path, accept } = request;
  if (path === '/openapi/v3' || path === '/openapi/v3/')
    return {
      code: 200,
      contentType: 'text/plain; charset=utf-8',
      body: `${JSON.stringify(index(custom))}\n`,
      hash: '',
    };
  if (path === '/openapi/v2') return oldAnswer(accept, custom);
  if (!path.startsWith('/openapi/v3/')) return undefined;
  const found = documentAt(path.slice('/openapi/v3/'.length), custom);
  if (found === undefined) return NOTHING;
  const hash = queryValue(request, 'hash');
  if (hash === '') return { code: 200, contentType: 'application/json', ...found };
  // A client that knows an old hash is sent to the new one; what is asked for by its hash never changes.
  return hash === found.hash
    ? {
        code: 200,
        contentType: 'application/json',
        headers: [['cache-control', 'public, immutable']],
        ...found,
      }
    : {
        code: 301,
        contentType: 'application/json',
        body: '',
        headers: [['location', `${path}?hash=${found.hash}`]],
        hash: found.hash,
      };
}
