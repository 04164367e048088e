import { resultOf } from '../../../protocol/program-call.ts';
import type { HopEvent, LogEvent } from '../../../protocol/trace.ts';
import { isKubectl } from '../../trace/program-calls.ts';
import { endRunIfComplete } from './endings.ts';
import { explainKubectlError } from './kubectl-error.ts';
import { onPodCommandExit } from './on-pod-request.ts';
import { setKubectlCommand, type StoryRun } from './run.ts';
import { narrateEnding, type StepDraft, type NarrationContext } from './narration.ts';
import { narrateWait } from './waits.ts';

/** kubectl's exit code after Ctrl-C. */
const INTERRUPTED = '130';

/** Questions whose exit code 1 is an answer. */
const ANSWERS: ReadonlyMap<string, string> = new Map([
  ['diff', 'end-differs'],
  ['auth', 'end-may-not'],
]);

/** A line has ended with a code other than 0, and no error of kubectl's says why. */
function narrateExitCode(
  telling: NarrationContext,
  run: StoryRun,
  { text: code }: LogEvent,
  base: Omit<StepDraft, 'moment'>,
): void {
  const answer = ANSWERS.get(run.verb);
  if (answer !== undefined) return narrateEnding(telling, run, 'done', { ...base, text: answer });
  const why = run.failure === undefined ? 'refused-code' : 'refused-failed';
  narrateEnding(telling, run, 'refused', { ...base, text: 'refused-code', why, params: { code } });
}

/** Log events and requests carry the reports of the line's programs. */
export function onCalls(run: StoryRun, { programs }: HopEvent | LogEvent): void {
  for (const call of programs?.calls.filter(({ prompt }) => prompt > run.root) ?? []) {
    run.program ||= call.command;
    if (call.id === run.errorBy && call.exitCode) run.failure = { call, cause: run.errorCause };
    if (run.verb !== '' || run.hasAsked || !isKubectl(call)) continue;
    setKubectlCommand(run, resultOf(call, 'help') ? 'kubectl help' : call.command);
    run.dryRun = (call.flags['dry-run'] ?? '') as StoryRun['dryRun'];
  }
}

/** kubectl says something, and at last how it ended. */
export function onLog(telling: NarrationContext, run: StoryRun, event: LogEvent): void {
  if (event.stream === 'stderr') {
    run.errorBy = event.programs?.pieces.at(-1)?.by;
    run.errorCause = run.refusal?.cause;
  }
  onCalls(run, event);
  if (event.stream === 'prompt') run.command = `commands/${event.id}`;
  if (event.stream === 'shell') run.isInside = event.text !== '';
  if (event.stream === 'exit') onExit(telling, run, event);
}

function onExit(telling: NarrationContext, run: StoryRun, event: LogEvent): void {
  onPodCommandExit(telling, run, event);
  run.exit = event.text;
  if (run.ending === 'waits' && run.goals.size === 0) run.ending = '';
  if (event.text === '0') {
    endRunIfComplete(telling, run, event);
    if (run.ending === '') narrateWait(telling, run, event);
    return;
  }
  const base = {
    atUs: event.atUs,
    untilUs: event.atUs,
    event: event.id,
    lights: ['kubectl'],
    subject: run.subject,
  };
  if (event.text === INTERRUPTED)
    return narrateEnding(telling, run, 'done', { ...base, text: 'interrupted' });
  const explained = run.failure && explainKubectlError(run.failure.call, run.failure.cause, run.hasAsked);
  if (explained === undefined) return narrateExitCode(telling, run, event, base);
  const { text, params, isOpen } = explained;
  const isUnsure = isOpen && run.subject !== '';
  narrateEnding(telling, run, isUnsure ? 'waits' : 'refused', {
    ...base,
    text: `refused-${text}`,
    ...(isOpen && !isUnsure ? { why: 'refused-question' } : {}),
    params,
  });
}
