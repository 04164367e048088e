/** Bodies that came over a real wire: their text becomes the value that the stages work on. Models runtime/serializer/{json,yaml}. */
import { utf8Bytes } from '../../../base/encoding/utf8.ts';
import { badRequest, type Status } from '../../../kube/api/status.ts';
import { readJson } from '../../../kube/json/json-text.ts';
import { parseManifest } from '../../../kube/manifest/manifest.ts';
import { jsonTypeOf } from '../../../kube/schema/validation/decode.ts';
import type { HttpRequest } from '../../wires/http.ts';

function valueOf(text: string, media: string): unknown {
  const read = readJson(text);
  if ('value' in read) return read.value;
  if (!media.endsWith('yaml')) return undefined;
  const manifest = parseManifest(text, 'body');
  return 'error' in manifest ? undefined : manifest.documents[0]?.value;
}

const isYaml = ({ text, contentType }: HttpRequest): boolean =>
  /^application\/yaml\s*(;|$)/.test(contentType) && 'problem' in readJson(text ?? '');

/** Why a YAML body is none, as its reader says it; undefined for JSON, and for what can be read. */
export function yamlProblem(request: HttpRequest): string | undefined {
  const manifest = isYaml(request) ? parseManifest(request.text ?? '', 'body') : undefined;
  if (manifest === undefined || !('error' in manifest)) return undefined;
  return manifest.error.message.replace(/^error parsing body: error converting YAML to JSON: /, '');
}

/** Keys that stand twice in one map of a YAML body; one complaint for all of them. */
export function yamlDuplicates(request: HttpRequest): readonly string[] {
  const manifest = isYaml(request) ? parseManifest(request.text ?? '', 'body') : undefined;
  const found = manifest && 'documents' in manifest ? (manifest.documents[0]?.duplicates ?? []) : [];
  const lines = found.map(({ message, valueLine }) => `\n  line ${valueLine}: ${message}`);
  return lines.length === 0 ? [] : [`yaml: unmarshal errors:${lines.join('')}`];
}

/** The request with its body read: null without one, undefined when the text is not what its type says. */
export function withBodyRead(request: HttpRequest): HttpRequest {
  const text = request.text ?? '';
  const media = (request.contentType.split(';', 1)[0] as string).trim();
  return { ...request, body: text === '' ? null : valueOf(text, media) };
}

const SHOWN_MAX_IN_BYTES = 30;

/** The beginning of a body as an error shows it: objects as text, anything else in hexadecimal. Models handlers/rest.go summarizeData. */
export function bodySummary(text: string): string {
  if (text === '') return '<empty>';
  const bytes = utf8Bytes(text);
  const more = bytes.length > SHOWN_MAX_IN_BYTES ? ' ...' : '';
  const first = bytes.slice(0, SHOWN_MAX_IN_BYTES);
  if (text.startsWith('{')) return `${more === '' ? text : String.fromCharCode(...first)}${more}`;
  return `${Array.from(first, (byte) => byte.toString(16).padStart(2, '0')).join('')}${more}`;
}

/** Why a body could not be read, in the decoder's words. */
export function bodyProblem(request: HttpRequest): string {
  const read = readJson(request.text ?? '');
  return 'problem' in read ? read.problem : '';
}

const KIND_STRUCT =
  'struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }';

/** The decoder's error for a body that is not an object. Models runtime/serializer/json SimpleMetaFactory. */
export function notAnObjectProblem(request: HttpRequest): string {
  const { body } = request;
  const problem =
    body === undefined || body === null || body === ''
      ? bodyProblem(request) || 'unexpected end of JSON input'
      : `json: cannot unmarshal ${jsonTypeOf(body)} into Go value of type ${KIND_STRUCT}`;
  return yamlProblem(request) ?? `couldn't get version/kind; json parse error: ${problem}`;
}

/** Models handlers/rest.go transformDecodeError for a body whose kind is unknown. */
export function unrecognizedBody(
  request: HttpRequest,
  kind: string,
  problem = notAnObjectProblem(request),
): Status {
  const text = request.text ?? (request.body === '' ? '' : undefined);
  const summary = text === undefined ? '' : ` (${bodySummary(text)})`;
  return badRequest(`the object provided is unrecognized (must be of type ${kind}): ${problem}${summary}`);
}
