/** The kubeconfig files that kubeadm writes. Each has one cluster and at most one user. */
import { encodeBase64, textOfBase64 } from '../../base/encoding/base64.ts';

export interface KubeconfigFile {
  /** `https://HOST:PORT` */
  readonly server: string;
  /** PEM. */
  readonly ca: string;
  readonly user?: { readonly name: string; readonly fields: Readonly<Record<string, string>> };
}

export function kubeconfigText({ server, ca, user }: KubeconfigFile): string {
  const clusters = `apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: ${encodeBase64(ca)}
    server: ${server}`;
  if (user === undefined)
    return `${clusters}\n  name: ""\ncontexts: null\ncurrent-context: ""\nkind: Config\nusers: null\n`;
  const fields = Object.entries(user.fields).map(([key, value]) => `    ${key}: ${value}\n`);
  return `${clusters}
  name: kubernetes
contexts:
- context:
    cluster: kubernetes
    user: ${user.name}
  name: ${user.name}@kubernetes
current-context: ${user.name}@kubernetes
kind: Config
users:
- name: ${user.name}
  user:
${fields.join('')}`;
}

/** The first value of a field, such as `server`, wherever it is nested. */
export function kubeconfigField(text: string, field: string): string | undefined {
  const line = text.split('\n').find((one) => one.trimStart().startsWith(`${field}:`));
  return line
    ?.slice(line.indexOf(':') + 1)
    .trim()
    .replace(/^["']|["']$/g, '');
}

export const caOfKubeconfig = (text: string): string =>
  textOfBase64(kubeconfigField(text, 'certificate-authority-data') ?? '');

/** The PEM certificate that is embedded in a kubeconfig. Empty if there is none. */
export const embeddedCertificate = (text: string): string =>
  textOfBase64(kubeconfigField(text, 'client-certificate-data') ?? '');

export const withEmbeddedCertificate = (text: string, certificate: string): string =>
  text.replace(/(client-certificate-data:).*/, `$1 ${encodeBase64(certificate)}`);
