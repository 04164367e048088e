/** `create` and `patch`, as generators of API requests and log entries. Models cmd and pkg/k8s/k8s.go. */
import { encodeBase64 } from '../../../../base/encoding/base64.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { Secret } from '../../../../kube/types/config.ts';
import type { Webhook } from '../../../../kube/types/webhook.ts';
import type { RequestSpec } from '../../../client-go/client.ts';
import { TOKEN_FILE } from '../../../os/service-account.ts';
import type { ServerConfig } from '../../../wires/program.ts';
import { generateCertificates } from './certificates.ts';
import type { Flags } from './flags.ts';
import { type LogEntry, verbosityOf } from './log.ts';

export interface Reply {
  readonly code?: number;
  readonly body?: unknown;
  readonly error?: string;
}

/** A fatal entry ends the process, so the generator is not resumed after it. */
type Script<T = void> = Generator<LogEntry | Omit<RequestSpec, 'purpose'>, T, Reply>;

const info = (source: string, msg: string, err?: string): LogEntry => ({ level: 'info', source, msg, err });
const fatal = (source: string, msg: string, err?: string): LogEntry => ({ level: 'fatal', source, msg, err });
const invalidPatch = (msg: string) => fatal('cmd/patch.go:106', msg);

const secretsPath = ({ namespace }: Flags) => `/api/v1/namespaces/${namespace}/secrets`;

/** The CA in base64. Undefined if the Secret does not exist. */
function* readCa(flags: Flags): Script<string | undefined> {
  const { code, body, error } = yield {
    method: 'GET',
    path: `${secretsPath(flags)}/${flags['secret-name']}`,
  };
  if (code === 404) {
    yield info('k8s/k8s.go:229', 'no secret found', error);
    return undefined;
  }
  if (error !== undefined) yield fatal('k8s/k8s.go:232', 'error getting secret', error);
  const ca = (body as Secret).data?.['ca'];
  if (ca === undefined) yield fatal('k8s/k8s.go:237', "got secret, but it did not contain a 'ca' key");
  return ca;
}

function* create(flags: Flags, seed: string, nowInSeconds: number): Script {
  if ((yield* readCa(flags)) !== undefined) {
    yield info('cmd/create.go:33', 'secret already exists');
    return;
  }
  yield info('cmd/create.go:28', 'creating new secret');
  const { ca, cert, key } = generateCertificates(flags.host.split(','), seed, nowInSeconds);
  const data = {
    ca: encodeBase64(ca),
    [flags['cert-name']]: encodeBase64(cert),
    [flags['key-name']]: encodeBase64(key),
  };
  const body = { apiVersion: 'v1', kind: 'Secret', metadata: { name: flags['secret-name'] }, data };
  const { error } = yield { method: 'POST', path: secretsPath(flags), body };
  if (error !== undefined) yield fatal('k8s/k8s.go:256', 'failed creating secret', error);
}

/** Reads an object and writes it back with the fields that `change` returns. */
function* update(path: string, what: string, change: (object: KubeObject) => object): Script {
  const read = yield { method: 'GET', path };
  if (read.error !== undefined) yield fatal('cmd/patch.go:103', `failed getting ${what}`, read.error);
  const object = read.body as KubeObject;
  const { error } = yield { method: 'PUT', path, body: { ...object, ...change(object) } };
  if (error !== undefined) yield fatal('cmd/patch.go:103', `failed patching ${what}`, error);
}

function* patchApiService(name: string, caBundle: string | undefined): Script {
  const what = `APIService "${name}"`;
  for (const line of [59, 81]) yield info(`k8s/k8s.go:${line}`, `patching ${what}`);
  yield* update(`/apis/apiregistration.k8s.io/v1/apiservices/${name}`, what, (object) => {
    const { insecureSkipTLSVerify: _, ...spec } = object['spec'] as Record<string, unknown>;
    return { spec: { ...spec, caBundle } };
  });
}

function* patch(flags: Flags): Script {
  const { 'webhook-name': name, 'apiservice-name': apiService, 'patch-failure-policy': policy } = flags;
  const types = (['validating', 'mutating'] as const).filter((type) => flags[`patch-${type}`]);
  if (types.length === 0 && apiService === '')
    yield invalidPatch(
      'patch-validating=false, patch-mutating=false. You must patch at least one kind of webhook, otherwise this command is a no-op',
    );
  if (!['', 'Ignore', 'Fail'].includes(policy))
    yield invalidPatch(`patch-failure-policy ${policy} is not valid`);
  // Upstream accepts Ignore but does not apply it.
  const failurePolicy = policy === 'Fail' ? policy : '';
  const caBundle = yield* readCa(flags);
  if (caBundle === undefined)
    yield invalidPatch(`no secret with '${flags['secret-name']}' in '${flags.namespace}'`);
  const hasWebhooks = name !== '' && types.length > 0;
  if (!hasWebhooks && failurePolicy !== '')
    yield invalidPatch('failurePolicy specified, but no webhook will be patched');
  if (apiService !== '') yield* patchApiService(apiService, caBundle);
  if (!hasWebhooks) return;
  const chosen = `mutating=${flags['patch-mutating']}, validating=${flags['patch-validating']}`;
  yield info(
    'k8s/k8s.go:118',
    `patching webhook configurations '${name}' ${chosen}, failurePolicy=${failurePolicy}`,
  );
  const change = (object: KubeObject) => ({
    webhooks: ((object['webhooks'] ?? []) as readonly Webhook[]).map((hook) => ({
      ...hook,
      clientConfig: { ...hook.clientConfig, caBundle },
      ...(failurePolicy !== '' && { failurePolicy }),
    })),
  });
  for (const type of types)
    yield* update(
      `/apis/admissionregistration.k8s.io/v1/${type}webhookconfigurations/${name}`,
      `${type} webhook`,
      change,
    );
  yield info('k8s/k8s.go:138', 'Patched hook(s)');
}

export function* runCommand(
  flags: Flags,
  { files, containerId }: ServerConfig,
  nowInSeconds: number,
): Script {
  const { 'log-level': level, 'log-format': format } = flags;
  if (verbosityOf(level) < 0)
    yield fatal('cmd/root.go:63', 'Invalid error level', `not a valid logrus Level: "${level}"`);
  if (format !== 'json' && format !== 'text') yield fatal('cmd/root.go:82', `invalid log format '${format}'`);
  if (flags.kubeconfig !== '') yield fatal('kube-orrery', '--kubeconfig is not simulated');
  if (files[TOKEN_FILE] === undefined)
    yield fatal(
      'cmd/root.go:89',
      'error building kubernetes config',
      `open ${TOKEN_FILE}: no such file or directory`,
    );
  yield* flags.command === 'create' ? create(flags, containerId, nowInSeconds) : patch(flags);
}
