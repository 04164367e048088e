/** Bodies of custom kinds, as their schemas read them. Models schemaCoercingDecoder in customresource_handler.go. */
import type { Resource } from '../../../../kube/kinds/kinds.ts';
import { schemaOf } from '../../../../kube/kinds/schema.ts';
import { readCustomKinds } from '../../../../kube/schema/custom-resources/read-custom-kinds.ts';
import { badRequest, type Status } from '../../../../kube/api/status.ts';
import { decodedObject } from '../../../../kube/schema/validation/decoded.ts';
import { type DecodeReport, metadataReport } from '../../../../kube/schema/validation/decode.ts';
import { apiVersionOf, isObject, type JsonObject, type KubeObject } from '../../../../kube/json/value.ts';

export interface CustomBody {
  readonly object: KubeObject;
  /** Paths of fields that the schema does not know. */
  readonly unknown: readonly string[];
}

/** What a version keeps of an object; the report when its metadata cannot be read. */
export function readCustomObject(object: KubeObject, resource: Resource): CustomBody | DecodeReport {
  const metadata: JsonObject = isObject(object.metadata) ? object.metadata : {};
  const report = metadataReport(metadata);
  if (report.error !== undefined) return report;
  const { version } = resource.custom as NonNullable<Resource['custom']>;
  const read = readCustomKinds().readCustomObject(object, version);
  const known = report.isLoose || report.unknownFields.length > 0;
  const kept = known ? decodedObject(metadata, schemaOf('meta/v1.ObjectMeta')) : metadata;
  return {
    object: { ...(read.object as KubeObject), metadata: kept },
    unknown: [...report.unknownFields, ...read.unknown].sort(),
  };
}

/** The refusal of a body that does not say what it is, or is of another version than the path. */
export function customTypeProblem(
  body: JsonObject,
  resource: Resource,
  refuse: (problem: string) => Status,
): Status | undefined {
  const { kind, apiVersion = '' } = body;
  if (typeof kind !== 'string' || kind === '')
    return refuse(`Object 'Kind' is missing in '${JSON.stringify(body)}'`);
  const expected = apiVersionOf(resource.group, resource.version);
  return apiVersion === expected
    ? undefined
    : badRequest(
        `the API version in the data (${String(apiVersion)}) does not match the expected API version (${expected})`,
      );
}
