/** Cites the messages of a command's requests, and the reports of its programs. */
import { type Evidence, observed, observedAll } from '../../../protocol/evidence.ts';
import type { EventId } from '../../../protocol/ids.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { Call } from '../../cluster-model/messages/calls.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { Command } from './command.ts';
import { logsOf, type Run } from './runs.ts';

export type Calls = readonly [Call, ...Call[]];

export const citeRequests = ([first, ...rest]: Calls): Evidence =>
  observed(first.request, ...rest.map(({ request }) => request));

/** For reads, watches and reviews, which always have a response: without one, a call is `unanswered`. */
export const citeResponses = (calls: Calls): Evidence =>
  observedAll(calls.map(({ response }) => response)) ?? citeRequests(calls);

/** What kube-apiserver asked etcd for these calls. */
export function citeEtcdRequests(trace: TraceWindow, calls: readonly Call[]): Evidence | undefined {
  const effects = calls
    .flatMap(({ phases }) => phases.filter(({ to }) => to === 'etcd'))
    .flatMap(({ id }) => trace.effectsOf(id));
  return observedAll(effects.filter((event) => event.kind === 'hop' && event.wire === 'etcd'));
}

/** The message from etcd that made kube-apiserver send this one. */
export function etcdMessageBehind(trace: TraceWindow, id: EventId): HopEvent | undefined {
  let cause = trace.eventById(trace.eventById(id)?.cause ?? 0);
  while (cause !== undefined && cause.kind !== 'hop') cause = trace.eventById(cause.cause);
  return cause?.wire === 'etcd' ? cause : undefined;
}

/** The log events that first report a program and its pipeline. Until there is one, the typed line. */
export function citeReports(command: Command, run: Run, untilUs: number): Evidence {
  const logs = logsOf(command).filter(({ atUs }) => atUs <= untilUs);
  const reports = [run, ...run.stages].map(({ id }) =>
    logs.find(({ programs }) => programs?.calls.some((call) => call.id === id)),
  );
  return observedAll(reports) ?? observed(command.prompt);
}
