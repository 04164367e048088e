/** The narrator's account of a fault, in which each sentence stays long enough to be read. */
import { rootOf, type StoryStep } from '../narration/story-step.ts';
import { countUpTo } from '../trace/sorted-index.ts';
import type { TraceWindow } from '../trace/trace-window.ts';

const READING_IN_US = 3_500_000;
/** After this, the storyline resumes until the fault has its next effect. */
const LAST_STEP_IN_US = 9_000_000;

/** When the user last broke or repaired something; -1 if never. The history also has an entry for each lost message. */
export const lastFaultUsOf = ({ faultHistory }: TraceWindow, us: number): number =>
  faultHistory.findLast(({ atUs, faults }, i) => {
    const before = faultHistory[i - 1]?.faults ?? [];
    return atUs <= us && (faults.length !== before.length || faults.at(-1)?.id !== before.at(-1)?.id);
  })?.atUs ?? -1;

/** The step that is shown at an instant, if the latest fault or repair has had an effect lately. */
export function faultStepAt(
  trace: TraceWindow,
  steps: readonly StoryStep[],
  us: number,
): StoryStep | undefined {
  const sinceUs = lastFaultUsOf(trace, us);
  if (sinceUs < 0) return undefined;
  const isCommand = (step: StoryStep) => {
    const event = trace.eventById(rootOf(step) ?? 0);
    return event?.kind === 'note' && event.code === 'root.action';
  };
  let shown: StoryStep | undefined;
  let shownAtUs = -Infinity;
  const indexAt = (instantUs: number) => countUpTo(steps, instantUs, ({ atUs }) => atUs);
  const effects = steps.slice(indexAt(sinceUs - 1), indexAt(us)).filter((step) => !isCommand(step));
  for (const [i, step] of effects.entries()) {
    const dueUs = Math.max(step.atUs, shownAtUs + READING_IN_US);
    if (dueUs > us) break;
    // The map does not wait, so a step that the next one has overtaken would describe a state that has passed.
    const isOvertaken = (effects[i + 1]?.atUs ?? Infinity) < dueUs;
    if (!isOvertaken) [shown, shownAtUs] = [step, dueUs];
  }
  return us < shownAtUs + LAST_STEP_IN_US ? shown : undefined;
}
