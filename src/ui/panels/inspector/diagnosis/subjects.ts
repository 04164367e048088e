/** Maps what the user selects to the subjects of a diagnosis. */
import type { HopEvent, LogEvent } from '../../../../protocol/trace.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { requestPathOf } from '../../../trace/traffic/request-path.ts';
import { servicesAt } from '../../../trace/traffic/services.ts';
import { isOnNetwork } from '../../../inside/node-kernel/connections.ts';
import { COMMAND_PREFIX } from '../../../widgets/diagnosis/open-diagnosis.ts';
import type { InspectorSubject } from '../subject.ts';

export interface DiagnosisTarget {
  /** The subjects whose chains would explain the selection, best first. */
  readonly subjects: readonly string[];
  /** Set for a command and a failed request. They get a Diagnosis tab even if no chain explains them. */
  readonly progress?: 'running' | 'failed' | 'succeeded';
}

const NOTHING: DiagnosisTarget = { subjects: [] };

function commandTarget(trace: TraceWindow, line: LogEvent, us: number): DiagnosisTarget {
  const lines = trace.logsOf(line.source, us);
  const prompt = lines.findLast(({ id, stream }) => stream === 'prompt' && id <= line.id);
  if (prompt === undefined) return NOTHING;
  const exit = lines.find(({ id, stream }) => stream === 'exit' && id > prompt.id);
  return {
    subjects: [COMMAND_PREFIX + prompt.id],
    progress: exit === undefined ? 'running' : exit.text === '0' ? 'succeeded' : 'failed',
  };
}

function requestTarget(trace: TraceWindow, hop: HopEvent, us: number): DiagnosisTarget {
  // The system call that starts a request is not part of its exchange, but gives it its id.
  const exchange = hop.exchange === 0 ? hop.id : hop.exchange;
  const path = isOnNetwork({ ...hop, exchange }) ? requestPathOf(trace, exchange) : undefined;
  if (path === undefined || path.answeredAtUs > us) return NOTHING;
  if (!path.isFailed && !(Number.parseInt(path.answer?.verb ?? '', 10) >= 400)) return NOTHING;
  const destinations = path.stops.map(({ ends }) => ends.split(' → ')[1]?.split(':')[0]);
  const services = servicesAt(trace, us).filter(({ clusterIP }) => destinations.includes(clusterIP));
  // A process sends for its Pod.
  const sender = (path.stops[0]?.part ?? '').replace(/^process\/[^/]+\/([^/]+\/[^/]+)\/.*/, 'pods/$1');
  return { subjects: [...services.map(({ key }) => key), sender], progress: 'failed' };
}

export function diagnosisTargetOf(
  trace: TraceWindow,
  subject: InspectorSubject,
  us: number,
): DiagnosisTarget {
  if (subject.kind === 'object') return { subjects: [subject.key] };
  if (subject.kind === 'message') return requestTarget(trace, subject.hop, us);
  if (subject.kind === 'event' && subject.event.kind === 'log')
    return commandTarget(trace, subject.event, us);
  if (subject.kind !== 'part') return NOTHING;
  // kubectl stands for its latest command.
  const latest = subject.part === 'kubectl' ? trace.logsOf('t1', us).at(-1) : undefined;
  const commands = latest === undefined ? [] : commandTarget(trace, latest, us).subjects;
  return { subjects: [subject.part, ...commands] };
}
