import { LOCAL_PATH } from '../../../kube/api/storage-class.ts';
import type { Controller } from '../../client-go/controller.ts';
import type { InformerConfig } from '../../client-go/informer.ts';
import { bootstrapSigner, tokenCleaner } from './bootstrap/bootstrap-tokens.ts';
import { certificateApprover } from './certificates/approver.ts';
import { certificateCleaner } from './certificates/cleaner.ts';
import { certificateSigner } from './certificates/signer.ts';
import { clusterRoleAggregationController } from './clusterrole-aggregation/clusterrole-aggregation.ts';
import { cronJobController } from './cronjob/cronjob.ts';
import { daemonSetController } from './daemonset/daemonset.ts';
import { deletableInformers } from './deletable-resources.ts';
import { deploymentController } from './deployment/deployment.ts';
import { disruptionController } from './disruption/disruption.ts';
import { endpointsController } from './endpoints/endpoints.ts';
import { endpointSliceController } from './endpointslice/endpointslice.ts';
import { endpointSliceMirroringController } from './endpointslicemirroring/endpointslicemirroring.ts';
import { garbageCollector } from './garbage-collector/garbage-collector.ts';
import { jobController } from './job/job.ts';
import { localPathProvisioner } from './local-path-provisioner/local-path-provisioner.ts';
import { namespaceController } from './namespace/namespace.ts';
import { nodeLifecycleController } from './node-lifecycle/node-lifecycle.ts';
import { nodeIpamController, nodeIpamMemory } from './nodeipam/nodeipam.ts';
import { persistentVolumeBinder } from './persistentvolume-binder/persistentvolume-binder.ts';
import { podAutoscalerController } from './podautoscaler/podautoscaler.ts';
import { podGcController } from './podgc/podgc.ts';
import { policyStatusController } from './policy-status/policy-status.ts';
import { pvProtectionController } from './pv-protection/pv-protection.ts';
import { ephemeralVolumeController } from './ephemeral-volume/ephemeral-volume.ts';
import { pvcProtectionController } from './pvc-protection/pvc-protection.ts';
import { replicaSetController } from './replicaset/replicaset.ts';
import { replicationController } from './replicationcontroller/replicationcontroller.ts';
import { resourceQuotaController } from './resourcequota/resourcequota.ts';
import { rootCaCertPublisher } from './root-ca-cert-publisher/root-ca-cert-publisher.ts';
import { routeController } from './route/route.ts';
import { serviceLbController, serviceLbMemory } from './service-lb/service-lb.ts';
import { serviceCidrsController } from './service-cidrs/service-cidrs.ts';
import { serviceAccountController } from './serviceaccount/serviceaccount.ts';
import { tokenController } from './serviceaccount/tokens.ts';
import { statefulSetController } from './statefulset/statefulset.ts';
import { taintEvictionController } from './taint-eviction/taint-eviction.ts';
import { ttlAfterFinishedController } from './ttl-after-finished/ttl-after-finished.ts';
import type { ControllerManagerConfig } from './types.ts';

/** A controller with the name of its service account. Its memory is its own: nobody else looks into it. */
export interface RegisteredController {
  readonly controller: Controller;
  /** Empty for the token controller, which uses the credentials of the process. */
  readonly account: string;
  /** What its Events say they come from. Two controllers may share an account, but not this. */
  readonly component: string;
  /** How much faster than the others its client may be. */
  readonly speed: { readonly qps: number; readonly burst: number };
  /** What it remembers from the beginning, where that depends on how the process was started. */
  readonly memoryFor?: (config: ControllerManagerConfig) => unknown;
}

const USUAL = { qps: 1, burst: 1 };

/** Forgets the type of the memory, which only the controller itself knows. */
function register<M>(
  controller: Controller<M>,
  account: string,
  {
    component = account,
    speed = USUAL,
    memoryFor,
  }: Partial<Pick<RegisteredController, 'component' | 'speed'>> & {
    readonly memoryFor?: (config: ControllerManagerConfig) => M;
  } = {},
): RegisteredController {
  return { controller: controller as unknown as Controller, account, component, speed, memoryFor };
}

