/** Ingress and the Gateway API with ingress-nginx. */
import { idleLoad } from '../../os/catalogue.ts';
import { fixedResponse, listen, logNotSimulated } from '../../os/program-steps.ts';
import type { AddOn } from '../descriptor.ts';
import { INGRESS_IMAGE } from './image.ts';
import { createIngressInContainer } from './ingress-nginx/in-container.ts';
import { ingressAddOnObjects } from './manifests.ts';

export const ingress: AddOn = {
  presets: {
    ingress: {
      load: () => Promise.all([import('./manifests.ts'), import('./ingress-nginx/in-container.ts')]),
      manifests: () => ingressAddOnObjects(),
    },
  },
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
        create: (component, { apiserver }) => ({
          ...createIngressInContainer(component, apiserver),
          joinedTo: [{ peer: apiserver, wire: 'http' }],
        }),
      },
    },
  ],
};
