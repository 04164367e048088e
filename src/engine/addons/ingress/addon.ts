/** Ingress and the Gateway API with ingress-nginx. */
import type { Ingress } from '../../../kube/types/network.ts';
import { idleLoad, MB } from '../../os/catalogue.ts';
import { fixedResponse, listen, logNotSimulated } from '../../os/program-steps.ts';
import type { AddOn } from '../descriptor.ts';
import { createCertgen } from './certgen/certgen.ts';
import { INGRESS_IMAGE } from './image.ts';
import { builtInDenialOf } from './ingress-nginx/admission.ts';
import { createIngressInContainer } from './ingress-nginx/in-container.ts';
import { ingressAddOnObjects } from './manifests.ts';

export const ingress: AddOn = {
  presets: {
    ingress: {
      load: () =>
        Promise.all([
          import('./manifests.ts'),
          import('./ingress-nginx/in-container.ts'),
          import('./ingress-nginx/admission.ts'),
        ]),
      manifests: () => ingressAddOnObjects(),
    },
  },
  images: ['registry.k8s.io', 'k8s.gcr.io'].map((registry) => ({
    repository: `${registry}/ingress-nginx/kube-webhook-certgen`,
    compressedInBytes: 27 * MB,
    newest: [1, 6],
    tags: [
      'v20220916-gd32f8c343',
      'v20221220-controller-v1.5.1-58-g787ea74b6',
      'v20230312-helm-chart-4.5.2-28-g66a760794',
      'v20230407',
      'v20231011-8b53cabe0',
      'v20231226-1a7112e06',
    ],
    entrypoint: ['/kube-webhook-certgen'],
    cmd: [],
    shell: 'none',
    user: '65532',
  })),
  denialOf: (object, objectsOf) =>
    object.kind === 'Ingress' && object.apiVersion === 'networking.k8s.io/v1'
      ? builtInDenialOf(object as Ingress, objectsOf)
      : undefined,
  preloadedImages: [INGRESS_IMAGE],
  programs: [
    {
      binary: 'nginx-ingress-controller',
      idle: idleLoad(2, 88),
      start: () => ({
        steps: [...logNotSimulated(), listen(80), listen(443), listen(10_254, fixedResponse('ok'))],
      }),
      part: {
        kind: 'ingress',
        callsApi: true,
        create: (component, { apiserver }) => ({
          ...createIngressInContainer(component, apiserver),
          joinedTo: [{ peer: apiserver, wire: 'http' }],
        }),
      },
    },
    {
      binary: 'kube-webhook-certgen',
      idle: idleLoad(1, 8),
      start: (argv) => ({ steps: [], argv }),
      part: {
        kind: 'process',
        callsApi: true,
        create: (component, { apiserver }) => createCertgen(component, apiserver),
      },
    },
  ],
};
