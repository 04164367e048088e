/** What the page can list, in groups. */
import { findResource } from '../../../../kube/kinds/kinds.ts';
import type { ObjectNow } from '../../../trace/trace-window.ts';

export interface ListableResource {
  /** As clicks name it. */
  readonly word: string;
  /** `Pods`, `Gateways` */
  readonly name: string;
  readonly isNamespaced: boolean;
}

export const RESOURCE_GROUPS = {
  workloads: [
    'pods',
    'deployments.apps',
    'replicasets.apps',
    'statefulsets.apps',
    'daemonsets.apps',
    'jobs.batch',
    'cronjobs.batch',
  ],
  network: [
    'services',
    'endpointslices.discovery.k8s.io',
    'ingresses.networking.k8s.io',
    'networkpolicies.networking.k8s.io',
  ],
  config: [
    'configmaps',
    'secrets',
    'persistentvolumeclaims',
    'persistentvolumes',
    'storageclasses.storage.k8s.io',
  ],
  cluster: [
    'nodes',
    'namespaces',
    'events',
    'serviceaccounts',
    'roles.rbac.authorization.k8s.io',
    'rolebindings.rbac.authorization.k8s.io',
    'clusterroles.rbac.authorization.k8s.io',
    'clusterrolebindings.rbac.authorization.k8s.io',
  ],
} as const;

/** Kubernetes forms most plurals with an s. */
const pluralOf = (kind: string): string =>
  /(?:s|ss)$/.test(kind) ? `${kind}es` : /[^aeiou]y$/.test(kind) ? `${kind.slice(0, -1)}ies` : `${kind}s`;

export function listableResource(word: string): ListableResource {
  const resource = findResource(word);
  return {
    word,
    name: resource === undefined ? (word.split('.')[0] ?? word) : pluralOf(resource.kind),
    isNamespaced: resource?.namespaced ?? true,
  };
}

interface Definition {
  readonly spec?: {
    readonly group?: string;
    readonly scope?: string;
    readonly names?: { readonly plural?: string; readonly kind?: string };
    readonly versions?: readonly { readonly name?: string; readonly served?: boolean }[];
  };
}

/** Kinds that were added to the API, each in the first version that is served. */
export function customKinds(definitions: readonly ObjectNow[]): readonly ListableResource[] {
  return definitions.flatMap(({ object }) => {
    const { spec } = object as Definition;
    const version = spec?.versions?.find(({ served }) => served === true)?.name;
    const { plural, kind = '' } = spec?.names ?? {};
    return version === undefined || plural === undefined
      ? []
      : [
          {
            word: `${plural}.${version}.${spec?.group ?? ''}`,
            name: pluralOf(kind),
            isNamespaced: spec?.scope !== 'Cluster',
          },
        ];
  });
}

/** `system:serviceaccount:headlamp:viewer` → `headlamp/viewer` */
export const shortUser = (user: string): string =>
  user.replace('system:serviceaccount:', '').replace(':', '/');
