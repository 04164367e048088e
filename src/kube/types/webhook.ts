/** Admission webhooks: their configurations (admissionregistration.k8s.io/v1) and reviews (admission.k8s.io/v1). */
import type { KubeObject, LabelSelector } from '../json/value.ts';

export interface WebhookRule {
  readonly apiGroups?: readonly string[];
  readonly apiVersions?: readonly string[];
  readonly operations?: readonly string[];
  readonly resources?: readonly string[];
  readonly scope?: string;
}

export interface WebhookService {
  readonly namespace?: string;
  readonly name?: string;
  readonly path?: string;
  readonly port?: number;
}

export interface Webhook {
  readonly name?: string;
  readonly clientConfig?: { readonly url?: string; readonly service?: WebhookService };
  readonly rules?: readonly WebhookRule[];
  readonly failurePolicy?: string;
  readonly matchPolicy?: string;
  readonly namespaceSelector?: LabelSelector;
  readonly objectSelector?: LabelSelector;
  readonly matchConditions?: readonly { readonly name?: string; readonly expression?: string }[];
  readonly sideEffects?: string;
  readonly timeoutSeconds?: number;
  readonly admissionReviewVersions?: readonly string[];
  readonly reinvocationPolicy?: string;
}

export interface WebhookConfiguration extends KubeObject {
  readonly webhooks?: readonly Webhook[];
}

export type WebhookPhase = 'mutating' | 'validating';

export const WEBHOOK_KINDS = {
  mutating: 'MutatingWebhookConfiguration',
  validating: 'ValidatingWebhookConfiguration',
} as const;

export interface AdmissionResponse {
  readonly uid: string;
  readonly allowed: boolean;
  readonly status?: { readonly code: number; readonly reason?: 'BadRequest'; readonly message: string };
  readonly patchType?: 'JSONPatch';
  /** Base64. */
  readonly patch?: string;
  readonly warnings?: readonly string[];
}

export interface AdmissionReview {
  readonly apiVersion: string;
  readonly kind: 'AdmissionReview';
  readonly request?: {
    readonly uid: string;
    readonly operation: string;
    readonly kind: { readonly kind: string };
    readonly name?: string;
    readonly object: KubeObject | null;
    readonly [field: string]: unknown;
  };
  readonly response?: AdmissionResponse;
}
