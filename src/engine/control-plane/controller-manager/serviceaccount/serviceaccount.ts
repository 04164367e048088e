/** The service account controller: every namespace has an account `default`. Models pkg/controller/serviceaccount serviceaccounts_controller.go. */
import type { Namespace } from '../../../../kube/types/node.ts';
import {
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import { missingReason } from '../../../client-go/reasons.ts';

const NAME = 'default';

function reconcile(key: string, view: View<null>): Plan {
  const namespace = cacheOf<Namespace>(view, 'namespaces').get(key);
  if (namespace?.status?.phase !== 'Active') return NOTHING_TO_DO;
  if (cacheOf(view, 'serviceaccounts').has(`${key}/${NAME}`)) return NOTHING_TO_DO;
  return {
    batches: [
      {
        actions: [
          {
            method: 'POST',
            path: `/api/v1/namespaces/${key}/serviceaccounts`,
            body: { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: NAME, namespace: key } },
            subject: `serviceaccounts/${key}/${NAME}`,
            ignore: ['AlreadyExists'],
          },
        ],
      },
    ],
    saw: [`has no ServiceAccount ${NAME}`],
    reason: missingReason(namespace, NAME, 'ServiceAccount'),
  };
}

export const serviceAccountController: Controller<null> = {
  name: 'serviceaccount',
  workers: 5,
  informers: ['serviceaccounts', 'namespaces'],
  initial: null,
  observe: (memory, change) => {
    if (change.type === 'synced') return { memory, keys: [] };
    if (change.informer === 'namespaces')
      return { memory, keys: change.type === 'delete' ? [] : [change.key] };
    const isLost = change.informer === 'serviceaccounts' && change.type === 'delete';
    return { memory, keys: isLost ? [change.object.metadata.namespace ?? ''] : [] };
  },
  reconcile,
};
