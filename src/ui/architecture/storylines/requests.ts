/** Storylines of requests from outside: a user's, and a click in the Dashboard. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { isReady } from '../../../kube/api/ready-condition.ts';
import { appOf } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { evidenceAt } from '../../trace/evidence-at.ts';
import { observed, stateOf } from '../../../protocol/evidence.ts';
import { type Fact, fact } from '../../../protocol/cited-text.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { isAnswer, isStream } from '../../narration/hop-labels.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { viewStateDetailOf } from '../../cluster-model/components/view-state-detail.ts';
import { clientsAt } from '../../trace/traffic/responses.ts';
import { hostAndPort, serviceForAddress, servicesAt } from '../../trace/traffic/services.ts';
import { CLIENTS, isHandshake } from '../../trace/traffic/traffic-log.ts';
import { cardOfPart, deliveriesAfter, lastHop, lastSegmentOf, SECOND_IN_US } from '../../trace/hop-search.ts';
import { lastFaultUsOf } from '../fault-story.ts';
import { type Step, type StorylineReader, stepOf } from './step.ts';

const CALLS_MAX = 5;
const CANDIDATES_MAX = 12;
const PATIENCE_IN_US = 2 * SECOND_IN_US;

export function appNameOf(trace: TraceWindow, key: string, us: number): string {
  const pod = trace.objectAt(key, us)?.object as KubeObject | undefined;
  return pod === undefined ? lastSegmentOf(key) : appOf(pod).name;
}

export const citedAppOf = (trace: TraceWindow, key: string, us: number): Fact<string> =>
  fact(appNameOf(trace, key, us), evidenceAt(trace, key, us));

const requestLineOf = ({ verb, label }: HopEvent): string => `${verb} ${label.split(/[ ?]/)[0]}`;

/** The Service whose address the sender has called, before its kernel chose the receiver. */
function serviceOf(
  trace: TraceWindow,
  { from, dueAtUs }: HopEvent,
): { readonly service: string } | undefined {
  const kernel = viewStateDetailOf(trace.viewStateAt(`kernel/${from.split('/')[1]}`, dueAtUs), 'node-kernel');
  const address =
    from === CLIENTS
      ? clientsAt(trace, dueAtUs)?.url
      : kernel?.requests
          .filter(({ pod, protocol }) => pod === cardOfPart(from) && protocol === 'TCP')
          .toSorted((a, b) => b.atUs - a.atUs)
          .map((request) => `http://${request.address}:${request.port}/`)[0];
  const services = servicesAt(trace, dueAtUs);
  const found =
    address &&
    (services.find(({ clusterIP }) => clusterIP === hostAndPort(address).host) ??
      (from === CLIENTS && serviceForAddress(services, address)));
  return found ? { service: found.name } : undefined;
}

const podAt = (trace: TraceWindow, key: string, us: number): Pod | undefined =>
  trace.objectAt(key, us)?.object as Pod | undefined;

/** The ready replicas of a Pod's app, on all nodes. */
function readyReplicasOf(trace: TraceWindow, key: string, us: number): readonly string[] {
  const pod = podAt(trace, key, us);
  return trace
    .objectsAt(us, 'pods/')
    .filter(({ object }) => pod && appOf(object as Pod).id === appOf(pod).id && isReady(object as Pod))
    .map((one) => one.key);
}

/** A call to a Service has two stops: the rules in the caller's kernel, and the Pod that they choose. */
function serviceStepsOf(
  trace: TraceWindow,
  hop: HopEvent,
  kernel: string,
  variables: Step['variables'],
): readonly Step[] {
  const [from = '', to = ''] = [hop.from, hop.to].map(cardOfPart);
  const address = podAt(trace, to, hop.atUs)?.status?.podIP;
  const pinned = from === CLIENTS ? [kernel, to] : [from, to];
  const marks = readyReplicasOf(trace, to, hop.atUs);
  return [
    ...stepOf(hop, from === CLIENTS ? 'enter' : 'callService', {
      variables,
      pinned,
      stops: [from, kernel],
      facts: { podIp: address },
    }),
    ...stepOf(hop, 'deliver', {
      variables,
      marks,
      stops: [kernel, to],
    }),
  ];
}

/** The path and the Service of the Ingress rule that leads to a Pod's address. */
function ruleOf(trace: TraceWindow, { from, atUs }: HopEvent, address: string): string | undefined {
  const { rules = [] } = viewStateDetailOf(trace.viewStateAt(from, atUs), 'ingress') ?? {};
  return rules.flatMap(({ path, backends }) =>
    backends.flatMap(({ service, addresses }) =>
      addresses.includes(address) ? `${path} → ${lastSegmentOf(service)}` : [],
    ),
  )[0];
}

/** A lookup can fail, and not every name is that of a Service with a cluster IP. */
function lookupStepOf(
  trace: TraceWindow,
  hop: HopEvent,
  variables: Step['variables'],
  nowUs: number,
): readonly Step[] {
  const isFound = deliveredResponseOf(trace, hop, nowUs)?.verb === 'NOERROR';
  const service = servicesAt(trace, hop.atUs).find(({ name, namespace }) =>
    hop.label.startsWith(`${name}.${namespace}.svc.`),
  );
  const serviceIp = (isFound && service?.clusterIP) || undefined;
  const name = service?.name ?? hop.label.replace(/\.$/, '');
  return stepOf(hop, serviceIp ? 'lookup' : isFound ? 'lookupOther' : 'lookupFailed', {
    variables: { ...variables, name: fact(name, observed(hop)) },
    facts: { name, serviceIp },
  });
}

