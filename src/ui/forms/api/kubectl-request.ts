/** The request of kubectl's latest command, and its response. */
import { observed } from '../../../protocol/evidence.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { type PartFault, partFaultOn } from '../../cluster-model/components/part-fault.ts';
import { APISERVER, KUBECTL } from '../../cluster-model/components/topology.ts';
import { viewStateDetailOf } from '../../cluster-model/components/view-state-detail.ts';
import type { Translate } from '../../kit/i18n.ts';
import { verbWithReason } from '../../narration/event-text.ts';
import { TONES } from '../../shapes/basics.ts';
import { countUpTo } from '../../trace/sorted-index.ts';
import { latestCommand, type ReportedCommand } from '../../trace/latest-command.ts';
import type { FormReading } from '../form.ts';
import { IDLE_LANE, type Lanes, REQUEST_COLOUR } from '../parts/lanes.ts';

export interface KubectlRequest {
  readonly command: ReportedCommand | undefined;
  readonly request: HopEvent | undefined;
  readonly server: string;
  readonly fault: PartFault | null;
  readonly lanes: Lanes;
}

export const contextNamespaceOf = ({ trace, us }: FormReading): string =>
  viewStateDetailOf(trace.viewStateAt(KUBECTL, us), 'kubectl')?.contextNamespace || 'default';

/** A lane without a message is idle. */
export function lanesOf(t: Translate, request?: HopEvent, response?: HopEvent): Lanes {
  const isRefused = response?.verb === 'RST';
  return {
    isRefused,
    request: request
      ? {
          state: 'open',
          evidence: observed(request),
          colour: REQUEST_COLOUR,
          verb: isRefused ? t('form.dns.connect') : request.verb,
        }
      : IDLE_LANE,
    response: response
      ? {
          state: 'open',
          evidence: observed(response),
          colour: TONES[response.verb.startsWith('2') ? 'good' : 'bad'],
          verb: isRefused ? t('form.connection.refused') : verbWithReason(response.verb),
        }
      : IDLE_LANE,
  };
}

export function kubectlRequestOf(
  reading: FormReading<'with:command=TEXT'>,
  isHidden = false,
): KubectlRequest {
  const { trace, us, t, topology } = reading;
  const command = latestCommand(trace, us);
  const request = trace.hops
    .slice(
      countUpTo(trace.hops, (command?.prompt.atUs ?? us) - 1, ({ atUs }) => atUs),
      countUpTo(trace.hops, us, ({ atUs }) => atUs),
    )
    .findLast(({ from, role, wire }) => from === KUBECTL && role === 'request' && wire === 'http');
  const server = request?.to ?? topology.components.find(({ id }) => id === APISERVER)?.parts[0] ?? '';
  const fault = partFaultOn(trace, us, server);
  // A request from before the server failed or recovered says nothing about it now, nor about the next command.
  const isOutdated = request !== undefined && partFaultOn(trace, request.atUs, server) !== fault;
  if (isHidden || isOutdated || reading.setting('with:command') !== undefined)
    return { server, fault, lanes: lanesOf(t), command: undefined, request: undefined };
  const answer = request && trace.answerOf(request.id);
  const lanes = lanesOf(t, request, answer && answer.atUs <= us ? answer : undefined);
  return { server, fault, lanes, command, request };
}
