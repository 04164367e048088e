/** Filebeat as a program in a container: it follows the log files of its node and ships their lines to Logstash. Models filebeat/beater/filebeat.go. */
import { ownValue } from '../../../../base/lookup.ts';
import { AppendList } from '../../../../base/collections/append-list.ts';
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { PartId } from '../../../../protocol/ids.ts';
import type { Context, Delivery, DynamicComponent, Part } from '../../../sim/part.ts';
import { allSynced, createInformers, handleInformers, startInformers } from '../../../client-go/informer.ts';
import { isFileAnswer, LOG_FILE_TIMERS } from '../../../wires/files.ts';
import { PROGRAM_TIMERS, type ServerConfig } from '../../../wires/program.ts';
import { serviceAccountUserOf } from '../../../os/service-account.ts';
import { configFileOf, readConfig } from './config.ts';
import { VERSION } from './events.ts';
import { logAgentViewState } from './view-state.ts';
import { withGone } from './kubernetes.ts';
import { writeAgentLog } from './log.ts';
import {
  loadRegistry,
  POLL_TIMER,
  onDiskLost,
  onFileAnswer,
  onFileGone,
  onPollTimer,
  onFileChanged,
  readNextFile,
  REGISTRY_TIMER,
  scan,
  SCAN_TIMER,
  storeRegistry,
} from './reading.ts';
import { ACK_TIMER, connect, CONNECT_TIMER, FLUSH_TIMER, onNetwork, onAckTimeout, ship } from './shipping.ts';
import type { AgentOptions, AgentState } from './types.ts';

/** Without an answer of the API server it begins all the same, and its events say nothing of Pods. */
const PATIENCE_IN_US = 10_000_000;
const PATIENCE_TIMER = 'pods-limit';

function informersOf({ apiserver, place }: AgentOptions) {
  return createInformers(
    {
      name: 'informers',
      channel: 0,
      apiserver,
      userAgent: `Filebeat/${VERSION}`,
      credential: serviceAccountUserOf(place),
      qps: 0,
      burst: 0,
    },
    [{ name: 'pods', path: '/api/v1/pods', fieldSelector: `spec.nodeName=${place.machine}` }],
  );
}

function start(options: AgentOptions, context: Context): AgentState {
  const { place } = options;
  const file = configFileOf(place.argv);
  const variables = { NODE_NAME: place.machine, HOSTNAME: place.hostname };
  const read = readConfig(file, ownValue(place.files, file), variables);
  const informers = informersOf(options);
  const state: AgentState = {
    phase: 'starting',
    failure: '',
    config: null,
    informers,
    gonePods: SortedMap.empty(),
    files: SortedMap.empty(),
    remembered: SortedMap.empty(),
    ready: [],
    reading: 0,
    queue: AppendList.empty(),
    sentUntil: 0,
    link: { phase: 'closed' },
    backoffInUs: 0,
    isRegistryDue: false,
    counts: { read: 0, acked: 0, resent: 0, dropped: 0, lostLines: 0, lostInBytes: 0 },
    nextId: 1,
  };
  if ('error' in read) {
    const told = writeAgentLog(options, state, 'error', '', `Exiting: ${read.error}`, context);
    context.exit(1);
    return { ...told, phase: 'ended', failure: read.error };
  }
  context.timer({ name: PATIENCE_TIMER, afterInUs: PATIENCE_IN_US, periodic: true, background: true });
  const running = { ...state, config: read.config, informers: startInformers(informers, context) };
  return writeAgentLog(options, running, 'info', '', `filebeat start running. Version: ${VERSION}`, context);
}

/** Asked to end, it writes down how far it has come, and leaves the rest to its next process. */
function quit(options: AgentOptions, state: AgentState, context: Context): AgentState {
  const stored = storeRegistry(options, state, context);
  const told = writeAgentLog(options, stored, 'info', '', 'filebeat stopped.', context);
  context.exit(0);
  return { ...told, phase: 'ended' };
}

function onTimer(
  options: AgentOptions,
  state: AgentState,
  { name, data }: Extract<Delivery, { kind: 'timer' }>,
  context: Context,
): AgentState | null {
  if (name.startsWith(LOG_FILE_TIMERS.more)) return onFileChanged(state, data as string, context);
  if (name.startsWith(LOG_FILE_TIMERS.gone)) return onFileGone(options, state, data as string, context);
  if (name.startsWith(POLL_TIMER)) return onPollTimer(options, state, data as string, context);
  switch (name) {
    case SCAN_TIMER:
      if (state.phase === 'starting') return begin(options, state, context);
      scan(options, state, context);
      return state;
    case REGISTRY_TIMER:
      return storeRegistry(options, state, context);
    case FLUSH_TIMER:
      return ship(options, state, context);
    case CONNECT_TIMER:
      return connect(options, state, context);
    case ACK_TIMER:
      return onAckTimeout(options, state, context);
    case PATIENCE_TIMER:
      return begin(options, state, context);
    case PROGRAM_TIMERS.term:
      return quit(options, state, context);
    case PROGRAM_TIMERS.changed:
      return state;
    default:
      return null;
  }
}

/** The Pods are known, or nobody tells of them: files are looked for where the last process left off. */
function begin(options: AgentOptions, state: AgentState, context: Context): AgentState {
  if (state.phase === 'starting' && state.config !== null) loadRegistry(options, state.config, context);
  return state;
}

function dispatch(
  options: AgentOptions,
  state: AgentState,
  delivery: Delivery,
  context: Context,
): AgentState {
  const { runtime } = options.place;
  if (delivery.kind === 'message' && delivery.from === runtime && isFileAnswer(delivery.body))
    return ship(options, onFileAnswer(options, state, delivery.body, context), context);
  if (delivery.kind === 'refused' && delivery.to === runtime) return onDiskLost(state, context);
  if (delivery.kind === 'reset' && delivery.peer === runtime) return onDiskLost(state, context);
  const heard = onNetwork(options, state, delivery, context);
  // With an acknowledgement there is room for more.
  if (heard !== null) return readNextFile(options, heard, context);
  const rung = delivery.kind === 'timer' ? onTimer(options, state, delivery, context) : null;
  if (rung !== null) return rung;
  const { set, changes } = handleInformers(state.informers, delivery, context);
  if (set === state.informers) return state;
  let { gonePods } = state;
  for (const change of changes)
    if (change.type === 'delete')
      gonePods = withGone(gonePods, change.key, change.object as unknown as Pod, context.nowUs);
  const next = { ...state, informers: set, gonePods };
  return !allSynced(state.informers) && allSynced(set) ? begin(options, next, context) : next;
}

export function createLogAgentInContainer(
  { id, kind, config }: DynamicComponent,
  apiserver: PartId,
): Part<AgentState> {
  const place = config as ServerConfig;
  const options: AgentOptions = { id, kind, apiserver, place };
  return {
    id,
    kind,
    title: 'Filebeat',
    machine: place.machine,
    keeper: place.runtime,
    joinedTo: [
      { peer: apiserver, wire: 'http' },
      { peer: place.runtime, wire: 'syscall' },
    ],
    start: (_disk, context) => start(options, context),
    handle: (state, delivery, context) =>
      state.phase === 'ended' ? state : dispatch(options, state, delivery, context),
    retire: (state, context) => quit(options, state, context),
    hasRetired: ({ phase }) => phase === 'ended',
    survive: () => undefined,
    viewState: (state) => logAgentViewState(options, state),
  };
}
