/** The cluster of the first page: three nodes that differ, and a Pod for which the choice matters. */

export const FIRST_POD_KEY = 'pods/default/web';

function podManifest(name: string, cpu: number, memoryInGi: number, image: string, node = ''): string {
  return `apiVersion: v1
kind: Pod
metadata:
  name: ${name}
  labels:
    app: ${name}
spec:${node === '' ? '' : `\n  nodeName: ${node}`}
  containers:
    - name: ${name}
      image: ${image}
      resources:
        requests:
          cpu: ${cpu}
          memory: ${memoryInGi}Gi
`;
}

/** The sample apps only take up room. */
const IDLE_IMAGE = 'registry.k8s.io/pause:3.10';

/** node-1 is too full, and node-3 has more room than node-2. */
export const FIRST_POD = {
  preset: 'standard',
  setup: 'kubectl apply -f apps.yaml',
  line: 'kubectl apply -f web.yaml',
  files: {
    'apps.yaml': [
      podManifest('db', 2, 4, IDLE_IMAGE, 'node-1'),
      podManifest('auth', 1, 1, IDLE_IMAGE, 'node-1'),
      podManifest('cache', 1, 4, IDLE_IMAGE, 'node-2'),
      podManifest('api', 1, 1, IDLE_IMAGE, 'node-2'),
      podManifest('log', 0.5, 1, IDLE_IMAGE, 'node-3'),
    ].join('---\n'),
    'web.yaml': podManifest('web', 1.5, 1, 'nginx:1.27'),
  },
} as const;
