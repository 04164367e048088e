import type { SupportRow } from './support.ts';

/** Volume types that need storage outside the cluster, or a driver. */
const EXTERNAL_VOLUMES = `awsElasticBlockStore azureDisk azureFile cephfs cinder csi fc flexVolume flocker
  gcePersistentDisk glusterfs iscsi nfs photonPersistentDisk portworxVolume quobyte rbd scaleIO storageos
  vsphereVolume`;

const BLOCK_MODE = { volumeMode: ['Block'] } as const;

/** Volumes and the storage kinds, by schema name. */
export const STORAGE_FIELDS: Readonly<Record<string, SupportRow>> = {
  'core/v1.Volume': {
    modelled: 'configMap downwardAPI emptyDir ephemeral hostPath name persistentVolumeClaim projected secret',
    notModelled: `${EXTERNAL_VOLUMES} gitRepo image`,
  },
  'core/v1.VolumeMount': {
    modelled: 'mountPath name readOnly subPath subPathExpr',
    noEffect: 'mountPropagation recursiveReadOnly',
  },
  'core/v1.ConfigMapVolumeSource': { modelled: 'defaultMode items name optional' },
  'core/v1.SecretVolumeSource': { modelled: 'defaultMode items optional secretName' },
  'core/v1.KeyToPath': { modelled: 'key mode path' },
  'core/v1.DownwardAPIVolumeSource': { modelled: 'defaultMode items' },
  'core/v1.DownwardAPIVolumeFile': { modelled: 'fieldRef mode path resourceFieldRef' },
  'core/v1.EmptyDirVolumeSource': { modelled: 'medium sizeLimit' },
  'core/v1.EphemeralVolumeSource': { modelled: 'volumeClaimTemplate' },
  'core/v1.HostPathVolumeSource': { modelled: 'path type' },
  'core/v1.PersistentVolumeClaimVolumeSource': { modelled: 'claimName readOnly' },
  'core/v1.ProjectedVolumeSource': { modelled: 'defaultMode sources' },
  'core/v1.VolumeProjection': {
    modelled: 'configMap downwardAPI secret serviceAccountToken',
    notModelled: 'clusterTrustBundle podCertificate',
  },
  'core/v1.ConfigMapProjection': { modelled: 'items name optional' },
  'core/v1.SecretProjection': { modelled: 'items name optional' },
  'core/v1.DownwardAPIProjection': { modelled: 'items' },
  'core/v1.ServiceAccountTokenProjection': { modelled: 'audience expirationSeconds path' },

  'core/v1.PersistentVolumeClaim': { modelled: 'spec' },
  'core/v1.PersistentVolumeClaimTemplate': { modelled: 'spec' },
  'core/v1.PersistentVolumeClaimSpec': {
    modelled: 'accessModes resources selector storageClassName volumeMode volumeName',
    notModelled: 'dataSource dataSourceRef volumeAttributesClassName',
    exceptValues: BLOCK_MODE,
  },
  'core/v1.VolumeResourceRequirements': { modelled: 'requests', noEffect: 'limits' },

  'core/v1.PersistentVolume': { modelled: 'spec' },
  'core/v1.PersistentVolumeSpec': {
    modelled: `accessModes capacity claimRef hostPath local nodeAffinity persistentVolumeReclaimPolicy
      storageClassName volumeMode`,
    noEffect: 'mountOptions',
    notModelled: `${EXTERNAL_VOLUMES} volumeAttributesClassName`,
    exceptValues: { ...BLOCK_MODE, persistentVolumeReclaimPolicy: ['Recycle'] },
  },
  'core/v1.LocalVolumeSource': { modelled: 'path', noEffect: 'fsType' },
  'core/v1.VolumeNodeAffinity': { modelled: 'required' },
  'core/v1.ObjectReference': {
    modelled: 'name namespace uid',
    noEffect: 'apiVersion fieldPath kind resourceVersion',
  },

  'storage/v1.StorageClass': {
    modelled: 'allowedTopologies provisioner reclaimPolicy volumeBindingMode',
    noEffect: 'mountOptions parameters',
    notModelled: 'allowVolumeExpansion',
  },
  'core/v1.TopologySelectorTerm': { modelled: 'matchLabelExpressions' },
  'core/v1.TopologySelectorLabelRequirement': { modelled: 'key values' },
};
