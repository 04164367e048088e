/**
 * Startup, configuration reload and shutdown of Logstash. Models logstash-core
 * lib/logstash/{runner,agent}.rb.
 */
import { AppendList } from '../../../../../base/collections/append-list.ts';
import type { Context } from '../../../../sim/part.ts';
import { NO_CALLS } from '../../../../os/net/web-client.ts';
import { listenWeb, unlistenWeb } from '../../../../os/net/web-server.ts';
import { type Pipeline, pipelineOf } from '../config/pipeline.ts';
import { writeLogLine } from './log.ts';
import { pipelineText, readSettings, type ServerSettings } from './settings-file.ts';
import type { LogstashOptions, LogstashState } from './types.ts';
import { assignBatches, IDLE } from './workers.ts';

export const VERSION = '9.2.3';
export const RELOAD_TIMER = 'reload';
export const API_PORT = 9600;

const NO_SETTINGS: ServerSettings = { workerCount: 0, batchMax: 1, batchDelayInUs: 0, reloadInUs: 0 };

/** The sentence of the log about a configuration that cannot be used. */
const refusal = (action: 'Create' | 'Reload', why: string): string =>
  `Failed to execute action {:action=>LogStash::PipelineAction::${action}/pipeline_id:main, :exception=>"LogStash::ConfigurationError", :message=>${JSON.stringify(why)}}`;

function fail(
  options: LogstashOptions,
  state: LogstashState,
  line: string,
  why: string,
  context: Context,
): LogstashState {
  const told = writeLogLine(options, state, 'ERROR', 'logstash.agent', line, context);
  const last = writeLogLine(options, told, 'INFO', 'logstash.runner', 'Logstash shut down.', context);
  context.exit(1);
  return { ...last, phase: 'ended', failure: why };
}

function listen({ place }: LogstashOptions, { inputs }: Pipeline, context: Context): void {
  listenWeb(place, API_PORT, context);
  for (const { port } of inputs) listenWeb(place, port, context);
}

export function start(options: LogstashOptions, context: Context): LogstashState {
  const { place } = options;
  const settings = readSettings(place.files);
  const text = pipelineText(place.files, place.argv);
  const state: LogstashState = {
    phase: 'running',
    failure: '',
    settings: 'error' in settings ? NO_SETTINGS : settings,
    files: place.files,
    pipeline: text ?? '',
    incoming: [],
    queue: AppendList.empty(),
    workers: [],
    web: NO_CALLS,
    counts: { in: 0, dropped: 0, refused: 0, out: 0, retried: 0 },
    nextLine: 0,
  };
  const begun = writeLogLine(
    options,
    state,
    'INFO',
    'logstash.runner',
    `Starting Logstash {"logstash.version"=>"${VERSION}"}`,
    context,
  );
  if ('error' in settings) return fail(options, begun, settings.error, settings.error, context);
  if (text === undefined) {
    const why = 'No configuration found in the configured sources.';
    return fail(options, begun, why, why, context);
  }
  const pipeline = pipelineOf(text);
  if ('error' in pipeline)
    return fail(options, begun, refusal('Create', pipeline.error), pipeline.error, context);
  listen(options, pipeline, context);
  let now: LogstashState = { ...begun, workers: Array.from({ length: settings.workerCount }, () => IDLE) };
  for (const { port } of pipeline.inputs)
    now = writeLogLine(
      options,
      now,
      'INFO',
      'org.logstash.beats.Server',
      `Starting server on port: ${port}`,
      context,
    );
  const message = `Pipelines running {:count=>1, :running_pipelines=>[:main], :non_running_pipelines=>[]}`;
  return writeLogLine(options, now, 'INFO', 'logstash.agent', message, context);
}

/** Files have changed: only one that looks at them by itself heeds that. */
export function onFiles(
  state: LogstashState,
  files: LogstashState['files'],
  context: Context,
): LogstashState {
  if (JSON.stringify(files) === JSON.stringify(state.files)) return state;
  const afterInUs = state.settings.reloadInUs;
  if (afterInUs > 0) context.timer({ name: RELOAD_TIMER, afterInUs, periodic: true, background: true });
  return { ...state, files };
}

/** Takes the configuration anew. With a mistake in it the old one stays in force. */
export function reload(options: LogstashOptions, state: LogstashState, context: Context): LogstashState {
  const text = pipelineText(state.files, options.place.argv);
  // Whoever is at work finishes with the outputs that it has begun with.
  if (state.workers.some(({ phase }) => phase !== 'idle')) {
    const afterInUs = state.settings.reloadInUs;
    context.timer({ name: RELOAD_TIMER, afterInUs, periodic: true, background: true });
    return state;
  }
  if (text === undefined || text === state.pipeline) return state;
  const pipeline = pipelineOf(text);
  if ('error' in pipeline) {
    const line = refusal('Reload', pipeline.error);
    return {
      ...writeLogLine(options, state, 'ERROR', 'logstash.agent', line, context),
      failure: pipeline.error,
    };
  }
  unlistenWeb(options.place, context);
  listen(options, pipeline, context);
  const next = { ...state, pipeline: text, failure: '' };
  return writeLogLine(
    options,
    next,
    'INFO',
    'logstash.agent',
    'Pipeline reloaded {:pipeline_id=>:main}',
    context,
  );
}

/** Asked to end, it takes nothing more, and ends when all that it has is where it belongs. */
export function quit(options: LogstashOptions, state: LogstashState, context: Context): LogstashState {
  if (state.phase !== 'running') return state;
  unlistenWeb(options.place, context);
  const message = 'SIGTERM received. Shutting down.';
  const told = writeLogLine(options, state, 'WARN', 'logstash.runner', message, context);
  return exitIfDrained(
    options,
    assignBatches(options, { ...told, phase: 'ending', incoming: [] }, context, true),
    context,
  );
}

export function exitIfDrained(
  options: LogstashOptions,
  state: LogstashState,
  context: Context,
): LogstashState {
  const isDone = state.queue.size === 0 && state.workers.every(({ phase }) => phase === 'idle');
  if (state.phase !== 'ending' || !isDone) return state;
  const told = writeLogLine(options, state, 'INFO', 'logstash.runner', 'Logstash shut down.', context);
  context.exit(0);
  return { ...told, phase: 'ended' };
}
