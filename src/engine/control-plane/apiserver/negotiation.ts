/** What form of answer a client takes. Models go-restful's choice of a route and apiserver endpoints/handlers/negotiation. */
import type { Resource } from '../../../kube/kinds/kinds.ts';
import { badRequest, type Status } from '../../../kube/api/status.ts';
import { type HttpRequest, queryValue } from '../../wires/http.ts';
import type { RequestInfo } from './types.ts';

/** The form an answer takes: the object as it is, a Table for people, or its metadata only. */
export type ResponseForm = 'object' | 'table' | 'metadata';

export interface AcceptedMedia {
  readonly form: ResponseForm;
  /** `v1` or `v1beta1` of meta.k8s.io, for a Table or metadata. */
  readonly version: string;
  /** Whether metadata of a list was asked for. */
  readonly isList: boolean;
  readonly contentType: 'application/json' | 'application/yaml';
}

interface Clause {
  readonly type: string;
  readonly parameters: ReadonlyMap<string, string>;
  readonly quality: number;
}

/** What the server can write. Bodies in protobuf are left out: clients that ask for them take JSON, too. */
const WRITTEN = ['application/json', 'application/yaml'] as const;
const PROTOBUF = 'application/vnd.kubernetes.protobuf';
const OFFERED = [...WRITTEN, PROTOBUF];
const STREAMED = ['application/json;stream=watch', `${PROTOBUF};stream=watch`];
const PLAIN: AcceptedMedia = { form: 'object', version: '', isList: false, contentType: 'application/json' };
const KNOWN_MAX = 512;
const INCLUDES = ['', 'Metadata', 'Object', 'None'];

function clausesOf(accept: string): readonly Clause[] {
  const clauses = accept.split(',').map((text): Clause => {
    const [type = '', ...rest] = text.split(';').map((word) => word.trim());
    const parameters = new Map(
      rest.map((word) => [word.split('=', 1)[0] ?? '', word.slice(word.indexOf('=') + 1)] as const),
    );
    const quality = Number(parameters.get('q') ?? 1);
    return { type, parameters, quality: Number.isFinite(quality) ? quality : 1 };
  });
  return clauses.sort((a, b) => b.quality - a.quality);
}

/** What the server writes for a type that a client takes. */
function writtenAs(type: string): AcceptedMedia['contentType'] | undefined {
  return type === '*/*' || type === 'application/*' || type === PROTOBUF
    ? 'application/json'
    : WRITTEN.find((one) => one === type);
}

/** The transformation that a clause asks for; undefined when there is no such thing. */
function transformOf({ parameters }: Clause): Omit<AcceptedMedia, 'contentType'> | undefined {
  const kind = parameters.get('as');
  if (kind === undefined) return PLAIN;
  const version = parameters.get('v') ?? '';
  if (parameters.get('g') !== 'meta.k8s.io' || (version !== 'v1' && version !== 'v1beta1')) return undefined;
  if (kind === 'Table') return { form: 'table', version, isList: false };
  if (kind === 'PartialObjectMetadata' || kind === 'PartialObjectMetadataList')
    return { form: 'metadata', version, isList: kind.endsWith('List') };
  return undefined;
}

function wantedOf(accept: string): AcceptedMedia | undefined {
  if (accept === '') return PLAIN;
  for (const clause of clausesOf(accept)) {
    const contentType = writtenAs(clause.type);
    const transform = contentType && transformOf(clause);
    if (contentType && transform) return { ...transform, contentType };
  }
  return undefined;
}

const known = new Map<string, AcceptedMedia | undefined>();

/** What an Accept header asks for; undefined when nothing that the server has will do. A pure function with a memory: few headers come again and again. */
export function negotiateAccept(accept: string): AcceptedMedia | undefined {
  if (known.has(accept)) return known.get(accept);
  const wanted = wantedOf(accept);
  if (known.size >= KNOWN_MAX) known.clear();
  known.set(accept, wanted);
  return wanted;
}

/** The form that a request asks for. */
export function responseFormOf(accept: string): ResponseForm {
  return negotiateAccept(accept)?.form ?? 'object';
}

function notAcceptable(message: string, isRouter: boolean): Status {
  return {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message,
    reason: 'NotAcceptable',
    ...(isRouter ? { details: {} } : {}),
    code: 406,
  };
}

/** The refusal of the negotiation itself: the types are served, but not what is asked of them. */
export function mediaRefusal(last = PROTOBUF): Status {
  const types = [...WRITTEN, last].join(', ');
  return notAcceptable(`only the following media types are accepted: ${types}`, false);
}

/** The router's refusal, with the types of the route. */
export function routeRefusal(types: readonly string[]): Status {
  return notAcceptable(`406: Not Acceptable\n\nAvailable representations: ${types.join(', ')}`, true);
}

/** The router looks at the bare types first, and knows no application/*. */
export function routerRefusal({ accept }: Pick<HttpRequest, 'accept'>, streams: boolean): Status | undefined {
  const types = accept.split(',').map((text) => (text.split(';', 1)[0] as string).trim());
  if (accept === '' || types.some((type) => type === '*/*' || OFFERED.includes(type))) return undefined;
  return routeRefusal(streams ? [...OFFERED, ...STREAMED] : OFFERED);
}

/** The refusal of a request for a resource whose client takes nothing that the server has. */
export function acceptRefusal(request: HttpRequest, info: RequestInfo): Status | undefined {
  // Parts of the cluster say what they get; only clients outside can be mistaken.
  if (request.headers === undefined || request.accept === '') return undefined;
  const isList = info.verb === 'list' || info.verb === 'watch';
  const refusal = routerRefusal(request, isList);
  if (refusal !== undefined) return refusal;
  const wanted = negotiateAccept(request.accept);
  if (wanted === undefined) return mediaRefusal();
  if (info.verb === 'watch' && wanted.contentType !== 'application/json')
    return notAcceptable(`only the following media types are accepted: ${STREAMED.join(', ')}`, false);
  const include = queryValue(request, 'includeObject');
  if (wanted.form === 'table' && !INCLUDES.includes(include))
    return badRequest(
      `Unable to convert to Table as requested: includeObject: Invalid value: ${JSON.stringify(include)}: must be 'Metadata', 'Object', 'None', or empty`,
    );
  if (
    wanted.form !== 'metadata' ||
    wanted.isList === isList ||
    info.verb === 'watch' ||
    info.verb === 'delete'
  )
    return undefined;
  const { group, kind } = info.resource as Resource;
  const type = `*${group === '' ? 'core' : (group.split('.')[0] as string)}.${kind}`;
  return notAcceptable(
    isList
      ? `you requested PartialObjectMetadata, but the requested object is a list (${type}List)`
      : `you requested PartialObjectMetadataList, but the requested object is not a list (${type})`,
    false,
  );
}

export const AGGREGATED = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';

/** The type in which a client gets a document of discovery, AGGREGATED for everything at once; undefined when none will do. */
export function discoveryMediaType(accept: string, canAggregate: boolean): string | undefined {
  if (accept === '') return 'application/json';
  for (const clause of clausesOf(accept)) {
    const { type, parameters } = clause;
    const isWhole =
      parameters.get('as') === 'APIGroupDiscoveryList' &&
      parameters.get('g') === 'apidiscovery.k8s.io' &&
      parameters.get('v') === 'v2';
    if (canAggregate && isWhole && type === 'application/json') return AGGREGATED;
    const written = parameters.has('as') ? undefined : writtenAs(type);
    if (written !== undefined) return written;
  }
  return undefined;
}
