/** Cluster DNS with CoreDNS. */
import { idleLoad, MB } from '../../os/catalogue.ts';
import { fixedResponse, listen } from '../../os/program-steps.ts';
import type { AddOn } from '../descriptor.ts';
import { createCorednsInContainer } from './coredns/in-container.ts';
import { COREDNS_IMAGE } from './image.ts';
import { clusterDnsObjects } from './manifests.ts';

export const dns: AddOn = {
  presets: {
    dns: {
      load: () => Promise.all([import('./manifests.ts'), import('./coredns/in-container.ts')]),
      manifests: () => clusterDnsObjects(),
    },
  },
  images: [
    {
      repository: 'registry.k8s.io/coredns/coredns',
      compressedInBytes: 22 * MB,
      newest: [1, 14],
      tags: ['v1.14.2'],
      entrypoint: ['/coredns'],
      cmd: [],
      shell: 'none',
    },
  ],
  preloadedImages: [COREDNS_IMAGE],
  programs: [
    {
      binary: 'coredns',
      idle: idleLoad(2, 17),
      start: () => ({
        steps: [
          listen(53),
          listen(9153),
          listen(8080, fixedResponse('OK')),
          listen(8181, fixedResponse('OK')),
        ],
        reads: ['/etc/coredns'],
      }),
      part: {
        kind: 'coredns',
        callsApi: true,
        create: (component, { apiserver }) => createCorednsInContainer(component, apiserver),
      },
    },
  ],
};
