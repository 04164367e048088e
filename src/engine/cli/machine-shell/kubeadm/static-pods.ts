/** Upgrades the control plane's static Pods one at a time. Models kubeadm phases/upgrade/staticpods.go. */
import { lookupTable } from '../../../../base/lookup.ts';
import { KUBERNETES_DIRECTORY, MANAGED_CERTIFICATES } from '../../../../kube/kubeadm/pki.ts';
import { formatSeconds } from '../../../../kube/notation/time.ts';
import { isPodReady } from '../../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { type ProgramContext, ProgramError, sleep, type Subroutine } from '../program.ts';
import { attempt, type Client, poll, request, SYSTEM } from './api.ts';
import { renewCertificate } from './certs.ts';
import { nowOf } from './command.ts';
import { readFile, say, writeFiles } from './host.ts';

export const COMPONENTS: readonly string[] = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];
const TIMEOUT_IN_SECONDS = 300;
const SETTLE_IN_US = 3_000_000;

/** The names of the certificates that are renewed along with each component. */
const CERTIFICATES: Readonly<Record<string, RegExp>> = lookupTable({
  etcd: /^etcd-/,
  'kube-apiserver': /^(apiserver|front-proxy)/,
  'kube-controller-manager': /^controller-manager/,
  'kube-scheduler': /^scheduler/,
  admin: /admin/,
});

export interface Upgrade {
  readonly client: Client;
  readonly version: string;
  /** Undefined with `--certificate-renewal=false`. */
  readonly validityInSeconds: number | undefined;
}

export const manifestPath = (component: string): string =>
  `${KUBERNETES_DIRECTORY}/manifests/${component}.yaml`;

export const tagOf = ({ spec }: Pod): string => spec.containers[0]?.image?.split(':').at(-1) ?? '';

export const backupDirectory = (context: ProgramContext, name: string): string =>
  `${KUBERNETES_DIRECTORY}/tmp/${name}-${formatSeconds(nowOf(context)).slice(0, -1).replace(/[T:]/g, '-')}`;

function* renewFor(component: string, { client, validityInSeconds }: Upgrade): Subroutine<void> {
  if (validityInSeconds === undefined) return;
  for (const certificate of MANAGED_CERTIFICATES.filter(({ name }) => CERTIFICATES[component]?.test(name))) {
    yield* say(`[upgrade/staticpods] Renewing ${certificate.name} certificate`);
    yield* renewCertificate(client.context, certificate, validityInSeconds);
  }
}

function* checkMirrorPod(component: string, { client, version }: Upgrade): Subroutine<void> {
  const { name } = client.context.machine;
  const get = () => request<Pod>(client, 'GET', `${SYSTEM}/pods/${component}-${name}`);
  const isUp = (pod: Pod) => tagOf(pod) === version && isPodReady(pod);
  if (isUp(yield* get())) {
    // The model's static Pods have no probes, so one that crashes is ready for a moment.
    yield* sleep(SETTLE_IN_US);
    if (isUp(yield* get())) return;
  }
  throw new ProgramError(
    `static Pod hash for component ${component} on Node ${name} did not change after 5m0s`,
  );
}

/** Adds the old manifest to `replaced`, for a rollback. */
function* upgradeComponent(
  component: string,
  upgrade: Upgrade,
  replaced: Record<string, string>,
): Subroutine<void> {
  const path = manifestPath(component);
  const old = readFile(upgrade.client.context, path);
  if (old === undefined)
    throw new ProgramError(`failed to read manifest for "${path}": open ${path}: no such file or directory`);
  const manifest = old.replace(/^(\s*(?:- )?image: \S+:)\S+$/m, `$1${upgrade.version}`);
  yield* say(`[upgrade/staticpods] Preparing for "${component}" upgrade`);
  if (manifest === old)
    return yield* say(
      `[upgrade/staticpods] Current and new manifests of ${component} are equal, skipping upgrade`,
    );
  yield* renewFor(component, upgrade);
  const backup = `${backupDirectory(upgrade.client.context, 'kubeadm-backup-manifests')}/${component}.yaml`;
  replaced[path] = old;
  yield* writeFiles({ [backup]: old, [path]: manifest });
  yield* say(
    `[upgrade/staticpods] Moving new manifest to "${path}" and backing up old manifest to "${backup}"`,
    '[upgrade/staticpods] Waiting for the kubelet to restart the component',
    '[upgrade/staticpods] This can take up to 5m0s',
  );
  yield* poll(TIMEOUT_IN_SECONDS, () => checkMirrorPod(component, upgrade));
  yield* say(`[upgrade/staticpods] Component "${component}" upgraded successfully!`);
}

export function* upgradeStaticPods(upgrade: Upgrade): Subroutine<void> {
  yield* say('[upgrade/staticpods] Preparing for "etcd" upgrade');
  yield* renewFor('etcd', upgrade);
  yield* say('[upgrade/staticpods] Current and new manifests of etcd are equal, skipping upgrade');
  const replaced: Record<string, string> = {};
  for (const component of COMPONENTS) {
    const failure = yield* attempt(upgradeComponent(component, upgrade, replaced));
    if (!(failure instanceof ProgramError)) continue;
    yield* writeFiles(replaced);
    throw new ProgramError(
      `couldn't upgrade control plane. kubeadm has tried to recover everything into the earlier state. Errors faced: ${failure.message}`,
    );
  }
  yield* renewFor('admin', upgrade);
  yield* say('[upgrade/control-plane] The control plane instance for this node was successfully upgraded!');
}