function callStepsOf(trace: TraceWindow, hop: HopEvent, entrance: string, nowUs: number): readonly Step[] {
  const [from = '', to = ''] = [hop.from, hop.to].map(cardOfPart);
  const variables = {
    from: citedAppOf(trace, from, hop.atUs),
    app: citedAppOf(trace, to, hop.atUs),
    node: fact(lastSegmentOf(entrance), stateOf(entrance, hop.atUs)),
    request: fact(requestLineOf(hop), observed(hop)),
  };
  if (hop.verb === 'A?') return lookupStepOf(trace, hop, variables, nowUs);
  const isIngress = (part: string) => trace.dynamicComponents.kindAt(part, hop.atUs) === 'ingress';
  if (hop.from === CLIENTS)
    return isIngress(hop.to)
      ? stepOf(hop, 'ingress', {
          variables,
          facts: { host: clientsAt(trace, hop.atUs)?.host, request: variables.request.value },
        })
      : serviceStepsOf(trace, hop, entrance, variables);
  // The Ingress controller connects to a Pod's own address.
  if (isIngress(hop.from))
    return stepOf(hop, 'route', {
      variables,
      pinned: [to],
      facts: { rule: ruleOf(trace, hop, podAt(trace, to, hop.atUs)?.status?.podIP ?? '') },
    });
  const via = serviceOf(trace, hop);
  const kernel = `kernel/${hop.from.split('/')[1]}`;
  return via
    ? serviceStepsOf(trace, hop, kernel, {
        ...variables,
        service: fact(via.service, stateOf(kernel, hop.dueAtUs)),
      })
    : stepOf(hop, 'call', { variables, pinned: [from, to] });
}

/** The hop that hands the response to the sender of a request. */
export const deliveredResponseOf = (
  trace: TraceWindow,
  request: HopEvent,
  nowUs: number,
): HopEvent | undefined =>
  trace
    .byExchange(request.exchange)
    .find((hop) => hop.id > request.id && hop.to === request.from && !isHandshake(hop) && hop.atUs <= nowUs);

/** The response, or that none has come. */
function endingOf(trace: TraceWindow, first: HopEvent, nowUs: number): readonly Step[] {
  const response = deliveredResponseOf(trace, first, nowUs);
  const ending = { stops: [CLIENTS], isLast: true };
  if (response === undefined)
    return nowUs < first.atUs + PATIENCE_IN_US ? [] : stepOf(first, 'stuck', { ...ending, isFailure: true });
  const { verb: code } = response;
  const isFailure = !/^[23]\d\d$/.test(code);
  return stepOf(response, isFailure ? 'error' : 'respond', {
    ...ending,
    variables: { code: fact(code, observed(response)) },
    isFailure,
    isResponse: true,
  });
}

function requestStepsOf(trace: TraceWindow, first: HopEvent, nowUs: number): readonly Step[] {
  const calls = deliveriesAfter(trace, first, nowUs).filter(
    (hop) => hop.to.startsWith('process/') && /^(?:A\?|[A-Z]+)$/.test(hop.verb) && !isAnswer(hop),
  );
  // A resolver may try several names, and a proxy several times.
  const distinct = calls.filter(
    (hop, i) => hop.verb !== calls[i + 1]?.verb || hop.from !== calls[i + 1]?.from,
  );
  const steps = distinct
    .slice(0, CALLS_MAX)
    .flatMap((hop) => callStepsOf(trace, hop, first.to, nowUs))
    .map((step) => ({ ...step, response: deliveredResponseOf(trace, step.hop, nowUs) }));
  const unanswered = stepOf(first, 'arrive', {
    variables: { node: fact(lastSegmentOf(first.to), observed(first)) },
    pinned: [first.to],
  });
  return [...(steps.length > 0 ? steps : unanswered), ...endingOf(trace, first, nowUs)];
}

/** The map opens one node, so it prefers a recent request whose Pods share one. A failure is never passed over. */
export const requestStoryline: StorylineReader = (trace, beginUs, nowUs) => {
  const nodeOf = (id: string) => podAt(trace, id, nowUs)?.spec.nodeName ?? lastSegmentOf(id);
  const candidates: (readonly Step[])[] = [];
  for (let us = beginUs; candidates.length < CANDIDATES_MAX && us > lastFaultUsOf(trace, nowUs);) {
    const first = lastHop(trace.traffic, us, 60, ({ from, role }) => from === CLIENTS && role === 'request');
    if (first === undefined || first.atUs < lastFaultUsOf(trace, nowUs)) break;
    const steps = requestStepsOf(trace, first, nowUs);
    const nodes = new Set(steps.flatMap(({ pinned = [] }) => pinned.map(nodeOf)));
    if (nodes.size <= 1 || steps.at(-1)?.isFailure) return steps;
    candidates.push(steps);
    us = first.atUs - 1;
  }
  return candidates[0] ?? [];
};

export const dashboardStoryline: StorylineReader = (trace, beginUs, nowUs) => {
  const click = lastHop(
    trace.traffic,
    beginUs,
    Infinity,
    (hop) => hop.from === 'browser' && hop.label.startsWith('/clusters/') && !isStream(hop),
  );
  if (click === undefined) return [];
  const hops = deliveriesAfter(trace, click, nowUs);
  const arrival = hops.find(({ from }) => from === 'browser');
  const request = hops.find(({ to }) => to.startsWith('kube-apiserver'));
  const response = request && trace.answerOf(request.exchange);
  const variables = {
    ...(request && { request: fact(requestLineOf(request), observed(request)) }),
    ...(response && { code: fact(response.verb, observed(response)) }),
  };
  return [
    ...stepOf(arrival, 'click'),
    ...stepOf(request, 'proxy', { variables }),
    ...stepOf(response, 'answer', {
      variables,
      stops: [response?.from ?? ''],
      isFailure: !response?.verb.startsWith('2'),
      isLast: true,
    }),
  ];
};
