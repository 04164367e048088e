/**
 * pods/NAME/log, exec, attach and portforward, which the API server proxies to the Pod's kubelet.
 * Models registry/core/pod/rest/log.go, subresources.go and strategy.go LogLocation, ExecLocation.
 */
import { type FieldError, forbiddenValue, invalidValue } from '../../../kube/api/field-error.ts';
import { badRequest, invalid, notFound, plainError, type Status } from '../../../kube/api/status.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { type HttpFrame, type HttpMessage, type HttpRequest, queryValue, uriOf } from '../../wires/http.ts';
import { describeForwarded } from '../../wires/port-forward.ts';
import { withCause } from './refusal-cause.ts';
import { requestLabelOf, refuse, respond, subjectOfCall, tracePhases } from './response.ts';
import { takeId } from './etcd-client.ts';
import { removeInFlight, addInFlight } from './in-flight.ts';
import { callWith, type Call, type Env, type InFlightRequest } from './types.ts';

/** The container that is meant, or why none is. */
export function containerOf(call: Call, pod: Pod): string | Status {
  const { spec } = pod;
  const asked = queryValue(call.request, 'container');
  const names = [...(spec.initContainers ?? []), ...spec.containers, ...(spec.ephemeralContainers ?? [])].map(
    (c) => c.name,
  );
  if (asked !== '')
    return names.includes(asked)
      ? asked
      : badRequest(`container ${asked} is not valid for pod ${call.info.name}`);
  const only = spec.containers[0]?.name;
  if (spec.containers.length === 1 && only !== undefined) return only;
  return badRequest(
    `a container name must be specified for pod ${call.info.name}, choose one of: [${names.join(' ')}]`,
  );
}

/** What is wrong with the options of a log. Models core validation ValidatePodLogOptions. */
function optionsRefusal({ request, info }: Call): Status | undefined {
  const errors: FieldError[] = [];
  const least = (field: string, min: number, what: string) => {
    const text = queryValue(request, field);
    if (text !== '' && Number(text) < min) errors.push(invalidValue(field, Number(text), what));
  };
  least('tailLines', 0, 'must be greater than or equal to 0');
  least('limitBytes', 1, 'must be greater than 0');
  if (queryValue(request, 'sinceSeconds') !== '' && queryValue(request, 'sinceTime') !== '')
    errors.push(forbiddenValue('[]', 'at most one of `sinceTime` or `sinceSeconds` may be specified'));
  else least('sinceSeconds', 1, 'must be greater than 0');
  return errors.length === 0 ? undefined : invalid({ group: '', kind: 'PodLogOptions' }, info.name, errors);
}

/** The kubelet's own path for what is asked. */
function rootOf({ info }: Call): string {
  return `/${info.subresource === 'log' ? 'containerLogs' : info.subresource}/${info.namespace}/${info.name}`;
}

/** Goes on to the kubelet of the Pod's node. */
export function proxyToKubelet(env: Env, call: Call, object: KubeObject): void {
  const { draft, config, context } = env;
  const pod = object as Pod;
  // Ports belong to the Pod as a whole.
  const isForward = call.info.subresource === 'portforward';
  const container = isForward ? (pod.spec.containers[0]?.name ?? '') : containerOf(call, pod);
  if (typeof container !== 'string') return refuse(call, env, container, 0);
  const strange = optionsRefusal(call);
  if (strange !== undefined) return refuse(call, env, strange, 0);
  const node = pod.spec.nodeName ?? '';
  if (node === '' && call.info.subresource !== 'log') {
    const unbound = withCause(badRequest(`pod ${call.info.name} does not have a host assigned`), {
      kind: 'noNode',
    });
    return refuse(call, env, unbound, 0);
  }
  if (node === '') return respond(call, env, 204, '', 0, '');
  // The error of the missing node speaks of Pods: they are what the request is about.
  if (draft.caches.get('minions')?.objects.has(node) === false)
    return refuse(call, env, notFound({ group: '', plural: 'pods' }, node), 0);
  const kubelet = config.kubelets.get(node);
  if (kubelet === undefined || !context.isThere(kubelet))
    return refuse(call, env, plainError('no preferred addresses found; known addresses: []'), 0);
  const id = takeId(draft);
  const query = call.request.query.filter(([key]) => key !== 'container');
  const path = `${rootOf(call)}/${container}`;
  const request: HttpRequest = {
    kind: 'request',
    id,
    method: 'GET',
    path,
    query,
    contentType: '',
    accept: '*/*',
    userAgent: 'kube-apiserver/v1.36.3',
    credential: 'kube-apiserver-kubelet-client',
    kubectlCommand: '',
    body: null,
    ...(call.request.headers ? { headers: call.request.headers } : {}),
  };
  const cause = tracePhases(call, context, 'etcd', 'kubelet');
  context.send({
    to: kubelet,
    wire: 'http',
    verb: 'GET',
    label: uriOf(request),
    body: request,
    role: 'request',
    subject: subjectOfCall(call),
    cause,
  });
  addInFlight(env, {
    id,
    call: callWith(call, { seated: true, level: '', object }),
    waitsFor: 'kubelet',
    kubelet,
  });
}

