/**
 * Why kube-apiserver refused a request, so that the page never has to read a Status message. The cause travels with
 * the request's last phase. It is in no hash and in no response body.
 */

export interface FaultyField {
  /** As the Status names it, such as `spec.containers[0].image`. */
  readonly path: string;
  readonly isMissing?: boolean;
  /** The JSON type that the decoder found there. */
  readonly type?: string;
}

/** A limit of a ResourceQuota that a request breaks. */
export interface BrokenLimit {
  readonly resource: string;
  readonly used: string;
  readonly hard: string;
  /** Undefined if a container does not say how much it needs. */
  readonly requested?: string;
}

export type RefusalCause =
  | {
      readonly kind:
        | 'authentication'
        | 'authorization'
        | 'budget'
        | 'busy'
        | 'timeout'
        | 'noNode'
        | 'conflict'
        | 'replaced'
        | 'expired'
        | 'unsupported'
        | 'podSecurity'
        | 'decoding'
        | 'selector'
        | 'server'
        | 'other';
    }
  | {
      readonly kind: 'missing' | 'noNamespace' | 'exists';
      /** Such as `pods` or `deployments.apps`. */
      readonly resource: string;
      readonly name: string;
    }
  | { readonly kind: 'webhook' | 'webhookDown'; readonly webhook: string }
  | {
      readonly kind: 'quota';
      readonly quota: string;
      readonly limits: readonly BrokenLimit[];
      /** The containers that lack a request or a limit. Empty if the quota is exceeded. */
      readonly containers: readonly string[];
    }
  | {
      /** `owned`: a server-side apply would change fields of another manager. */
      readonly kind:
        | 'admission'
        | 'owned'
        | 'unknownField'
        | 'wrongType'
        | 'immutable'
        | 'required'
        | 'invalid';
      /** The first is the one that the kind is about. */
      readonly fields: readonly FaultyField[];
    };

export type RefusalKind = RefusalCause['kind'];

/** All that an HTTP error code says by itself. */
export function causeOfCode(code: number): RefusalCause {
  if (code === 405 || code === 406 || code === 415) return { kind: 'unsupported' };
  if (code === 410) return { kind: 'expired' };
  if (code === 429) return { kind: 'busy' };
  if (code === 504) return { kind: 'timeout' };
  return { kind: code >= 500 ? 'server' : 'other' };
}
