/** What the Code panel needs to know about the cluster to fit its advice to the user's code. */
import type { WebhookConfiguration, WebhookRule } from '../../../kube/types/webhook.ts';
import type { Session } from '../../session/session.ts';

export interface ClusterFacts {
  readonly crds: readonly { readonly name: string; readonly kind: string }[];
  /** The rules of the extension's webhook configuration, once that exists. */
  readonly rules: readonly WebhookRule[] | undefined;
}

interface Crd {
  readonly metadata: { readonly name: string };
  readonly spec: { readonly names: { readonly kind: string } };
}

export function clusterFactsAt(trace: Session['trace'], us: number, extension: string): ClusterFacts {
  const configuration = (phase: string) =>
    trace.objectAt(`${phase}webhookconfigurations.admissionregistration.k8s.io/${extension}`, us)?.object as
      | WebhookConfiguration
      | undefined;
  return {
    crds: trace.objectsAt(us, 'customresourcedefinitions.apiextensions.k8s.io/').map(({ object }) => {
      const { metadata, spec } = object as Crd;
      return { name: metadata.name, kind: spec.names.kind };
    }),
    rules: (configuration('mutating') ?? configuration('validating'))?.webhooks?.[0]?.rules,
  };
}
