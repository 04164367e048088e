/** What a control plane component does when the client certificate that it loaded at its start has expired. */
import { scanFlags } from '../../../base/getopt.ts';
import { lookupTable } from '../../../base/lookup.ts';
import { parseCertificate } from '../../../kube/api/x509.ts';
import { embeddedCertificate } from '../../../kube/kubeadm/kubeconfig-file.ts';
import { inodeOf } from '../../os/files/tree.ts';
import { stderr } from '../../os/program-steps.ts';
import type { Context } from '../../sim/part.ts';
import type { ComponentLaunch } from '../../wires/machine.ts';
import { fails, type Program, server } from './program.ts';

const SECOND_IN_US = 1_000_000;
/** No run lasts this long. */
const HORIZON_IN_US = 300 * 24 * 3600 * SECOND_IN_US;
const RENEW_DEADLINE_IN_US = 10 * SECOND_IN_US;

const leaseError = (name: string) =>
  `"Error retrieving lease lock" err="Unauthorized" lock="kube-system/${name}"`;

/** By component: the flag that names the certificate, and its behavior if it starts with an expired one. */
const CLIENTS: Readonly<Record<string, readonly [flag: string, start: () => Program]>> = lookupTable({
  'kube-apiserver': [
    'etcd-certfile',
    () =>
      fails([
        ...stderr(
          'grpc: addrConn.createTransport failed to connect to {Addr: "127.0.0.1:2379"}. Err: connection error: desc = "error reading server preface: remote error: tls: expired certificate"',
        ),
        { do: 'sleep', inUs: 20 * SECOND_IN_US },
        ...stderr('Error: context deadline exceeded'),
      ]),
  ],
  'kube-controller-manager': [
    'kubeconfig',
    () =>
      fails(
        stderr(
          '"command failed" err="unable to load configmap based request-header-client-ca-file: Unauthorized"',
        ),
      ),
  ],
  'kube-scheduler': [
    'kubeconfig',
    () =>
      server(
        ['Node', 'Pod'].flatMap((kind) =>
          stderr(`"Failed to watch" err="failed to list *v1.${kind}: Unauthorized" type="*v1.${kind}"`),
        ),
      ),
  ],
});

/** The program, changed so that it fails when its client certificate has expired. */
export function withCertificateExpiry(
  program: Program,
  { argv, disk }: ComponentLaunch,
  context: Context,
): Program {
  const name = argv[0]?.split('/').pop() ?? '';
  const [flag, startExpired] = CLIENTS[name] ?? [];
  if (startExpired === undefined || program.part === undefined) return program;
  const [, path = ''] = scanFlags(argv).findLast(([one]) => one === flag) ?? [];
  const { text } = inodeOf(disk.get(path) ?? '');
  const certificate = parseCertificate(flag === 'kubeconfig' ? embeddedCertificate(text) : text);
  if (certificate === undefined) return program;
  const leftInUs = (certificate.notAfter - context.epochSeconds) * SECOND_IN_US - context.nowUs;
  if (leftInUs <= 0) return startExpired();
  // etcd checks a certificate once for each connection, but the API server does so for every request.
  if (flag !== 'kubeconfig' || leftInUs > HORIZON_IN_US) return program;
  const { steps } = fails([
    ...program.steps,
    { do: 'sleep', inUs: leftInUs + RENEW_DEADLINE_IN_US },
    ...stderr(leaseError(name)),
    ...stderr('"Leaderelection lost"'),
  ]);
  return { ...program, steps };
}
