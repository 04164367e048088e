/** Karmada's control plane, which distributes workloads to the member clusters. */
import type { AddOn } from '../descriptor.ts';
import { createKarmadaControllerManager } from './karmada/controller-manager.ts';
import { createKarmadaScheduler } from './karmada/scheduler.ts';
import { karmadaObjects } from './manifests.ts';

const managerOn = (machine: string) => `karmada-controller-manager/${machine}`;
const schedulerOn = (machine: string) => `karmada-scheduler/${machine}`;

export const federation: AddOn = {
  presets: {
    federation: {
      load: () =>
        Promise.all([
          import('./manifests.ts'),
          import('./karmada/controller-manager.ts'),
          import('./karmada/scheduler.ts'),
        ]),
      manifests: (members) => karmadaObjects(members),
      parts: ({ controlPlane: machine, apiserver, members }) => [
        // The Failover feature gate has no effect until a ClusterTaintPolicy exists.
        createKarmadaControllerManager({
          id: managerOn(machine),
          machine,
          apiserver,
          members,
          hasFailover: true,
        }),
        createKarmadaScheduler({ id: schedulerOn(machine), machine, apiserver, members }),
      ],
      links: ({ controlPlane: machine, apiserver, members }) => [
        ...[apiserver, ...members.values()].map((b) => ({ a: managerOn(machine), b, wire: 'http' })),
        { a: schedulerOn(machine), b: apiserver, wire: 'http' },
      ],
      // Models --controllers in Karmada's karmada-kube-controller-manager.yaml.
      controllers: [
        'namespace-controller',
        'generic-garbage-collector',
        'ttl-after-finished-controller',
        'clusterrole-aggregation-controller',
      ],
    },
  },
};
