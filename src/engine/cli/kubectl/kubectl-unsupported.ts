/**
 * Commands and flags of the real kubectl that are not simulated yet. They are reported as unsupported, not as
 * typos.
 */
import { lookupTable } from '../../../base/lookup.ts';

/** Commands of the real kubectl that are not simulated yet, each with the nearest line that is; empty if none comes near. */
export const UNSUPPORTED_COMMANDS: Readonly<Record<string, string>> = lookupTable({
  alpha: '',
  completion: '',
  kuberc: 'kubectl config view',
  options: 'kubectl help',
  plugin: '',
  proxy: 'kubectl get --raw PATH',
  'apply edit-last-applied': 'kubectl apply -f FILE',
  'apply set-last-applied': 'kubectl apply -f FILE',
  'apply view-last-applied': 'kubectl get TYPE NAME -o yaml',
  'auth reconcile': 'kubectl apply -f FILE',
  'cluster-info dump': 'kubectl cluster-info',
  'config delete-cluster': 'kubectl config view',
  'config set': 'kubectl config set-context --current --namespace=NAME',
  'config set-cluster': 'kubectl config set-context NAME',
  'config unset': 'kubectl config set-context --current --namespace=',
});

/** Flags of the real kubectl that are not simulated yet, long names and letters, by command. */
const FLAGS_NOT_YET: Readonly<Record<string, string>> = lookupTable({
  'api-resources': 'show-managed-fields',
  apply: 'all cascade force grace-period openapi-patch prune prune-allowlist subresource timeout wait',
  'config set-context': 'namespace n',
  'config set-credentials':
    'auth-provider auth-provider-arg exec-api-version exec-arg exec-command exec-env exec-interactive-mode exec-provide-cluster-info',
  'config view': 'merge show-managed-fields',
  cp: 'retries',
  create: 'edit raw windows-line-endings',
  'create configmap': 'append-hash',
  'create secret generic': 'append-hash',
  'create secret tls': 'append-hash',
  'create secret docker-registry': 'append-hash',
  debug: 'custom filename f',
  delete: 'interactive i raw timeout',
  diff: 'concurrency force-conflicts prune prune-allowlist server-side show-managed-fields show-secrets',
  drain: 'skip-wait-for-delete-timeout',
  edit: 'field-manager o output output-patch save-config show-managed-fields subresource validate windows-line-endings',
  attach: 'detach-keys',
  events: 'chunk-size watch w',
  exec: 'filename f',
  get: 'output-watch-events server-print',
  patch: 'local',
  replace: 'raw subresource timeout',
  'rollout status': 'revision',
  run: 'cascade detach-keys filename f force grace-period recursive R timeout wait',
  scale: 'resource-version timeout',
  'set env': 'resolve',
  'set selector': 'resource-version',
  taint: 'validate',
  'top node': 'show-capacity show-swap use-protocol-buffers',
  'top pod': 'show-swap sum use-protocol-buffers',
  wait: 'local',
});

/** Flags that every command takes, or many do. */
const ANYWHERE_NOT_YET =
  'allow-missing-template-keys as-user-extra cache-dir certificate-authority client-certificate client-key cluster disable-compression insecure-skip-tls-verify k kubeconfig kuberc kustomize log-flush-frequency match-server-version password profile profile-output s server template tls-server-name username vmodule warnings-as-errors';

/** Whether the real command knows a flag that the simulated one does not. */
export function isUnsupportedFlag(command: string, name: string): boolean {
  return `${FLAGS_NOT_YET[command] ?? ''} ${ANYWHERE_NOT_YET}`.split(' ').includes(name);
}
