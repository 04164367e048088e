/** What stands in a log file, as events: the `container` parser of filestream with its fields. Models filebeat/input/filestream and libbeat/reader/readjson/docker_json.go. */
import { utf8Size } from '../../../../base/encoding/utf8.ts';
import { matchesRegexp } from '../../../../base/go/regexp.ts';
import { runProcessors } from './processors.ts';
import type { AgentConfig } from './config.ts';
import type { Event, Harvest, QueuedEvent } from './types.ts';

export const VERSION = '9.2.3';

const LINE = /^(\S+) (stdout|stderr) ([FP]) (.*)$/s;

/** Milliseconds are what Beats send. */
const inMilliseconds = (time: string) => time.replace(/\.(\d{3})\d*Z$/, '.$1Z');

export interface ReadEvents {
  readonly file: Harvest;
  readonly events: readonly QueuedEvent[];
  readonly lineCount: number;
  readonly droppedCount: number;
}

/** What an input and the API server add to the lines of one file. */
function makerOf(config: AgentConfig, { input: at, path, metadata }: Harvest) {
  const input = config.inputs[at];
  const processors = [...(input?.processors ?? []), ...config.processors];
  const excluded = input?.excludedLines ?? [];
  const agent = { type: 'filebeat', version: VERSION, name: config.name };
  const known = { metadata, host: { name: config.name } };
  return (time: string, stream: string, message: string, offset: number): Event | null => {
    if (message === '' || excluded.some((pattern) => matchesRegexp(pattern, message))) return null;
    const event: Event = {
      '@timestamp': inMilliseconds(time),
      message,
      stream,
      log: { file: { path }, offset },
      input: { type: 'filestream' },
      agent,
      ecs: { version: '8.0.0' },
    };
    return runProcessors(event, processors, known);
  };
}

/** Takes whole lines of a file, as long as there is room for their events. */
export function eventsOf(
  config: AgentConfig,
  before: Harvest,
  text: string,
  room: number,
  nowUs: number,
): ReadEvents {
  const make = makerOf(config, before);
  const events: QueuedEvent[] = [];
  let { offset, partial, lineCount } = before;
  let droppedCount = 0;
  let start = offset;
  for (const line of text.split('\n').slice(0, -1)) {
    if (events.length >= room) break;
    const [, time = '', stream = '', tag = 'F', said = line] = LINE.exec(line) ?? [];
    if (partial === '') start = offset;
    offset += utf8Size(line) + 1;
    lineCount += 1;
    partial += said;
    if (tag === 'P') continue;
    const event = make(time, stream, partial, start);
    partial = '';
    if (event === null) droppedCount += 1;
    else events.push({ inode: before.inode, offset, readAtUs: nowUs, event });
  }
  // What was dropped needs no acknowledgement.
  const waitingCount = before.waitingCount + events.length;
  const file: Harvest = {
    ...before,
    offset,
    partial,
    lineCount,
    waitingCount,
    ackedOffset: waitingCount === 0 && partial === '' ? offset : before.ackedOffset,
  };
  return { file, events, lineCount: lineCount - before.lineCount, droppedCount };
}
