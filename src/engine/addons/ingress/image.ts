/** In their own file because the descriptor needs them before the manifests are loaded. */
export const INGRESS_VERSION = '1.15.1';
export const INGRESS_IMAGE = `registry.k8s.io/ingress-nginx/controller:v${INGRESS_VERSION}`;
