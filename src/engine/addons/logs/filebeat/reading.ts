/**
 * Finds log files, reads them on, and stops when the queue is full: then files grow on their node, and what the kubelet removes there before it was read is lost.
 * Models filebeat/input/filestream: fswatch.go, filestream.go, prospector.go.
 */
import type { AppendList } from '../../../../base/collections/append-list.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { matchesRegexp } from '../../../../base/go/regexp.ts';
import type { Context } from '../../../sim/part.ts';
import { storeOf } from '../../../client-go/informer.ts';
import type { FileAnswer, FileCall, FileStat } from '../../../wires/files.ts';
import type { AgentConfig } from './config.ts';
import { eventsOf } from './events.ts';
import { metadataOf, ownerOf, podFor } from './kubernetes.ts';
import { readRegistry, registryPath, registryText } from './registry.ts';
import type { AgentOptions, AgentState, Event, Harvest, QueuedEvent } from './types.ts';

export const SCAN_TIMER = 'scan';
export const POLL_TIMER = 'look/';
export const REGISTRY_TIMER = 'registry';

/** Calls by what they are for; each has one answer. */
const CALL = { registry: 1, scan: 2, store: 3 } as const;
/** Reads have the number of their file behind these. */
const READ = 8;

const READ_MAX_IN_BYTES = 64 * 1024;
/** At its end a file is looked at again after two seconds, then after twice as long, at most ten. */
const BACKOFF_IN_US = 2_000_000;
const BACKOFF_MAX_IN_US = 10_000_000;
const REGISTRY_IN_US = 1_000_000;

type WithoutPlace<T> = T extends unknown ? Omit<T, 'container'> : never;

function ask(
  { place }: AgentOptions,
  request: WithoutPlace<FileCall>,
  label: string,
  context: Context,
): void {
  const body = { ...request, container: place.containerId } as FileCall;
  context.send({
    to: place.runtime,
    wire: 'syscall',
    verb: request.call,
    label,
    body,
    role: 'request',
    background: true,
  });
}

export function loadRegistry(options: AgentOptions, config: AgentConfig, context: Context): void {
  const path = registryPath(config);
  ask(options, { call: 'load', id: CALL.registry, path }, path, context);
}

/** Writes down how far all has come. */
export function storeRegistry(options: AgentOptions, state: AgentState, context: Context): AgentState {
  const { config, files, remembered } = state;
  if (config === null || !state.isRegistryDue) return state;
  context.cancel(REGISTRY_TIMER);
  const path = registryPath(config);
  const text = registryText(config, files.values(), remembered);
  ask(options, { call: 'store', id: CALL.store, path, text }, path, context);
  return { ...state, isRegistryDue: false };
}

/** Places have changed: the registry is written a second later. */
export function noteRegistry(state: AgentState, context: Context): AgentState {
  if (state.isRegistryDue) return state;
  context.timer({ name: REGISTRY_TIMER, afterInUs: REGISTRY_IN_US, periodic: true, background: true });
  return { ...state, isRegistryDue: true };
}

export function scan(options: AgentOptions, { config }: AgentState, context: Context): void {
  if (config === null) return;
  const patterns = config.inputs.flatMap(({ paths }) => paths);
  ask(options, { call: 'glob', id: CALL.scan, patterns }, patterns.join(' '), context);
}

/** Files are looked for every ten seconds; a look that would find nothing leaves no trace. */
export function armScan({ config }: AgentState, context: Context): void {
  const periodInUs = config?.scanInUs ?? BACKOFF_MAX_IN_US;
  const afterInUs = periodInUs - (context.nowUs % periodInUs);
  context.timer({ name: SCAN_TIMER, afterInUs, periodic: true, background: true });
}

export const freeQueueSlots = ({ config, queue }: AgentState): number => (config?.queueMax ?? 0) - queue.size;

/** Reads the next file that has more, if there is room for what it says. */
export function readNextFile(options: AgentOptions, state: AgentState, context: Context): AgentState {
  const [inode, ...ready] = state.ready;
  if (state.phase !== 'running' || state.reading !== 0 || inode === undefined || freeQueueSlots(state) <= 0)
    return state;
  const file = state.files.get(String(inode));
  if (file === undefined) return readNextFile(options, { ...state, ready }, context);
  const { offset } = file;
  ask(
    options,
    { call: 'read', id: READ + inode, inode, offset, maxInBytes: READ_MAX_IN_BYTES },
    file.path,
    context,
  );
  return { ...state, ready, reading: inode };
}

