/** The certificate that clients in the cluster check kube-apiserver by (--root-ca-file). */
export const CLUSTER_CA =
  '-----BEGIN CERTIFICATE-----\n(the model signs nothing)\n-----END CERTIFICATE-----\n';

/** Every namespace has it in this ConfigMap, with this annotation. */
export const ROOT_CA_CONFIG_MAP = 'kube-root-ca.crt';
export const ROOT_CA_ANNOTATIONS: Readonly<Record<string, string>> = {
  'kubernetes.io/description':
    'Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters.',
};
