/** In its own file because the descriptor needs it before the manifests are loaded. */
export const COREDNS_IMAGE = 'registry.k8s.io/coredns/coredns:v1.14.2';