const withReady = (state: AgentState, inode: number): AgentState =>
  state.ready.includes(inode) || state.reading === inode
    ? state
    : { ...state, ready: [...state.ready, inode] };

/** What the API server says of a file's Pod; what it said before, where the Pod is gone. */
function metadataFor({ informers, gonePods }: AgentState, { path, metadata }: Harvest): Event {
  const owner = ownerOf(path);
  if (owner === null) return metadata;
  const present = storeOf(informers, 'pods').get(owner.pod) as unknown as Pod | undefined;
  const pod = podFor(owner, present, gonePods.get(owner.pod));
  return pod === undefined ? metadata : metadataOf(pod, owner.container);
}

function inputFor({ inputs }: AgentConfig, path: string): number {
  return inputs.findIndex(
    ({ paths, excludedFiles }) =>
      paths.some((pattern) => matches(pattern, path)) &&
      !excludedFiles.some((pattern) => matchesRegexp(pattern, path)),
  );
}

/** Matches a path against a glob of Go's path/filepath. */
const matches = (pattern: string, path: string): boolean =>
  matchesRegexp(
    `^${pattern
      .replace(/[.+^${}()|\\]/g, String.raw`\$&`)
      .replaceAll('*', '[^/]*')
      .replaceAll('?', '[^/]')}$`,
    path,
  );

function onFiles(
  state: AgentState,
  config: AgentConfig,
  found: readonly FileStat[],
  context: Context,
): AgentState {
  let { files, remembered } = state;
  let next = state;
  for (const { path, inode, sizeInBytes } of found) {
    const key = String(inode);
    const known = files.get(key);
    if (known !== undefined) {
      if (known.path !== path || known.sizeInBytes !== sizeInBytes)
        files = files.with(key, { ...known, path, sizeInBytes });
      continue;
    }
    const input = inputFor(config, path);
    if (input < 0) continue;
    if (sizeInBytes < (config.inputs[input]?.minSizeInBytes ?? 0)) {
      armScan(state, context);
      continue;
    }
    const place = remembered.get(key);
    const offset = place !== undefined && place.offset <= sizeInBytes ? place.offset : 0;
    remembered = remembered.without(key);
    files = files.with(key, {
      inode,
      path,
      input,
      sizeInBytes,
      offset,
      ackedOffset: offset,
      lineCount: offset === 0 ? 0 : (place?.lineCount ?? 0),
      waitingCount: 0,
      partial: '',
      atEndSinceUs: 0,
      hasMore: false,
      metadata: {},
    });
    next = withReady(next, inode);
  }
  // Whoever is behind wants to know how far.
  if (next.ready.length > 0) armScan(state, context);
  return { ...next, files, remembered };
}

function append(queue: AppendList<QueuedEvent>, events: readonly QueuedEvent[]): AppendList<QueuedEvent> {
  let now = queue;
  for (const event of events) now = now.append(event);
  return now;
}

function onText(
  state: AgentState,
  config: AgentConfig,
  { text, offset, sizeInBytes }: Extract<FileAnswer, { answer: 'text' }>,
  context: Context,
): AgentState {
  const { reading, files, counts } = state;
  const key = String(reading);
  const before = files.get(key);
  if (before === undefined) return { ...state, reading: 0 };
  const known = { ...before, metadata: metadataFor(state, before) };
  const { file, events, lineCount, droppedCount } = eventsOf(
    config,
    known,
    text,
    freeQueueSlots(state),
    context.nowUs,
  );
  const isAtEnd = file.offset >= sizeInBytes && file.offset >= offset;
  const now = { ...file, sizeInBytes, atEndSinceUs: isAtEnd ? context.nowUs : 0, hasMore: false };
  if (isAtEnd && before.hasMore) armLook(now, context);
  const next: AgentState = {
    ...state,
    reading: 0,
    files: files.with(key, now),
    queue: append(state.queue, events),
    counts: { ...counts, read: counts.read + lineCount, dropped: counts.dropped + droppedCount },
  };
  const placed = file.ackedOffset === before.ackedOffset ? next : noteRegistry(next, context);
  return isAtEnd ? placed : withReady(placed, reading);
}

