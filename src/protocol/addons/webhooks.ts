/** What the trace records about admission webhooks. The types are the parameters of notes. */
import type { WebhookPhase } from '../../kube/types/webhook.ts';
import type { EventId, PartId } from '../ids.ts';

/** kube-apiserver calls a webhook. */
export const WEBHOOK_CALLED = 'webhook.called';
/** That call has ended. */
export const WEBHOOK_RETURNED = 'webhook.returned';
/** The user's webhook server has run its code. */
export const WEBHOOK_REVIEWED = 'webhook.reviewed';

export type WebhookCalled = {
  /** The review's uid, which the three notes of a call share. */
  readonly uid: string;
  /** The client's request. */
  readonly exchange: EventId;
  /** Later than the note, by the time that the earlier stages take. */
  readonly sentAtUs: number;
  readonly phase: WebhookPhase;
  readonly webhook: string;
  readonly configuration: string;
  readonly failurePolicy: string;
  readonly timeoutInSeconds: number;
  readonly operation: string;
  readonly kind: string;
  readonly name: string;
  /** The object's key in the trace. */
  readonly subject: string;
  /** The endpoint's Pod, by its key in the trace. Empty if there is none. */
  readonly pod: string;
  /** Empty unless the Pod is dialled. */
  readonly node: string;
  /** Empty unless a program runs there. */
  readonly server: PartId;
};

export type WebhookFailure = 'no-service' | 'no-endpoints' | 'refused' | '500';

/** The data of a `WEBHOOK_CALLED` note. Unlike its parameters, kube-apiserver's state does not hold it. */
export interface WebhookCallFacts {
  /** Of a Pod, as it is sent. */
  readonly containers: readonly string[];
  /** Set if no server can be reached. */
  readonly failure?: WebhookFailure | undefined;
}

export type WebhookOutcome =
  'allowed' | 'patched' | 'denied' | 'bad-patch' | 'failed' | 'timeout' | 'not-simulated';

export type WebhookReturned = WebhookCalled & {
  readonly outcome: WebhookOutcome;
  /** The reason for a denial, or the cause of a failure. */
  readonly message: string;
  /** JSON of `PatchLine[]`. */
  readonly patch: string;
  /** Set if the server's Pod has made the call fail in one of these ways. */
  readonly failure?: WebhookFailure;
  /** The names of the containers that the patch adds to a Pod, separated by spaces. */
  readonly addedContainers?: string;
};

/** One operation of a JSON patch. `value` is JSON, and may be cut off. */
export interface PatchLine {
  readonly op: string;
  readonly path: string;
  readonly value: string;
}

export type WebhookReviewed = {
  readonly uid: string;
  readonly extension: string;
  /** `fnv1a32` of the source that ran. */
  readonly sourceHash: number;
  /** Where it denied the request or failed; 0 if unknown. */
  readonly line: number;
  readonly error: string;
  /** JSON of `CodeLog[]`. */
  readonly logs: string;
};

export const WEBHOOK_IMAGE = 'kube-orrery.example/js-webhook';
export const WEBHOOK_PORT = 8443;
/** Where the server's container mounts its ConfigMap. */
export const WEBHOOK_DIRECTORY = '/app';
