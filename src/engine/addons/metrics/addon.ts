/** The resource metrics API with metrics-server. */
import { idleLoad, MB } from '../../os/catalogue.ts';
import { fixedResponse, listen, valueOfFlag, logNotSimulated } from '../../os/program-steps.ts';
import type { AddOn } from '../descriptor.ts';
import { metricsAddOnObjects } from './manifests.ts';
import { createMetricsServerInContainer } from './metrics-server/in-container.ts';

const load = () => Promise.all([import('./manifests.ts'), import('./metrics-server/in-container.ts')]);

export const metrics: AddOn = {
  presets: {
    metrics: { load, manifests: () => metricsAddOnObjects() },
    // Has its two samples, and so answers `kubectl top`, by the time the page shows the cluster.
    'fast-metrics': { load, manifests: () => metricsAddOnObjects('fast') },
  },
  images: [
    {
      repository: 'registry.k8s.io/metrics-server/metrics-server',
      compressedInBytes: 21 * MB,
      newest: [0, 9],
      tags: ['v0.9.0'],
      entrypoint: ['/metrics-server'],
      cmd: [],
      shell: 'none',
    },
  ],
  programs: [
    {
      binary: 'metrics-server',
      idle: idleLoad(4, 21),
      start: (argv) => ({
        steps: [
          ...logNotSimulated(),
          listen(Number(valueOfFlag(argv, '--secure-port')) || 443, fixedResponse('ok'), 'tls'),
        ],
      }),
      part: {
        kind: 'metrics-server',
        callsApi: true,
        create: (component, { apiserver, kubelets, nodes }) =>
          createMetricsServerInContainer(
            component,
            apiserver,
            kubelets,
            nodes.map(({ name }) => `kubelet/${name}`),
          ),
      },
    },
  ],
};
