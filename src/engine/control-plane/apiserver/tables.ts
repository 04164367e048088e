import type { Resource } from '../../../kube/kinds/kinds.ts';
import { type IncludeObject, printerOf, tableOf, tableWith } from '../../../kube/printers/printers.ts';
import type { Table } from '../../../kube/printers/table.ts';
import type { KubeObject, ListMeta } from '../../../kube/json/value.ts';
import type { Context } from '../../sim/part.ts';
import { queryValue, type HttpRequest } from '../../wires/http.ts';
import { readCustomKinds } from '../../../kube/schema/custom-resources/read-custom-kinds.ts';
import { describedColumns } from './column-descriptions.ts';
import { type ResponseForm, negotiateAccept } from './negotiation.ts';
import { toVersion } from './versions.ts';

function includeOf(request: HttpRequest): IncludeObject {
  const word = queryValue(request, 'includeObject');
  return word === 'Object' || word === 'None' ? word : 'Metadata';
}

/** Unix microseconds of the instant. */
export function unixUs(context: Pick<Context, 'nowUs' | 'epochSeconds'>): number {
  return context.epochSeconds * 1_000_000 + context.nowUs;
}

/** The version of meta.k8s.io in which the client wants the answer. */
const metaVersion = (request: HttpRequest) =>
  `meta.k8s.io/${negotiateAccept(request.accept)?.version || 'v1'}`;

const partial = (object: KubeObject, apiVersion: string) => ({
  kind: 'PartialObjectMetadata',
  apiVersion,
  metadata: object.metadata,
});

/** What the API says about the name and the age of any object. */
const [NAME_TEXT = '', TIME_TEXT = ''] = describedColumns(
  { group: '', kind: '' },
  printerOf('', '').columns,
).map(({ description }) => description);

function tableFor(
  objects: readonly KubeObject[],
  resource: Resource,
  request: HttpRequest,
  metadata: ListMeta,
  context: Context,
): Table {
  const options = { include: includeOf(request), metadata, apiVersion: metaVersion(request) };
  if (resource.custom !== undefined) {
    const printer = readCustomKinds().customPrinter(resource.custom.version, NAME_TEXT, TIME_TEXT);
    return tableWith(printer, objects, unixUs(context), options);
  }
  const table = tableOf(resource.group, resource.kind, objects, unixUs(context), options);
  return { ...table, columnDefinitions: describedColumns(resource, table.columnDefinitions) };
}

/** One object in the form that was asked for. `withColumns` false: later events of a watch leave the columns out. */
export function renderObject(
  object: KubeObject,
  resource: Resource,
  form: ResponseForm,
  request: HttpRequest,
  context: Context,
  withColumns = true,
): unknown {
  if (form === 'object') return object;
  if (form === 'metadata') return partial(object, metaVersion(request));
  const { resourceVersion } = object.metadata;
  const table = tableFor([object], resource, request, { resourceVersion }, context);
  return withColumns ? table : { ...table, columnDefinitions: null };
}

/** A list in the form that was asked for; undefined for plain objects, which the caller lists itself. */
export function renderList(
  objects: readonly KubeObject[],
  resource: Resource,
  form: ResponseForm,
  request: HttpRequest,
  metadata: ListMeta,
  context: Context,
): unknown {
  if (form === 'object') return undefined;
  if (form === 'table') {
    // Columns of custom objects may show what a version fills in.
    const shown =
      resource.custom === undefined ? objects : objects.map((object) => toVersion(resource, object));
    return tableFor(shown, resource, request, metadata, context);
  }
  return {
    kind: 'PartialObjectMetadataList',
    apiVersion: metaVersion(request),
    metadata,
    items: objects.length === 0 ? null : objects.map((object) => partial(object, metaVersion(request))),
  };
}
