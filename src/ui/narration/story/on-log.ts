import type { LogEvent } from '../../../protocol/trace.ts';
import { endRunIfComplete } from './endings.ts';
import { isOwnRefusal, explainKubectlError } from './kubectl-error.ts';
import { onPodCommandExit } from './on-pod-request.ts';
import type { StoryRun } from './run.ts';
import { narrateEnding, type StepDraft, type NarrationContext } from './narration.ts';
import { narrateWait } from './waits.ts';

/** kubectl's exit code after Ctrl-C. */
const INTERRUPTED = '130';

/** What kubectl says on stderr while all is well. */
const NO_ERROR = /^(Warning: |No resources found|Defaulted container|[IW]\d{4} )/;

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
  const why = run.error === '' ? 'refused-code' : 'refused-failed';
  narrateEnding(telling, run, 'refused', { ...base, text: 'refused-code', why, params: { code } });
}

/** kubectl says something, and at last how it ended. */
export function onLog(telling: NarrationContext, run: StoryRun, event: LogEvent): void {
  if (event.stream === 'stderr' && !NO_ERROR.test(event.text)) {
    run.error = event.text;
    // Helm tolerates many refusals, and has errors of its own.
    run.errorCause = run.verb === '' ? undefined : run.refusal?.cause;
  }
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
  if (run.error === '' || (run.verb === '' && !isOwnRefusal(run.error)))
    return narrateExitCode(telling, run, event, base);
  const { text, params, isOpen } = explainKubectlError(run.error, run.errorCause, run.hasAsked);
  const isUnsure = isOpen && run.subject !== '';
  narrateEnding(telling, run, isUnsure ? 'waits' : 'refused', {
    ...base,
    text: `refused-${text}`,
    ...(isOpen && !isUnsure ? { why: 'refused-question' } : {}),
    params,
  });
}
