/**
 * Log files on the node's disk for programs that read them through their mounts, as agents that ship logs do. Nothing is kept of files before the first of
 * them looks: what the runtime has of a log then is what its file has.
 */
import { fromPathGlob } from '../../../base/pattern/dialects.ts';
import { tryPattern } from '../../../base/pattern/pattern.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { Context } from '../../sim/part.ts';
import { CONTAINER_LOG, type CriLogLine, RELIST_TIMERS } from '../../wires/cri.ts';
import { type FileAnswer, type FileCall, type FileStat, LOG_FILE_TIMERS } from '../../wires/files.ts';
import { answerDone, answerMissing, withContainer } from './answers.ts';
import { draftOf, draftOfRecord } from './draft.ts';
import { exists, readFile, writeFile } from './files.ts';
import {
  type GoneFile,
  type LogFiles,
  openFiles,
  readLines,
  rotated,
  sizeOfFile,
  withLines,
} from './log-files.ts';
import { filesOfLog, logFilesOn } from './log-paths.ts';
import { filesOf } from './container-env.ts';
import type { Call, ContainerRecord, Reply, RuntimeState } from './types.ts';

const READ_IN_US = 60;

/** Lines were written: who has read to the end is told, and the kubelet, when the file has become too long. */
export function onLogWritten(
  log: LogFiles,
  { pollers }: RuntimeState,
  lines: readonly CriLogLine[],
  context: Context,
): LogFiles {
  const next = withLines(log, lines);
  const newest = next.files.at(-1);
  if (newest === undefined) return next;
  for (const reader of log.waiting)
    context.stir(reader, `${LOG_FILE_TIMERS.more}/${newest.inode}`, String(newest.inode));
  if (sizeOfFile(next, newest) >= CONTAINER_LOG.maxSizeInBytes)
    for (const poller of pollers)
      context.stir(poller, `${RELIST_TIMERS.log}/${log.container}`, log.container);
  return log.waiting.length === 0 ? next : { ...next, waiting: [] };
}

function notifyFilesGone({ logReaders }: RuntimeState, gone: readonly GoneFile[], context: Context): void {
  for (const { inode, sizeInBytes, lineCount } of gone)
    for (const reader of logReaders ?? [])
      context.stir(reader, `${LOG_FILE_TIMERS.gone}/${inode}`, `${inode} ${sizeInBytes} ${lineCount}`);
}

/** The kubelet removes a container's log with the container. */
export function removeLog(state: RuntimeState, { logFiles }: ContainerRecord, context: Context): void {
  if (logFiles !== null) notifyFilesGone(state, openFiles(logFiles), context);
}

export function reopenContainerLog(
  state: RuntimeState,
  { container, rotatedAs }: Call<'ReopenContainerLog'>,
  reply: Reply,
  context: Context,
): RuntimeState {
  const record = state.containers.get(container);
  if (record === undefined) {
    answerMissing(context, reply, 'container', container);
    return state;
  }
  answerDone(context, reply, 700);
  if (record.logFiles === null) return state;
  const { log, gone } = rotated(record.logFiles, rotatedAs, CONTAINER_LOG.maxFiles);
  notifyFilesGone(state, gone, context);
  const next = draftOfRecord(record);
  next.logFiles = log;
  return withContainer(state, next);
}

function matching(
  state: RuntimeState,
  { spec }: ContainerRecord,
  patterns: readonly string[],
): readonly FileStat[] {
  const expressions = patterns.flatMap((pattern) => tryPattern(fromPathGlob(pattern)) ?? []);
  const found: FileStat[] = [];
  for (const { path: full, inode, sizeInBytes } of logFilesOn(state))
    for (const { hostPath, containerPath } of spec.mounts ?? []) {
      if (!full.startsWith(`${hostPath}/`)) continue;
      const path = containerPath + full.slice(hostPath.length);
      if (expressions.some((expression) => expression.test(path))) found.push({ path, inode, sizeInBytes });
    }
  return found;
}