/** All controllers that run, one line each. */
export const controllers: readonly RegisteredController[] = [
  register(deploymentController, 'deployment-controller'),
  register(replicaSetController, 'replicaset-controller'),
  register(jobController, 'job-controller'),
  register(cronJobController, 'cronjob-controller'),
  register(daemonSetController, 'daemon-set-controller', { component: 'daemonset-controller' }),
  register(statefulSetController, 'statefulset-controller'),
  register(replicationController, 'replication-controller'),
  register(disruptionController, 'disruption-controller', { component: 'controllermanager' }),
  register(resourceQuotaController, 'resourcequota-controller'),
  register(nodeLifecycleController, 'node-controller'),
  register(taintEvictionController, 'node-controller', { component: 'taint-eviction-controller' }),
  register(garbageCollector, 'generic-garbage-collector', { speed: { qps: 2, burst: 1 } }),
  register(namespaceController, 'namespace-controller', { speed: { qps: 20, burst: 100 } }),
  register(endpointsController, 'endpoint-controller'),
  register(endpointSliceController, 'endpointslice-controller', { component: 'endpoint-slice-controller' }),
  register(endpointSliceMirroringController, 'endpointslicemirroring-controller', {
    component: 'endpoint-slice-mirroring-controller',
  }),
  register(serviceLbController, 'service-controller', { memoryFor: ({ cloud }) => serviceLbMemory(cloud) }),
  register(nodeIpamController, 'node-controller', {
    component: 'cidrAllocator',
    memoryFor: ({ clusterCidr }) => nodeIpamMemory(clusterCidr),
  }),
  register(routeController, 'route-controller', {
    component: 'route_controller',
    memoryFor: ({ cloud }) => ({ hasCloud: cloud !== undefined }),
  }),
  register(podGcController, 'pod-garbage-collector'),
  register(persistentVolumeBinder, 'persistent-volume-binder', { component: 'persistentvolume-controller' }),
  register(pvcProtectionController, 'pvc-protection-controller'),
  register(pvProtectionController, 'pv-protection-controller'),
  register(localPathProvisioner, 'local-path-provisioner-service-account', { component: LOCAL_PATH }),
  register(serviceAccountController, 'service-account-controller'),
  register(rootCaCertPublisher, 'root-ca-cert-publisher'),
  register(ttlAfterFinishedController, 'ttl-after-finished-controller'),
  register(serviceCidrsController, 'service-cidrs-controller'),
  register(clusterRoleAggregationController, 'clusterrole-aggregation-controller'),
  register(podAutoscalerController, 'horizontal-pod-autoscaler'),
  register(policyStatusController, 'validatingadmissionpolicy-status-controller'),
  register(tokenController, '', { component: 'tokens-controller' }),
  register(ephemeralVolumeController, 'ephemeral-volume-controller', { component: 'ephemeral_volume' }),
  register(certificateSigner, 'certificate-controller'),
  register(certificateCleaner, 'certificate-controller', { component: 'csr-cleaner' }),
  register(certificateApprover, 'certificate-controller', { component: 'csr-approver' }),
  register(bootstrapSigner, 'bootstrap-signer'),
  register(tokenCleaner, 'token-cleaner'),
];

/** Whether the controller at a place of that list runs in this process. */
export const isControllerEnabled = (
  { controllers: chosen }: ControllerManagerConfig,
  index: number,
): boolean => chosen === undefined || chosen.includes(controllers[index]?.component ?? '');

/** What they watch, shared by all. The garbage collector wants to see everything that can be deleted. */
export const informers: readonly InformerConfig[] = [
  { name: 'leases', path: '/apis/coordination.k8s.io/v1/leases' },
  ...deletableInformers,
];
