/** An AdmissionReview goes from kube-apiserver straight to a Pod's program, on the `http` wire. */
import type { SortedMap } from '../../base/collections/sorted-map.ts';
import type { KubeObject } from '../../kube/json/value.ts';
import type { Context, Delivery } from '../sim/part.ts';
import { headerOf, type HttpMessage, type HttpRequest, type HttpResponse } from './http.ts';

/** The body with which a stand-in program answers. */
export const NOT_A_WEBHOOK = 'Kube Orrery does not simulate this program';

export interface IncomingReview {
  readonly request: HttpRequest;
  /** The port that was dialled. */
  readonly port: number;
  readonly respond: (response: Pick<HttpResponse, 'code' | 'body' | 'tlsError'>, afterInUs?: number) => void;
  /** As the kernel does if nothing listens on the port. */
  readonly refuse: () => void;
}

export function incomingReviewOf(delivery: Delivery, context: Context): IncomingReview | undefined {
  if (delivery.kind !== 'message' || delivery.wire !== 'http') return undefined;
  const request = delivery.body as HttpMessage;
  if (request.kind !== 'request' || request.userAgent !== 'kube-apiserver-admission') return undefined;
  const host = headerOf(request, 'host');
  const respond: IncomingReview['respond'] = (response, afterInUs = 0) => {
    const contentType = typeof response.body === 'string' ? 'text/plain' : 'application/json';
    context.send({
      to: delivery.from,
      wire: 'http',
      verb: response.tlsError === undefined ? String(response.code) : 'RST',
      label: request.path,
      body: { kind: 'response', id: request.id, contentType, warnings: [], ...response },
      role: 'answer',
      exchange: delivery.exchange,
      afterInUs,
    });
  };
  const refuse = () => respond({ code: 503, body: null, tlsError: refusedAt(host) });
  return { request, port: Number(host.split(':')[1]), respond, refuse };
}

export const refusedAt = (address: string): string => `dial tcp ${address}: connect: connection refused`;

export interface WebhookDenial {
  readonly webhook: string;
  readonly message: string;
}

/** An add-on's check that kube-apiserver runs itself, in place of a webhook. `objectsOf` takes an etcd prefix. */
export type AddOnDenial = (
  object: KubeObject,
  objectsOf: (prefix: string) => SortedMap<KubeObject>,
) => WebhookDenial | undefined;
