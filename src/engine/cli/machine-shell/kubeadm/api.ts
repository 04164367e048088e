/** kubeadm's requests to the API server, and the configuration that it keeps there. */
import { must } from '../../../../base/assert.ts';
import { flagValue, type Flags } from '../../../../base/getopt.ts';
import { isObject, type JsonObject, type KubeObject } from '../../../../kube/json/value.ts';
import { embeddedCertificate, kubeconfigField } from '../../../../kube/kubeadm/kubeconfig-file.ts';
import { KUBERNETES_DIRECTORY } from '../../../../kube/kubeadm/pki.ts';
import { parseManifest } from '../../../../kube/manifest/manifest.ts';
import { connectionErrorOf } from '../../../os/kubeconfig-file.ts';
import { absolute } from '../../../os/files/paths.ts';
import { type HttpRequest, type HttpResponse, uriOf } from '../../../wires/http.ts';
import { ask, type ProgramContext, ProgramError, sleep, type Subroutine } from '../program.ts';
import { versionOf, wrapped } from './command.ts';
import { readFile, say } from './host.ts';

export const ADMIN_KUBECONFIG = `${KUBERNETES_DIRECTORY}/admin.conf`;
export const KUBELET_KUBECONFIG = `${KUBERNETES_DIRECTORY}/kubelet.conf`;
export const SYSTEM = '/api/v1/namespaces/kube-system';

const TIMEOUT_IN_US = 10_000_000;
const SECOND_IN_US = 1_000_000;
const RETRIES_MAX = 10;

export interface Client {
  readonly context: ProgramContext;
  /** `HOST:PORT` */
  readonly endpoint: string;
  readonly credential: string;
  readonly version: string;
  /** The text of the file that it was made from. */
  readonly kubeconfig: string;
}

export class ApiError extends ProgramError {
  readonly code: number;
  constructor(code: number, message: string) {
    super(message);
    this.code = code;
  }
}

const NO_RESPONSE = {
  refused: 'connect: connection refused',
  broken: 'read: connection reset by peer',
  late: 'i/o timeout',
};

function* send(
  client: Client,
  method: HttpRequest['method'],
  uri: string,
  sent: unknown,
): Subroutine<HttpResponse> {
  const { endpoint, credential, version } = client;
  const failure = (why: string) =>
    new ApiError(0, `${method[0]}${method.slice(1).toLowerCase()} "https://${endpoint}${uri}": ${why}`);
  const { apiserver, addresses } = must(
    client.context.machine.cluster,
    'kubeadm runs only in a kubeadm cluster',
  );
  const unreachable = connectionErrorOf(`https://${endpoint}`, addresses);
  if (unreachable !== undefined) throw failure(unreachable);
  const [path = '', parameter] = uri.split('?');
  const body: Omit<HttpRequest, 'id'> = {
    kind: 'request',
    method,
    path,
    query: parameter === undefined ? [] : [[parameter.replace(/=.*/, ''), parameter.replace(/.*?=/, '')]],
    contentType: sent === null ? '' : 'application/json',
    accept: 'application/json',
    userAgent: `kubeadm/${version}`,
    credential,
    kubectlCommand: '',
    body: sent,
  };
  const heard = yield* ask(
    { to: apiserver, wire: 'http', verb: method, label: uriOf(body), body },
    TIMEOUT_IN_US,
  );
  if (heard.kind !== 'message') throw failure(`dial tcp ${endpoint}: ${NO_RESPONSE[heard.kind]}`);
  const response = heard.body as HttpResponse;
  if (response.tlsError !== undefined) throw failure(response.tlsError);
  return response;
}

/** Returns the response's body. Throws ApiError. `uri` may have one query parameter, which is not encoded. */
export function* request<T = KubeObject>(
  client: Client,
  method: HttpRequest['method'],
  uri: string,
  sent: unknown = null,
): Subroutine<T> {
  let response = yield* send(client, method, uri, sent);
  for (let retries = 0; response.code === 429 && retries < RETRIES_MAX; retries += 1) {
    yield* sleep(SECOND_IN_US);
    response = yield* send(client, method, uri, sent);
  }
  const { code, body } = response;
  if (code < 300) return body as T;
  throw new ApiError(code, isObject(body) ? String(body['message']) : String(body));
}

/** The result of `steps`, or the error that it has thrown. */
export function* attempt<T>(steps: Subroutine<T>): Subroutine<T | ProgramError> {
  try {
    return yield* steps;
  } catch (error) {
    if (error instanceof ProgramError) return error;
    throw error;
  }
}

/** Repeats `steps` every second until it succeeds. Throws its last error. */
export function* poll<T>(seconds: number, steps: () => Subroutine<T>): Subroutine<T> {
  let deadlineUs: number | undefined;
  for (;;) {
    const result = yield* attempt(steps());
    if (!(result instanceof ProgramError)) return result;
    const nowUs = yield* sleep(SECOND_IN_US);
    deadlineUs ??= nowUs + (seconds - 1) * SECOND_IN_US;
    if (nowUs >= deadlineUs) throw result;
  }
}

export function clientOf(context: ProgramContext, flags: Flags, fallback = ADMIN_KUBECONFIG): Client {
  const path = absolute(flagValue(flags, 'kubeconfig') ?? fallback, context.cwd);
  const text = readFile(context, path);
  if (text === undefined)
    throw new ProgramError(`failed to load admin kubeconfig: open ${path}: no such file or directory`);
  const server = kubeconfigField(text, 'server');
  if (server === undefined)
    throw new ProgramError(
      'failed to create API client configuration from kubeconfig: invalid configuration: no configuration has been provided',
    );
  const file = kubeconfigField(text, 'client-certificate');
  const certificate = file === undefined ? embeddedCertificate(text) : (readFile(context, file) ?? '');
  // Any other text would be taken for a user name.
  const credential = certificate.startsWith('-----BEGIN') ? certificate : '';
  return {
    context,
    endpoint: server.replace('https://', ''),
    credential,
    version: versionOf(context, 'kubeadm'),
    kubeconfig: text,
  };
}

export type ConfigMap = KubeObject & { readonly data?: Readonly<Record<string, string>> };

export function* getConfigMap(client: Client, name: string): Subroutine<ConfigMap> {
  return yield* wrapped(
    'failed to get config map',
    request<ConfigMap>(client, 'GET', `${SYSTEM}/configmaps/${name}`),
  );
}

/** The ClusterConfiguration among the documents of a text. Empty if there is none. */
export function parseConfiguration(text: string): JsonObject {
  const manifest = parseManifest(text);
  if (!('documents' in manifest))
    throw new ProgramError(`failed to decode cluster configuration data: ${manifest.error.message}`);
  return manifest.documents.find(({ value }) => value['kind'] === 'ClusterConfiguration')?.value ?? {};
}

export function* fetchConfiguration(client: Client, prefix: string): Subroutine<JsonObject> {
  yield* say(
    `[${prefix}] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...`,
    `[${prefix}] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.`,
  );
  const { data } = yield* getConfigMap(client, 'kubeadm-config');
  const text = data?.['ClusterConfiguration'];
  if (text === undefined)
    throw new ProgramError(
      'unexpected error when reading kubeadm-config ConfigMap: ClusterConfiguration key value pair missing',
    );
  return parseConfiguration(text);
}
