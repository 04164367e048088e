import type { KubeObject, ListMeta } from '../json/value.ts';
import * as administration from './administration.ts';
import * as core from './core.ts';
import { eventPrinter } from './events.ts';
import * as network from './network.ts';
import { leasePrinter, namespacePrinter, nodePrinter } from './nodes.ts';
import { podPrinter } from './pods.ts';
import type { Printer, Table, TableRow } from './table.ts';
import * as workloads from './workloads.ts';

/** Printers by group and kind. */
const PRINTERS: ReadonlyMap<string, Printer> = new Map<string, Printer>([
  ['/Pod', podPrinter],
  ['/Node', nodePrinter],
  ['/Namespace', namespacePrinter],
  ['/Event', eventPrinter],
  ['/ConfigMap', core.configMapPrinter],
  ['/Secret', core.secretPrinter],
  ['/ServiceAccount', core.nameAndAge],
  ['/Service', network.servicePrinter],
  ['/Endpoints', network.endpointsPrinter],
  ['/PersistentVolume', core.volumePrinter],
  ['/PersistentVolumeClaim', core.claimPrinter],
  ['/ReplicationController', workloads.replicationControllerPrinter],
  ['/ResourceQuota', core.resourceQuotaPrinter],
  ['/PodTemplate', core.podTemplatePrinter],
  ['events.k8s.io/Event', eventPrinter],
  ['apps/Deployment', workloads.deploymentPrinter],
  ['apps/ReplicaSet', workloads.replicaSetPrinter],
  ['apps/DaemonSet', workloads.daemonSetPrinter],
  ['apps/StatefulSet', workloads.statefulSetPrinter],
  ['apps/ControllerRevision', workloads.controllerRevisionPrinter],
  ['batch/Job', workloads.jobPrinter],
  ['batch/CronJob', workloads.cronJobPrinter],
  ['autoscaling/HorizontalPodAutoscaler', workloads.autoscalerPrinter],
  ['policy/PodDisruptionBudget', workloads.disruptionBudgetPrinter],
  ['networking.k8s.io/Ingress', network.ingressPrinter],
  ['networking.k8s.io/IngressClass', network.ingressClassPrinter],
  ['networking.k8s.io/NetworkPolicy', network.networkPolicyPrinter],
  ['discovery.k8s.io/EndpointSlice', network.endpointSlicePrinter],
  ['coordination.k8s.io/Lease', leasePrinter],
  ['scheduling.k8s.io/PriorityClass', core.priorityClassPrinter],
  ['storage.k8s.io/StorageClass', core.storageClassPrinter],
  ['node.k8s.io/RuntimeClass', core.runtimeClassPrinter],
  ['rbac.authorization.k8s.io/RoleBinding', core.roleBindingPrinter],
  ['rbac.authorization.k8s.io/ClusterRoleBinding', core.roleBindingPrinter],
  ['/ComponentStatus', administration.componentStatusPrinter],
  ['apiregistration.k8s.io/APIService', administration.apiServicePrinter],
  ['flowcontrol.apiserver.k8s.io/FlowSchema', administration.flowSchemaPrinter],
  ['flowcontrol.apiserver.k8s.io/PriorityLevelConfiguration', administration.priorityLevelPrinter],
  ['certificates.k8s.io/CertificateSigningRequest', administration.signingRequestPrinter],
  ['networking.k8s.io/IPAddress', administration.ipAddressPrinter],
  ['networking.k8s.io/ServiceCIDR', administration.serviceCidrPrinter],
  ['storage.k8s.io/CSIDriver', administration.csiDriverPrinter],
  ['storage.k8s.io/CSINode', administration.csiNodePrinter],
  ['storage.k8s.io/VolumeAttachment', administration.volumeAttachmentPrinter],
  ['storage.k8s.io/VolumeAttributesClass', administration.volumeAttributesClassPrinter],
  ['admissionregistration.k8s.io/MutatingWebhookConfiguration', administration.webhooksPrinter],
  ['admissionregistration.k8s.io/ValidatingWebhookConfiguration', administration.webhooksPrinter],
  ['admissionregistration.k8s.io/MutatingAdmissionPolicy', administration.mutatingPolicyPrinter],
  ['admissionregistration.k8s.io/ValidatingAdmissionPolicy', administration.validatingPolicyPrinter],
  ['admissionregistration.k8s.io/MutatingAdmissionPolicyBinding', administration.policyBindingPrinter],
  ['admissionregistration.k8s.io/ValidatingAdmissionPolicyBinding', administration.policyBindingPrinter],
  ['resource.k8s.io/DeviceClass', core.nameAndAge],
  ['resource.k8s.io/ResourceClaimTemplate', core.nameAndAge],
  ['resource.k8s.io/ResourceClaim', administration.resourceClaimPrinter],
  ['resource.k8s.io/ResourceSlice', administration.resourceSlicePrinter],
]);

/** The printer of a kind; a kind without one shows Name and Created At. */
export function printerOf(group: string, kind: string): Printer {
  return PRINTERS.get(`${group}/${kind}`) ?? core.nameAndCreation;
}

/** What each row carries beside its cells, as the query parameter includeObject says. */
export type IncludeObject = 'None' | 'Metadata' | 'Object';

const META = 'meta.k8s.io/v1';

function rowObject(
  object: KubeObject,
  { include = 'Metadata', apiVersion = META }: TableOptions,
): TableRow['object'] {
  if (include === 'None') return null;
  return include === 'Object'
    ? object
    : { kind: 'PartialObjectMetadata', apiVersion, metadata: object.metadata };
}

export function rowOf(
  printer: Printer,
  object: KubeObject,
  nowUs: number,
  options: TableOptions = {},
): TableRow {
  const conditions = printer.conditions?.(object);
  return {
    cells: printer.cells(object, nowUs),
    ...(conditions ? { conditions } : {}),
    object: rowObject(object, options),
  };
}

export interface TableOptions {
  readonly include?: IncludeObject;
  readonly metadata?: ListMeta;
  /** The version of meta.k8s.io that the client speaks. */
  readonly apiVersion?: string;
}

/** The Table that the API server answers with for objects of one kind at `nowUs` (Unix microseconds). */
export function tableOf(
  group: string,
  kind: string,
  objects: readonly KubeObject[],
  nowUs: number,
  options: TableOptions = {},
): Table {
  return tableWith(printerOf(group, kind), objects, nowUs, options);
}

/** The same for a kind whose printer the caller has. */
export function tableWith(
  printer: Printer,
  objects: readonly KubeObject[],
  nowUs: number,
  options: TableOptions = {},
): Table {
  const shown = printer.order ? objects.toSorted(printer.order) : objects;
  const rows = shown.map((object) => rowOf(printer, object, nowUs, options));
  return {
    kind: 'Table',
    apiVersion: options.apiVersion ?? META,
    metadata: options.metadata ?? {},
    columnDefinitions: printer.columns,
    rows,
  };
}
