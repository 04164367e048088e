import type { JournalEntry } from '../../protocol/action.ts';
import { SETUP_SESSION } from '../../protocol/terminal.ts';
import { type Files, stepWithFiles } from './named-files.ts';
import type { TimedStep } from './step-schema.ts';

const COMMAND_TIME_IN_US = 2_000_000;

export interface Schedule {
  readonly journal: readonly JournalEntry[];
  readonly mayFail: readonly string[];
  readonly endUs: number;
}

/** The setup runs on a fixed schedule, so that it is known without simulating it. */
export function scheduleSetup(steps: readonly TimedStep[], files: Files, fromUs: number): Schedule {
  const journal: JournalEntry[] = [];
  const mayFail: string[] = [];
  let atUs = fromUs;
  for (const { step: listed, takesInUs = COMMAND_TIME_IN_US } of steps) {
    const step = stepWithFiles(listed, files);
    if (step.kind === 'wait') atUs += step.durationInUs;
    else if (step.kind === 'act') journal.push({ atUs, action: step.action });
    else if (step.kind === 'run') {
      const supplied = Object.keys(step.files).length > 0 && { files: step.files };
      journal.push({
        atUs,
        action: { kind: 'kubectl', session: SETUP_SESSION, line: step.line, ...supplied },
      });
      if (step.mayFail) mayFail.push(step.line);
      atUs += takesInUs;
    }
  }
  return { journal, mayFail, endUs: atUs };
}
