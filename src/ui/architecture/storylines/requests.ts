/** Storylines of requests from outside: a user's, and a click in the Dashboard. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { appOf } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { isAnswer, isStream } from '../../narration/hop-labels.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { viewStateDetailOf } from '../../cluster-model/components/view-state-detail.ts';
import { clientsAt } from '../../trace/traffic/responses.ts';
import { hostAndPort, serviceForAddress, servicesAt } from '../../trace/traffic/services.ts';
import { CLIENTS, isHandshake } from '../../trace/traffic/traffic-log.ts';
import {
  cardOfPart,
  deliveriesAfter,
  isProgram,
  lastHop,
  lastSegmentOf,
  SECOND_IN_US,
} from '../../trace/hop-search.ts';
import { type Step, type StorylineReader, stepOf } from './step.ts';

const CALLS_MAX = 5;
const PATIENCE_IN_US = 2 * SECOND_IN_US;

export function appNameOf(trace: TraceWindow, key: string, us: number): string {
  const pod = trace.objectAt(key, us)?.object as KubeObject | undefined;
  return pod === undefined ? lastSegmentOf(key) : appOf(pod).name;
}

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

/** The Service's address, and the Pod's that the kernel has put in its place. */
function translationOf(trace: TraceWindow, hop: HopEvent, service: string | undefined): string {
  const from = servicesAt(trace, hop.atUs).find(({ name }) => name === service)?.clusterIP;
  const to = (trace.objectAt(cardOfPart(hop.to), hop.atUs)?.object as Pod | undefined)?.status?.podIP;
  return from && to ? `${from} → ${to}` : requestLineOf(hop);
}

function callStepOf(trace: TraceWindow, hop: HopEvent, kernel: string): readonly Step[] {
  const to = cardOfPart(hop.to);
  const params = {
    from: appNameOf(trace, cardOfPart(hop.from), hop.atUs),
    app: appNameOf(trace, to, hop.atUs),
  };
  if (hop.verb === 'A?') {
    const [name = ''] = hop.label.split('.');
    const address = servicesAt(trace, hop.atUs).find((service) => service.name === name)?.clusterIP;
    return stepOf(hop, 'lookup', `${name} = ${address ?? '?'}`, { params: { ...params, name } });
  }
  if (hop.from === CLIENTS) {
    const id = isProgram(hop.to, 'controller') ? 'ingress' : 'forward';
    return stepOf(hop, id, requestLineOf(hop), { params, stops: [kernel, to], ...serviceOf(trace, hop) });
  }
  // The Ingress controller connects to a Pod's own address.
  if (isProgram(hop.from, 'controller')) {
    const host = viewStateDetailOf(trace.viewStateAt(hop.from, hop.dueAtUs), 'ingress')?.latest?.host ?? '';
    return stepOf(hop, 'route', `${host}${hop.label.split(/[ ?]/)[0]} → ${params.app}`, { params });
  }
  const via = serviceOf(trace, hop);
  const stops = [cardOfPart(hop.from), ...(via ? [`kernel/${hop.from.split('/')[1]}`] : []), to];
  return stepOf(hop, via ? 'callService' : 'call', translationOf(trace, hop, via?.service), {
    params: { ...params, ...via },
    stops,
    ...via,
  });
}

/** The response, or the place where the request got stuck. */
function endingOf(
  trace: TraceWindow,
  first: HopEvent,
  steps: readonly Step[],
  nowUs: number,
): readonly Step[] {
  const response = trace
    .byExchange(first.exchange)
    .find((hop) => hop.to === CLIENTS && !isHandshake(hop) && hop.atUs <= nowUs);
  if (response !== undefined) {
    const { verb: code } = response;
    const isFailure = !/^[23]\d\d$/.test(code);
    const stops = [steps[1]?.stops.at(-1) ?? first.to, CLIENTS];
    return stepOf(response, isFailure ? 'error' : 'respond', code, { params: { code }, stops, isFailure });
  }
  const atUs = first.atUs + PATIENCE_IN_US;
  const stops = steps.at(-1)?.stops.slice(-1) ?? [];
  return nowUs < atUs
    ? []
    : stepOf(first, 'stuck', 'timeout', { stops, atUs, dueAtUs: atUs, isFailure: true });
}

export const requestStoryline: StorylineReader = (trace, beginUs, nowUs) => {
  const first = lastHop(
    trace.traffic,
    beginUs,
    60,
    ({ from, role }) => from === CLIENTS && role === 'request',
  );
  if (first === undefined) return [];
  const calls = deliveriesAfter(trace, first, nowUs).filter(
    (hop) => hop.to.startsWith('process/') && /^(?:A\?|[A-Z]+)$/.test(hop.verb) && !isAnswer(hop),
  );
  // A resolver may try several names, and a proxy several times.
  const distinct = calls.filter(
    (hop, i) => hop.verb !== calls[i + 1]?.verb || hop.from !== calls[i + 1]?.from,
  );
  const label = distinct[0] === undefined ? first.verb : requestLineOf(distinct[0]);
  const steps = [
    ...stepOf(first, 'enter', label, { params: { node: lastSegmentOf(first.to) } }),
    ...distinct.slice(0, CALLS_MAX).flatMap((hop) => callStepOf(trace, hop, first.to)),
  ];
  return [...steps, ...endingOf(trace, first, steps, nowUs)];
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
  const label = `${click.verb} ${lastSegmentOf(requestLineOf(click))}`;
  const params = { request: request === undefined ? '' : requestLineOf(request), code: response?.verb ?? '' };
  return [
    ...stepOf(arrival, 'click', label),
    ...stepOf(request, 'proxy', label, { params }),
    ...stepOf(response, 'answer', params.code, { params, isFailure: !params.code.startsWith('2') }),
  ];
};
