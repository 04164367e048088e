/** Whether kube-proxy keeps up, for load balancers and the kubelet. Models pkg/proxy/healthcheck/proxy_health.go. */
import { timeText } from '../../../kube/notation/time.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { Context, Delivery } from '../../sim/part.ts';
import { storeOf } from '../../client-go/informer.ts';
import type { HttpMessage, HttpResponse } from '../../wires/http.ts';
import { ownNode } from './informers.ts';
import type { FamilyState, KubeProxyState } from './types.ts';

/** The taint of a node that the cluster autoscaler is about to remove. */
const LEAVING_TAINT = 'ToBeDeletedByClusterAutoscaler';
const FAMILY_NAMES = { ipv4: 'IPv4', ipv6: 'IPv6' } as const;

/** A change may wait for two periods. */
export function isHealthy({ families, proxy }: KubeProxyState, nowUs: number): boolean {
  return [...families.values()].every((run) => keepsUp(run, proxy.syncPeriodInUs, nowUs));
}

function keepsUp({ waitingSinceUs }: FamilyState, syncPeriodInUs: number, nowUs: number): boolean {
  return waitingSinceUs === 0 || nowUs - waitingSinceUs < 2 * syncPeriodInUs;
}

function isEligible({ informers, config }: KubeProxyState): boolean {
  const node = storeOf<Node>(informers, ownNode(config.nodeName).name).get(config.nodeName);
  return (
    node !== undefined &&
    !node.metadata.deletionTimestamp &&
    !(node.spec.taints ?? []).some(({ key }) => key === LEAVING_TAINT)
  );
}

interface Health {
  readonly code: number;
  readonly body: object;
}

/** `/livez` asks only for the process; `/healthz` also whether the node is to have traffic. */
function healthOf(state: KubeProxyState, path: string, { nowUs, epochSeconds }: Context): Health {
  const time = (atUs: number) => timeText(atUs, epochSeconds);
  const runs = [...state.families.values()];
  const isAlive = isHealthy(state, nowUs);
  const nodeEligible = path === '/healthz' ? isEligible(state) : undefined;
  const isGood = isAlive && nodeEligible !== false;
  const status = runs.map((run) => [
    FAMILY_NAMES[run.family],
    { lastUpdated: time(run.writtenAtUs), healthy: keepsUp(run, state.proxy.syncPeriodInUs, nowUs) },
  ]);
  return {
    code: isGood ? 200 : 503,
    body: {
      lastUpdated: time(isGood ? nowUs : Math.max(0, ...runs.map(({ writtenAtUs }) => writtenAtUs))),
      currentTime: time(nowUs),
      nodeEligible,
      healthy: isAlive,
      status: Object.fromEntries(status) as object,
    },
  };
}

/** Answers whoever asks for its health; false for all other deliveries. */
export function handleHealthRequest(state: KubeProxyState, delivery: Delivery, context: Context): boolean {
  if (delivery.kind !== 'message' || delivery.wire !== 'http') return false;
  const request = delivery.body as HttpMessage;
  if (request.kind !== 'request') return false;
  const isKnown = request.path === '/healthz' || request.path === '/livez';
  const { code, body } = isKnown
    ? healthOf(state, request.path, context)
    : { code: 404, body: '404 page not found\n' };
  const response: HttpResponse = {
    kind: 'response',
    id: request.id,
    code,
    contentType: isKnown ? 'application/json' : 'text/plain; charset=utf-8',
    warnings: [],
    headers: [['x-content-type-options', 'nosniff']],
    body,
  };
  context.send({
    to: delivery.from,
    wire: 'http',
    verb: String(code),
    label: request.path,
    body: response,
    role: 'answer',
    exchange: delivery.exchange,
  });
  return true;
}
