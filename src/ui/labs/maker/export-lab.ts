import type { RunExport } from '../../storage/privacy/export-run.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { type RecordedStep, recordedStepsOf } from './recorded-steps.ts';
import { type LabDraft, writeLab } from './write-lab.ts';

/** The lab's file. `recorded` are all steps of the session, and `exported` is the export of their actions. */
export function exportLab(
  draft: LabDraft,
  recorded: readonly RecordedStep[],
  { record, redact }: RunExport,
  trace: TraceWindow,
): string {
  const steps = recordedStepsOf(record.journal, trace);
  // A step that repeats a write comes from the trace, which has the real values.
  const exportedOf = (step: RecordedStep) => redact(steps[recorded.indexOf(step)] as RecordedStep);
  return writeLab({
    ...draft,
    setup: draft.setup.map(exportedOf),
    solution: draft.solution.map(exportedOf),
    ...redact({ checks: draft.checks, texts: draft.texts }),
  });
}
