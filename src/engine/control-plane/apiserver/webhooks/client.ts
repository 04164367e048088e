/**
 * Sends a review to a ready endpoint of a webhook's Service, as with `--enable-aggregator-routing`. Models apiserver
 * pkg/util/webhook and pkg/util/proxy ResolveEndpoint.
 */
import { prefixEnd } from '../../../../base/collections/sorted-map.ts';
import { goQuote } from '../../../../kube/api/field-error.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { EndpointSlice, Service } from '../../../../kube/types/service.ts';
import type {
  AdmissionResponse,
  AdmissionReview,
  Webhook,
  WebhookService,
} from '../../../../kube/types/webhook.ts';
import type { WebhookFailure } from '../../../../protocol/addons/webhooks.ts';
import type { PartId } from '../../../../protocol/ids.ts';
import { NOT_A_WEBHOOK, refusedAt } from '../../../wires/admission.ts';
import type { HttpRequest, HttpResponse } from '../../../wires/http.ts';
import { cacheFor } from '../caches.ts';
import type { Env, WebhookReply } from '../types.ts';

interface Endpoint {
  /** `ADDRESS:PORT`. */
  readonly address: string;
  readonly pod: Pod | undefined;
  readonly port: number;
}

interface Unresolved {
  readonly error: string;
  readonly failure?: WebhookFailure;
}

function resolveEndpoint(
  env: Env,
  { namespace = '', name = '', port }: WebhookService,
): Endpoint | Unresolved {
  const service = cacheFor(env, 'services/specs').objects.get(`${namespace}/${name}`) as Service | undefined;
  if (service === undefined) return { error: `service "${name}" not found`, failure: 'no-service' };
  if (service.spec.type === 'ExternalName') return { error: 'unsupported service type "ExternalName"' };
  const servicePort = service.spec.ports?.find((one) => one.port === port);
  if (servicePort === undefined) return { error: `no service port ${port} found for service "${name}"` };
  const slices = cacheFor(env, 'endpointslices').objects.range(`${namespace}/`, prefixEnd(`${namespace}/`));
  const ready = slices.flatMap(([, slice]) => {
    const { metadata, endpoints, ports } = slice as EndpointSlice;
    const target = ports?.find((one) => (one.name ?? '') === (servicePort.name ?? ''))?.port;
    if (metadata.labels?.['kubernetes.io/service-name'] !== name || target === undefined) return [];
    return (endpoints ?? [])
      .filter(({ conditions }) => conditions?.ready !== false)
      .map(({ addresses, targetRef }) => ({
        address: `${addresses[0]}:${target}`,
        pod: cacheFor(env, 'pods').objects.get(`${namespace}/${targetRef?.name}`) as Pod | undefined,
        port: target,
      }));
  });
  return ready.length === 0
    ? { error: `no endpoints available for service "${name}"`, failure: 'no-endpoints' }
    : env.context.random.pick(ready);
}

/** The program that listens in a Pod: preferably that of the container that declares the port. */
function serverIn({ config, context }: Env, { metadata, spec }: Pod, port: number): PartId | undefined {
  const containers = [...spec.containers, ...(spec.initContainers ?? [])];
  const declaring = containers.filter(({ ports }) => ports?.some((one) => one.containerPort === port));
  return (declaring.length > 0 ? declaring : containers)
    .map(({ name }) =>
      config.programOf?.(spec.nodeName ?? '', `${metadata.namespace}/${metadata.name}/${name}`),
    )
    .flatMap((id) => (id === undefined ? [] : [id, `${id}~2`]))
    .find((id) => context.isThere(id) && context.exitCodeOf(id) === null);
}

const queryOf = ({ timeoutSeconds }: Webhook) => `${timeoutSeconds}s`;

/** A failure before there is a response, in the words of Go's HTTP client. */
export function transportFailure(hook: Webhook, cause: string): WebhookReply {
  const { name, namespace, port, path } = hook.clientConfig?.service ?? {};
  const url = `https://${name}.${namespace}.svc:${port}${path || '/'}?timeout=${queryOf(hook)}`;
  return { error: `failed to call webhook: Post "${url}": ${cause}`, cause };
}

export const TIMED_OUT = 'context deadline exceeded';

export interface Route {
  readonly endpoint?: Endpoint;
  readonly server?: PartId;
  /** The result if no response comes. */
  readonly otherwise: WebhookReply;
  readonly failure?: WebhookFailure | undefined;
}

const programGap = (pod: string) => ({ gap: `the webhook's program in Pod ${pod} is not simulated` });

export function routeOf(env: Env, hook: Webhook): Route {
  const { url, service } = hook.clientConfig ?? {};
  if (service === undefined)
    return { otherwise: { gap: `${url} is outside the simulated cluster, and is never called` } };
  const endpoint = resolveEndpoint(env, service);
  if ('error' in endpoint)
    return { otherwise: transportFailure(hook, endpoint.error), failure: endpoint.failure };
  const { pod, port, address } = endpoint;
  if (pod === undefined) return { otherwise: { gap: `${address} is not a Pod, and is never called` } };
  const server = serverIn(env, pod, port);
  const kind = server && env.context.kindOf(server);
  if (kind === 'process' || kind === 'js-webhook' || kind === 'ingress')
    return { endpoint, server, otherwise: transportFailure(hook, TIMED_OUT) };
  // The other add-ons are modelled without their webhooks.
  if (kind || env.config.programOf === undefined)
    return { endpoint, otherwise: programGap(pod.metadata.name ?? '') };
  const isSilent = !env.context.hasPower(pod.spec.nodeName ?? '');
  if (isSilent) return { endpoint, otherwise: transportFailure(hook, TIMED_OUT) };
  return { endpoint, otherwise: transportFailure(hook, refusedAt(address)), failure: 'refused' };
}

export function requestOf(id: number, hook: Webhook, address: string, review: AdmissionReview): HttpRequest {
  return {
    kind: 'request',
    id,
    method: 'POST',
    path: hook.clientConfig?.service?.path || '/',
    query: [['timeout', queryOf(hook)]],
    contentType: 'application/json',
    accept: 'application/json, */*',
    userAgent: 'kube-apiserver-admission',
    credential: '',
    kubectlCommand: '',
    headers: [['host', address]],
    body: review,
  };
}

/** Models client-go's transformResponse. */
export function replyOf(hook: Webhook, pod: string, { code, body, tlsError }: HttpResponse): WebhookReply {
  if (body === NOT_A_WEBHOOK) return programGap(pod.split('/').at(-1) ?? '');
  if (tlsError !== undefined) return transportFailure(hook, tlsError);
  if (typeof body !== 'string') return { response: (body as AdmissionReview).response as AdmissionResponse };
  const cause =
    code === 404
      ? 'the server could not find the requested resource'
      : `an error on the server (${goQuote(body)}) has prevented the request from succeeding`;
  return { error: `failed to call webhook: ${cause}`, cause: code === 500 ? `HTTP 500: ${body}` : cause };
}
