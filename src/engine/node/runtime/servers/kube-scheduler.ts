/** Starts kube-scheduler in an ordinary Pod, as a second scheduler. */
import { claimsOf } from '../../../../kube/api/service-account-token.ts';
import { parseCertificate } from '../../../../kube/api/x509.ts';
import { embeddedCertificate } from '../../../../kube/kubeadm/kubeconfig-file.ts';
import { OPTION_FLAGS } from '../../../../scheduling/config/load.ts';
import { klogPrefix } from '../../../os/http-servers/http-text.ts';
import { NO_CONFIGURATION, readKubeconfig } from '../../../os/kubeconfig-file.ts';
import { fixedResponse, listen, stderr } from '../../../os/program-steps.ts';
import { TOKEN_FILE } from '../../../os/service-account.ts';
import { flagsOf, usageError } from '../component-flags.ts';
import { fails, ignoredSettings, type Program, server } from '../program.ts';
import { readSchedulerOptions } from '../scheduler-options.ts';
import { fileSystemOf, type Launch, readIfThere } from './launch.ts';

const NAME = 'kube-scheduler';
const SIMULATED_FLAGS = new Set([...OPTION_FLAGS, 'bind-address', 'secure-port']);

interface Failure {
  readonly error?: string;
  readonly notice?: string;
}

function exits({ nowEpochSeconds }: Launch, { error, notice }: Failure): Program {
  const prefix = klogPrefix({ nowUs: 0, epochSeconds: nowEpochSeconds }, 'run.go:72', 'E');
  return fails([
    ...(error ? stderr(`${prefix} "command failed" err=${JSON.stringify(error)}`) : []),
    ...(notice ? stderr(`(Kube Orrery: ${notice})`) : []),
  ]);
}

/** Without a kubeconfig, it is the Pod's ServiceAccount. */
function userOf(launch: Launch, kubeconfig: string): string | Failure {
  const own = fileSystemOf(launch);
  if (kubeconfig === '')
    return claimsOf(readIfThere(own, TOKEN_FILE) ?? '')?.sub ?? { error: NO_CONFIGURATION };
  const files = readIfThere(own, kubeconfig) ? own : (launch.machineFiles?.() ?? own);
  const found = readKubeconfig(files, kubeconfig);
  if ('error' in found) return found;
  const certificate = parseCertificate(embeddedCertificate(readIfThere(files, kubeconfig) ?? ''));
  return (
    certificate?.subject.CN[0] ?? {
      notice: 'a kubeconfig without client-certificate-data is not simulated',
    }
  );
}

export function kubeScheduler(launch: Launch): Program {
  const args = launch.argv.slice(1);
  const misused = usageError(NAME, args);
  if (misused !== undefined) return misused;
  if (!launch.isPid1)
    return exits(launch, {
      notice: "kube-scheduler is simulated only as a container's main process; start it with exec",
    });
  const flags = flagsOf(args);
  const loaded = readSchedulerOptions(flags, fileSystemOf(launch));
  if ('error' in loaded) return exits(launch, loaded);
  const user = userOf(launch, loaded.kubeconfig);
  if (typeof user !== 'string') return exits(launch, user);
  const ignoredFlags = [...flags.keys()]
    .filter((flag) => !SIMULATED_FLAGS.has(flag))
    .map((flag) => `--${flag}`);
  const port = Number(flags.get('secure-port') ?? 10_259);
  const steps = [
    ...ignoredSettings(NAME, [...ignoredFlags, ...loaded.ignored]),
    ...(port > 0 ? [listen(port, fixedResponse('ok'), 'tls')] : []),
  ];
  return {
    ...server(steps),
    isGraceful: true,
    whole: { kind: NAME, reads: [] },
    options: { ...loaded.options, user },
  };
}
