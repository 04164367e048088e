/** The kubeconfig that the terminal starts with. */
import { encodeBase64 } from '../../../base/encoding/base64.ts';
import { CLUSTER_CA } from '../../../kube/api/cluster-ca.ts';
import { createPrivateKey } from '../../../kube/api/private-key.ts';
import { createRequest } from '../../../kube/api/x509.ts';
import { caCertificate, issueBy } from '../../../kube/kubeadm/pki.ts';
import { KUBECONFIG } from '../../../protocol/kubeconfig.ts';
import { SERVER } from './kubeconfig.ts';
import type { ClusterAccess, Kubeconfig, KubectlConfig } from './types.ts';

const ADMIN = { commonName: KUBECONFIG.user, organization: 'kubeadm:cluster-admins' };
const KEY_SEED = 'terminal/admin';

type Credentials = Pick<ClusterAccess, 'adminCertificate'> & Record<'kubeadmCa' | 'key', string>;

/** Every command needs them, and they depend only on when the run begins. */
let last: (Credentials & { readonly epochSeconds: number }) | undefined;

export function adminCredentialsAt(epochSeconds: number): Credentials {
  if (last?.epochSeconds !== epochSeconds)
    last = {
      epochSeconds,
      adminCertificate: issueBy('ca', createRequest(ADMIN, KEY_SEED), ['client auth'], epochSeconds),
      kubeadmCa: caCertificate('ca', epochSeconds),
      key: createPrivateKey(KEY_SEED, 'pkcs1'),
    };
  return last;
}

/** As kubeadm writes it. With several clusters, it has a context for each. */
export function adminKubeconfigOf(
  { user = ADMIN.commonName, contexts, kubeadmControlPlanes }: KubectlConfig,
  epochSeconds: number,
): Kubeconfig {
  const { adminCertificate, kubeadmCa, key } = adminCredentialsAt(epochSeconds);
  const all = contexts?.map(({ name, server }) => ({
    name,
    server,
    cluster: name,
    user: `${name}-admin`,
  })) ?? [{ name: `${user}@kubernetes`, server: SERVER, cluster: 'kubernetes', user }];
  const ca = encodeBase64(kubeadmControlPlanes === undefined ? CLUSTER_CA : kubeadmCa);
  const fields = {
    'client-certificate-data': encodeBase64(adminCertificate),
    'client-key-data': encodeBase64(key),
  };
  return {
    currentContext: all[0]?.name ?? '',
    contexts: all.map((one) => ({ name: one.name, cluster: one.cluster, user: one.user, namespace: '' })),
    clusters: all.map(({ cluster: name, server }) => ({
      name,
      fields: { 'certificate-authority-data': ca, server: `https://${server}` },
    })),
    users: all.map(({ user: name }) => ({ name, fields })),
  };
}
