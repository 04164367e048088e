import type { Context, Delivery } from '../sim/part.ts';
import type { HttpMessage, HttpResponse } from '../wires/http.ts';

/** Answers whoever asks a component for its health; false for all other deliveries. Models apiserver server/healthz.go on the component's own port. */
export function handleHealthRequest(delivery: Delivery, context: Context): boolean {
  if (delivery.kind !== 'message' || delivery.wire !== 'http') return false;
  const request = delivery.body as HttpMessage;
  if (request.kind !== 'request') return false;
  const isHealth = request.path === '/healthz';
  const body: HttpResponse = {
    kind: 'response',
    id: request.id,
    code: isHealth ? 200 : 404,
    contentType: 'text/plain; charset=utf-8',
    warnings: [],
    body: isHealth ? 'ok' : '404 page not found\n',
  };
  context.send({
    to: delivery.from,
    wire: 'http',
    verb: String(body.code),
    label: request.path,
    body,
    role: 'answer',
    exchange: delivery.exchange,
  });
  return true;
}
