/** Distinguishes the `ingress` add-on, which also implements the Gateway API, from other installs of the image. */
import type { Pod } from '../../../../kube/types/pod.ts';

export const BUILT_IN_LABELS = {
  'app.kubernetes.io/component': 'controller',
  'app.kubernetes.io/instance': 'ingress-nginx',
  'app.kubernetes.io/name': 'ingress-nginx',
};

/**
 * A flag of its own would change the add-on's Pod names, which saved runs refer to. Upstream uses the same labels,
 * but its chart adds `helm.sh/chart` and its static manifests set LD_PRELOAD.
 */
export function isBuiltIn(pod: Pod | null): boolean {
  if (pod === null) return false;
  const { labels = {} } = pod.metadata;
  return (
    Object.entries(BUILT_IN_LABELS).every(([key, value]) => labels[key] === value) &&
    labels['helm.sh/chart'] === undefined &&
    !pod.spec.containers.some(({ env }) => env?.some(({ name }) => name === 'LD_PRELOAD'))
  );
}
