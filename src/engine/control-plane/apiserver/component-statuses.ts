/** `kubectl get componentstatuses`: nothing is stored, each component is asked. Models registry/core/componentstatus; upstream asks all at once. */
import { lookupTable } from '../../../base/lookup.ts';
import { SortedMap } from '../../../base/collections/sorted-map.ts';
import { notFound } from '../../../kube/api/status.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import type { HttpMessage, HttpRequest } from '../../wires/http.ts';
import { refuse, renderResponseObject, respond, tracePhases } from './response.ts';
import { rangeOf, takeId } from './etcd-client.ts';
import { sendToEtcd, removeInFlight, addInFlight } from './in-flight.ts';
import { listBody } from './lists.ts';
import { callWith, type Call, type Env, type InFlightRequest } from './types.ts';
import { emptyCache } from './watch-cache.ts';

/** Ports on which the components of the same machine tell their health. */
const PORTS: Readonly<Record<string, number>> = lookupTable({
  'controller-manager': 10257,
  scheduler: 10259,
});
const ETCD = 'etcd-0';
const NAMES = ['controller-manager', 'scheduler', ETCD];

const addressOf = (name: string) => `127.0.0.1:${PORTS[name]}`;
const refusedBy = (name: string) =>
  `Get "https://${addressOf(name)}/healthz": dial tcp ${addressOf(name)}: connect: connection refused`;

function statusOf(name: string, isHealthy: boolean, message: string): KubeObject {
  const conditions = [{ type: 'Healthy', status: isHealthy ? 'True' : 'False', message }];
  return { apiVersion: 'v1', kind: 'ComponentStatus', metadata: { name }, conditions };
}

/** Whether a request is about components, which are looked at and not read. */
export function isComponentStatusRequest({ info, plan }: Call): boolean {
  return info.resource?.etcdPrefix === 'componentstatuses' && (plan.kind === 'get' || plan.kind === 'list');
}

/** Asks the next component, or answers when all were asked. */
export function checkComponents(
  env: Env,
  call: Call,
  found: readonly KubeObject[],
  afterInUs: number,
  fromState: string,
): void {
  const { name: only } = call.info;
  const wanted = only === '' ? NAMES : NAMES.filter((name) => name === only);
  const next = wanted[found.length];
  if (next === undefined) return answer(env, call, found, afterInUs, fromState);
  const asking: Call = callWith(call, { seated: true, level: '', plan: { kind: 'components', next, found } });
  if (next === ETCD) return sendToEtcd(env, asking, rangeOf('/registry/health'), afterInUs, fromState);
  const part = env.config.components?.get(next);
  if (part === undefined) {
    const refused = statusOf(next, false, refusedBy(next));
    return checkComponents(env, call, [...found, refused], afterInUs, fromState);
  }
  const id = takeId(env.draft);
  const request: HttpRequest = {
    kind: 'request',
    id,
    method: 'GET',
    path: '/healthz',
    query: [],
    contentType: '',
    accept: '*/*',
    userAgent: 'kube-probe/1.36',
    credential: '',
    kubectlCommand: '',
    body: null,
  };
  env.context.send({
    to: part,
    wire: 'http',
    verb: 'GET',
    label: request.path,
    body: request,
    role: 'request',
    afterInUs,
    cause: tracePhases(call, env.context, fromState, 'component'),
  });
  addInFlight(env, { id, call: asking, waitsFor: 'kubelet', kubelet: part });
}

function answer(
  env: Env,
  call: Call,
  found: readonly KubeObject[],
  afterInUs: number,
  fromState: string,
): void {
  const { context } = env;
  const { name } = call.info;
  const [only] = found;
  if (name !== '' && only === undefined) {
    const absent = notFound({ group: '', plural: 'componentstatus' }, name);
    return refuse(call, env, absent, afterInUs);
  }
  const objects = SortedMap.from(found.map((one) => [one.metadata.name ?? '', one] as const));
  const listing: Call = callWith(call, { plan: { kind: 'list', revision: 'any' } });
  const body =
    name === ''
      ? listBody(listing, { ...emptyCache('componentstatuses', 0), objects }, context)
      : renderResponseObject(call, only, context);
  const cause = tracePhases(call, context, fromState, 'answered', 200);
  respond(call, env, 200, body, afterInUs, undefined, cause);
}

/** A component answered, or nobody was there (`message` undefined). */
export function onComponentHealth(env: Env, flight: InFlightRequest, message: HttpMessage | undefined): void {
  const { call } = flight;
  removeInFlight(env, flight);
  if (call.plan.kind !== 'components') return;
  const { next, found } = call.plan;
  const isHealthy = message?.kind === 'response' && message.code === 200;
  const said = message?.kind === 'response' ? String(message.body) : refusedBy(next);
  checkComponents(env, call, [...found, statusOf(next, isHealthy, said)], 0, 'component');
}

/** Etcd answered a read, which only a member with a majority does. */
export function onEtcdHealth(env: Env, call: Call, problem: string): void {
  if (call.plan.kind !== 'components') return;
  const { next, found } = call.plan;
  checkComponents(env, call, [...found, statusOf(next, problem === '', problem || 'ok')], 0, 'etcd');
}
