/**
 * The agent's view state: how far each file has been read, how full its queue is, and what happened to the
 * lines.
 */
import type { ViewState, LogAgentDetail } from '../../../../protocol/view-state.ts';
import { ownerOf } from './kubernetes.ts';
import type { AgentOptions, AgentState, Harvest } from './types.ts';

const FILES_MAX = 24;

/** `shop/web-1/nginx` */
function nameOf({ path }: Harvest): string {
  const owner = ownerOf(path);
  return owner === null ? path : `${owner.pod}/${owner.container}`;
}

function filesOf({ files }: AgentState): LogAgentDetail['files'] {
  const behind = ({ sizeInBytes, ackedOffset }: Harvest) => sizeInBytes - ackedOffset;
  return [...files.values()]
    .sort((one, two) => behind(two) - behind(one) || two.sizeInBytes - one.sizeInBytes)
    .slice(0, FILES_MAX)
    .map((file) => ({
      name: nameOf(file),
      sizeInBytes: file.sizeInBytes,
      readInBytes: file.offset,
      ackedInBytes: file.ackedOffset,
    }));
}

function detailOf(state: AgentState): LogAgentDetail {
  const { config, queue, sentUntil, link, counts, files } = state;
  return {
    kind: 'log-agent',
    files: filesOf(state),
    fileCount: files.size,
    addsPodMetadata: [config, ...(config?.inputs ?? [])].some((one) =>
      one?.processors.some((processor) => processor.do === 'add_kubernetes_metadata'),
    ),
    queue: { events: queue.size, max: config?.queueMax ?? 0 },
    underWay: Math.max(0, sentUntil - queue.first),
    server: config?.hosts.join(', ') ?? '',
    link: link.phase === 'looking-up' ? 'connecting' : link.phase,
    readLines: counts.read,
    ackedEvents: counts.acked,
    resentEvents: counts.resent,
    lostLines: counts.lostLines,
    lostInBytes: counts.lostInBytes,
  };
}

const CODES: Readonly<Record<LogAgentDetail['link'], string>> = {
  closed: 'waiting.logstash',
  connecting: 'waiting.logstash',
  open: 'waiting.logAck',
  'held-up': 'waiting.logAck',
  resting: 'waiting.logstash',
};

export function logAgentViewState({ id, kind, place }: AgentOptions, state: AgentState): ViewState {
  const { phase, failure } = state;
  const detail = detailOf(state);
  const isFull = detail.queue.events >= detail.queue.max;
  const isHeldUp =
    phase === 'running' &&
    detail.queue.events > 0 &&
    (isFull || detail.link === 'resting' || detail.link === 'held-up');
  return {
    id,
    kind,
    title: 'Filebeat',
    place: place.machine,
    status: phase === 'ended' ? 'failed' : phase === 'starting' ? 'pending' : isHeldUp ? 'warning' : 'ready',
    waitingFor: isHeldUp ? { code: isFull ? 'waiting.logRoom' : CODES[detail.link] } : null,
    badges: [],
    gauges: [],
    rows: failure === '' ? [] : [{ name: 'logProblem', value: failure }],
    charts: [],
    timers: [],
    detail,
  };
}