/** Somebody looks for log files: from now on all logs are kept as files, and it hears what its next look will find. */
function withReader(state: RuntimeState, reader: PartId): RuntimeState {
  if (state.logReaders?.includes(reader)) return state;
  const next = draftOf(state);
  next.logReaders = [...(state.logReaders ?? []), reader];
  let { containers } = state;
  for (const record of state.containers.values()) {
    const kept = draftOfRecord(record);
    const log = filesOfLog(record);
    kept.logFiles = log.waiting.includes(reader) ? log : { ...log, waiting: [...log.waiting, reader] };
    containers = containers.with(record.info.id, kept);
  }
  next.containers = containers;
  return next;
}

/** A reader has ended: it is told nothing any more. */
export function withoutReader(state: RuntimeState, reader: PartId): RuntimeState {
  if (!state.logReaders?.includes(reader)) return state;
  const next = draftOf(state);
  next.logReaders = state.logReaders.filter((one) => one !== reader);
  let { containers } = state;
  for (const record of state.containers.values()) {
    if (!record.logFiles?.waiting.includes(reader)) continue;
    const kept = draftOfRecord(record);
    kept.logFiles = { ...record.logFiles, waiting: record.logFiles.waiting.filter((one) => one !== reader) };
    containers = containers.with(record.info.id, kept);
  }
  next.containers = containers;
  return next;
}

type Step = readonly [state: RuntimeState, answer: FileAnswer];

function read(
  state: RuntimeState,
  { id, inode, offset, maxInBytes }: Extract<FileCall, { call: 'read' }>,
  reader: PartId,
  context: Context,
): Step {
  for (const record of state.containers.values()) {
    const { logFiles } = record;
    const found =
      logFiles && readLines(logFiles, inode, offset, maxInBytes, (atUs) => context.epochSecondsAt(atUs));
    if (!found) continue;
    const { isAtEnd, ...text } = found;
    const answer: FileAnswer = { answer: 'text', id, ...text };
    if (!isAtEnd || logFiles.files.at(-1)?.inode !== inode || logFiles.waiting.includes(reader))
      return [state, answer];
    const waiting = draftOfRecord(record);
    waiting.logFiles = { ...logFiles, waiting: [...logFiles.waiting, reader] };
    return [withContainer(state, waiting), answer];
  }
  return [state, { answer: 'error', id, why: 'ENOENT' }];
}

function store(
  state: RuntimeState,
  record: ContainerRecord,
  { id, path, text }: Extract<FileCall, { call: 'store' }>,
): Step {
  const files = filesOf(state, record);
  const folders = path.split('/').slice(1, -1);
  folders.forEach((_, i) => {
    const folder = `/${folders.slice(0, i + 1).join('/')}`;
    if (!exists(files, folder)) writeFile(files, `${folder}/`, '');
  });
  if (writeFile(files, path, text) !== '') return [state, { answer: 'error', id, why: 'EROFS' }];
  const written = draftOfRecord(record);
  written.layer = files.layer;
  const next = draftOf(withContainer(state, written));
  next.disk = files.disk;
  return [next, { answer: 'done', id }];
}

function answerTo(state: RuntimeState, body: FileCall, reader: PartId, context: Context): Step {
  const { id } = body;
  const record = state.containers.get(body.container);
  if (record === undefined) return [state, { answer: 'error', id, why: 'ENOENT' }];
  switch (body.call) {
    case 'glob': {
      const known = withReader(state, reader);
      return [known, { answer: 'files', id, files: matching(known, record, body.patterns) }];
    }
    case 'read':
      return read(state, body, reader, context);
    case 'load': {
      const text = readFile(filesOf(state, record), body.path);
      if (text === undefined) return [state, { answer: 'error', id, why: 'ENOENT' }];
      return [state, { answer: 'text', id, text, offset: text.length, sizeInBytes: text.length }];
    }
    case 'store':
      return store(state, record, body);
  }
}

/** A program in a container asks for files. */
export function serveFiles(
  state: RuntimeState,
  body: FileCall,
  from: PartId,
  exchange: number,
  context: Context,
): RuntimeState {
  const [next, answer] = answerTo(state, body, from, context);
  context.send({
    to: from,
    wire: 'syscall',
    verb: answer.answer === 'error' ? answer.why : 'ok',
    label: body.call,
    body: answer,
    role: 'answer',
    exchange,
    afterInUs: context.work(READ_IN_US),
  });
  return next;
}