/** An answer about files. */
export function onFileAnswer(
  options: AgentOptions,
  state: AgentState,
  answer: FileAnswer,
  context: Context,
): AgentState {
  const { config } = state;
  if (config === null) return state;
  if (answer.id === CALL.registry) {
    const remembered = answer.answer === 'text' ? readRegistry(answer.text) : state.remembered;
    const next: AgentState = { ...state, phase: 'running', remembered };
    scan(options, next, context);
    return next;
  }
  if (answer.answer === 'files')
    return readNextFile(options, onFiles(state, config, answer.files, context), context);
  if (answer.id !== READ + state.reading) return state;
  const next = answer.answer === 'text' ? onText(state, config, answer, context) : { ...state, reading: 0 };
  return readNextFile(options, next, context);
}

/** The next look at a file that was at its end. */
function untilLook({ atEndSinceUs }: Harvest, nowUs: number): number {
  let pauseInUs = BACKOFF_IN_US;
  let lookUs = atEndSinceUs + pauseInUs;
  while (lookUs < nowUs && pauseInUs < BACKOFF_MAX_IN_US) {
    pauseInUs = Math.min(BACKOFF_MAX_IN_US, pauseInUs * 2);
    lookUs += pauseInUs;
  }
  return lookUs >= nowUs ? lookUs - nowUs : pauseInUs - ((nowUs - lookUs) % pauseInUs);
}

function armLook(file: Harvest, context: Context): void {
  const data = String(file.inode);
  context.timer({
    name: POLL_TIMER + data,
    afterInUs: untilLook(file, context.nowUs),
    data,
    periodic: true,
    background: true,
  });
}

/** A look at this file, or at its folder, will find something. */
export function onFileChanged(state: AgentState, inode: string, context: Context): AgentState {
  const file = state.files.get(inode);
  if (file === undefined) armScan(state, context);
  else if (file.atEndSinceUs > 0) armLook(file, context);
  // What is on its way from the disk may not have it yet.
  else if (state.reading === file.inode)
    return { ...state, files: state.files.with(inode, { ...file, hasMore: true }) };
  return state;
}

export function onPollTimer(
  options: AgentOptions,
  state: AgentState,
  inode: string,
  context: Context,
): AgentState {
  // Without room for its lines, how long the file is now is all that it finds out.
  if (freeQueueSlots(state) <= 0) armScan(state, context);
  return readNextFile(options, withReady(state, Number(inode)), context);
}

/** A file is gone, or compressed: what was not read of it is lost. `found`: see LOG_FOUND.gone. */
export function onFileGone(
  options: AgentOptions,
  state: AgentState,
  found: string,
  context: Context,
): AgentState {
  const [inode = '', size = '', lines = ''] = found.split(' ');
  const file = state.files.get(inode);
  const remembered = state.remembered.without(inode);
  if (file === undefined) return remembered === state.remembered ? state : { ...state, remembered };
  context.cancel(POLL_TIMER + inode);
  const { counts } = state;
  const lostInBytes = Math.max(0, Number(size) - file.offset);
  const lostLines = lostInBytes === 0 ? 0 : Math.max(0, Number(lines) - file.lineCount);
  const next: AgentState = {
    ...state,
    files: state.files.without(inode),
    remembered,
    ready: state.ready.filter((one) => one !== file.inode),
    reading: state.reading === file.inode ? 0 : state.reading,
    counts: {
      ...counts,
      lostLines: counts.lostLines + lostLines,
      lostInBytes: counts.lostInBytes + lostInBytes,
    },
  };
  return readNextFile(options, noteRegistry(next, context), context);
}

/** The node's disk did not answer: it is asked again with the next look. */
export function onDiskLost(state: AgentState, context: Context): AgentState {
  armScan(state, context);
  const { reading } = state;
  return reading === 0 ? state : withReady({ ...state, reading: 0 }, reading);
}
