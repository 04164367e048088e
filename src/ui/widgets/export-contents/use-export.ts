/** Holds the user's choices for one export. They are forgotten when its dialog closes. */
import { useMemo, useState } from 'react';
import {
  type ExportChoices,
  exportRun,
  NO_CHOICES,
  type RunExport,
  type SurveyedRun,
} from '../../storage/privacy/export-run.ts';
import { useResult } from '../use-result.ts';

export interface ExportState {
  /** Undefined until the run has been surveyed, or if that failed. */
  readonly exported: RunExport | undefined;
  readonly error: string | undefined;
  readonly choices: ExportChoices;
  readonly onChoose: (choices: ExportChoices) => void;
}

/** `survey` must be memoized. */
export function useExport(survey: () => Promise<SurveyedRun | undefined>): ExportState {
  const { value: run, error } = useResult(survey);
  const [choices, onChoose] = useState(NO_CHOICES);
  const exported = useMemo(() => run && exportRun(run, choices), [run, choices]);
  return { exported, error, choices, onChoose };
}
