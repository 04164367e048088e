/** A program that is run for one task: it asks, prints, and ends with what it printed. */
import { fail } from '../../../base/assert.ts';
import { BUG_EXIT_CODE, BUG_NOTICE, reportBug } from '../../../base/bug.ts';
import { SmallMap } from '../../../base/collections/small-map.ts';
import type { Context, Delivery } from '../../sim/part.ts';
import {
  type ClientProgramConfig,
  type ProgramResult,
  type ProgramOutput,
  OUTPUT_TIMER,
  encodeProgramOutput,
} from '../../wires/program.ts';
import type { ClientContinuation } from '../../os/clients/client.ts';
import { withOutsideNotices } from '../../os/clients/outside.ts';
import { CLIENTS } from './clients/clients.ts';
import { acceptFor, beginTask, continueTask, subjectOf, type Task, type TaskStep } from './task.ts';
import type { CallerState } from './types.ts';

const NAME = 'c';

function scriptOf(
  config: ClientProgramConfig,
  { startedAtUs, turn, memory }: Omit<CallerState, 'task'>,
  context: Context,
) {
  const client =
    CLIENTS.get(config.argv[0]?.split('/').pop() ?? '') ??
    fail(
      `the runtime begins no other programs than those of wires/program.ts, and ${config.argv[0]} is none`,
    );
  const run = {
    place: config,
    args: config.argv.slice(1),
    startedAtUs,
    epochSeconds: context.epochSeconds,
    hasUnlimitedLookups: context.isRunBefore('0.5.0'),
  };
  return () => withOutsideNotices(client(run, turn, memory));
}

type Step = TaskStep<ProgramResult | ClientContinuation>;

function guarded(run: () => Step): Step {
  try {
    return run();
  } catch (error) {
    reportBug(error);
    const result = { out: '', err: `(Kube Orrery: ${BUG_NOTICE})\n`, status: BUG_EXIT_CODE, files: [] };
    return { result, isVolatile: true };
  }
}

function settle(
  config: ClientProgramConfig,
  state: Omit<CallerState, 'task'>,
  run: () => Step,
  context: Context,
): CallerState {
  const step = guarded(run);
  if ('task' in step) return { ...state, task: step.task };
  const { result } = step;
  if (!('memory' in result)) {
    context.exit(result.status, step.isVolatile ? result : { ...result, isLocal: true });
    return { ...state, task: NO_TASK };
  }
  const said: ProgramOutput = {
    container: config.containerId,
    by: context.self,
    stream: 'stdout',
    text: result.out,
  };
  if (result.out !== '')
    context.stir(config.runtime, `${OUTPUT_TIMER}/${context.self}/${state.turn}`, encodeProgramOutput(said));
  return begin(config, { startedAtUs: context.nowUs, memory: result.memory, turn: state.turn + 1 }, context);
}

const NO_TASK: Task = { name: '', rounds: [], heard: SmallMap.empty(), waitsFor: 0, accepts: null };

function begin(config: ClientProgramConfig, state: Omit<CallerState, 'task'>, context: Context): CallerState {
  return settle(
    config,
    state,
    () => beginTask(config, `${NAME}${state.turn}`, scriptOf(config, state, context), context),
    context,
  );
}

const LIMIT = 'limit';
const TERMINATED = 143;

export function startCaller(config: ClientProgramConfig, context: Context): CallerState {
  if (config.limitInUs !== undefined) context.timer({ name: LIMIT, afterInUs: config.limitInUs });
  return begin(config, { startedAtUs: context.nowUs, memory: '', turn: 0 }, context);
}

export function handleCaller(
  config: ClientProgramConfig,
  state: CallerState,
  delivery: Delivery,
  context: Context,
): CallerState {
  if (delivery.kind === 'timer' && delivery.name === LIMIT) context.exit(TERMINATED);
  const subject = subjectOf(delivery) ?? acceptFor(config, state.task, delivery, context);
  if (subject === undefined || !subject.startsWith(`${state.task.name}.`)) return state;
  return settle(
    config,
    state,
    () => continueTask(config, state.task, subject, delivery, scriptOf(config, state, context), context),
    context,
  );
}