/** Passes a connection on an open port-forward tunnel to the kubelet. It is not authorized again. */
export function onClientFrame({ draft, context }: Env, client: string, frame: HttpFrame): void {
  const flight = draft.flights.find(({ call }) => call.client === client && call.request.id === frame.id);
  if (flight?.waitsFor !== 'kubelet') return;
  context.send({
    to: flight.kubelet,
    wire: 'http',
    ...describeForwarded(frame.forwarded.data),
    body: { ...frame, id: flight.id },
    role: 'event',
    subject: subjectOfCall(flight.call),
  });
}

/** Passes a kubelet's response, or a message of its stream, to the client. */
export function onKubeletMessage(env: Env, flight: InFlightRequest, message: HttpMessage): void {
  const { call } = flight;
  const { context } = env;
  const forward = (verb: string, body: HttpMessage, role: 'event' | 'answer') =>
    context.send({
      to: call.client,
      wire: 'http',
      verb,
      label: requestLabelOf(call),
      body,
      role,
      exchange: call.exchange,
      subject: subjectOfCall(call),
    });
  const verb = call.info.subresource === 'portforward' ? 'DATA' : 'CHUNK';
  if (message.kind === 'stream') forward(verb, { ...message, id: call.request.id }, 'event');
  if (message.kind === 'end') {
    forward('END', { kind: 'end', id: call.request.id }, 'answer');
    removeInFlight(env, flight);
  }
  if (message.kind !== 'response') return;
  if (message.code === 200 && message.body === null) {
    forward('200', { ...message, id: call.request.id }, 'event');
    removeInFlight(env, flight);
    env.draft.flights = [...env.draft.flights, { ...flight, streaming: true }];
    return;
  }
  removeInFlight(env, flight);
  if (message.code < 400) {
    const cause = tracePhases(call, context, 'kubelet', 'answered', message.code);
    return respond(call, env, message.code, message.body, 0, message.contentType, cause);
  }
  const text = typeof message.body === 'string' ? message.body.trim() : '';
  const status =
    text === '' ? (message.body as Status) : message.code === 400 ? badRequest(text) : plainError(text);
  refuse(call, env, status, 0);
}

/** The kubelet is not there, or went away while it answered. `isSilent`: its node does not respond either. */
export function onKubeletGone(env: Env, flight: InFlightRequest, isSilent: boolean): void {
  removeInFlight(env, flight);
  const { call } = flight;
  const { context } = env;
  if (flight.streaming) {
    context.send({
      to: call.client,
      wire: 'http',
      verb: 'END',
      label: requestLabelOf(call),
      body: { kind: 'end', id: call.request.id },
      role: 'answer',
      exchange: call.exchange,
    });
    return;
  }
  refuse(call, env, dialErrorOf(call, isSilent ? 'i/o timeout' : 'connect: connection refused'), 0);
}

const LOG_OPTIONS = [
  'follow',
  'limitBytes',
  'previous',
  'sinceSeconds',
  'sinceTime',
  'tailLines',
  'timestamps',
];

/** A log is a plain GET. The others upgrade their connection (apimachinery util/proxy/upgradeaware.go). */
function dialErrorOf(call: Call, cause: string): Status {
  const pod = call.object as Pod;
  const address = `${pod.status?.hostIP ?? pod.spec.nodeName ?? ''}:10250`;
  const error = `dial tcp ${address}: ${cause}`;
  if (call.info.subresource !== 'log') return plainError(`error dialing backend: ${error}`);
  const path = `${rootOf(call)}/${containerOf(call, pod) as string}`;
  const query = LOG_OPTIONS.flatMap((name) => call.request.query.filter(([key]) => key === name));
  return plainError(`Get "https://${address}${uriOf({ path, query })}": ${error}`);
}
