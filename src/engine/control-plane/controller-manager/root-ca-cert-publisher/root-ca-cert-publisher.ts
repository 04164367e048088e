/** The root CA certificate publisher: every namespace has the cluster's certificate in a ConfigMap. Models pkg/controller/certificates/rootcacertpublisher. */
import { CLUSTER_CA, ROOT_CA_ANNOTATIONS, ROOT_CA_CONFIG_MAP } from '../../../../kube/api/cluster-ca.ts';
import type { Namespace } from '../../../../kube/types/node.ts';
import { jsonEqual, type KubeObject } from '../../../../kube/json/value.ts';
import {
  type Action,
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import { missingReason } from '../../../client-go/reasons.ts';

const DATA = { 'ca.crt': CLUSTER_CA };

function isGood({ metadata, data }: KubeObject): boolean {
  return (
    jsonEqual(data, DATA) && Object.keys(ROOT_CA_ANNOTATIONS).every((name) => metadata.annotations?.[name])
  );
}

function reconcile(key: string, view: View<null>): Plan {
  const there = cacheOf(view, 'configmaps').get(`${key}/${ROOT_CA_CONFIG_MAP}`);
  if (there !== undefined && isGood(there)) return NOTHING_TO_DO;
  const path = `/api/v1/namespaces/${key}/configmaps`;
  const subject = `configmaps/${key}/${ROOT_CA_CONFIG_MAP}`;
  const action: Action =
    there === undefined
      ? {
          method: 'POST',
          path,
          body: {
            apiVersion: 'v1',
            kind: 'ConfigMap',
            metadata: { name: ROOT_CA_CONFIG_MAP, namespace: key, annotations: ROOT_CA_ANNOTATIONS },
            data: DATA,
          },
          subject,
          ignore: ['NotFound'],
        }
      : {
          method: 'PUT',
          path: `${path}/${ROOT_CA_CONFIG_MAP}`,
          body: {
            ...there,
            metadata: {
              ...there.metadata,
              annotations: { ...there.metadata.annotations, ...ROOT_CA_ANNOTATIONS },
            },
            data: DATA,
          },
          subject,
        };
  return {
    batches: [{ actions: [action] }],
    saw: [there === undefined ? 'has no certificate' : 'has another one'],
    reason: missingReason(`namespaces/${key}`, ROOT_CA_CONFIG_MAP, 'ConfigMap'),
  };
}

export const rootCaCertPublisher: Controller<null> = {
  name: 'root-ca-cert-publisher',
  workers: 1,
  informers: ['configmaps', 'namespaces'],
  initial: null,
  observe: (memory, change) => {
    if (change.type === 'synced') return { memory, keys: [] };
    if (change.informer === 'namespaces') {
      const isLeaving = change.type === 'update' && (change.object as Namespace).status?.phase !== 'Active';
      return { memory, keys: isLeaving || change.type === 'delete' ? [] : [change.key] };
    }
    const { name, namespace = '' } = change.object.metadata;
    const isConcerned =
      change.informer === 'configmaps' && name === ROOT_CA_CONFIG_MAP && change.type !== 'add';
    return { memory, keys: isConcerned ? [namespace] : [] };
  },
  reconcile,
};
