import { Download, FileText, GanttChart } from 'lucide-react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { TRACE_EVENTS_MAX } from '../../storage/export/chrome-trace.ts';
import { exportFileName } from '../../storage/export/file-name.ts';
import { storyStepsIn } from '../../storage/export/run-span.ts';
import { transcriptOf } from '../../storage/export/transcript.ts';
import type { RunExport } from '../../storage/privacy/export-run.ts';
import { useSession } from '../../session/hooks.ts';
import { exportedSteps } from './exported-steps.ts';
import { ExportRow, type ExportRowProps } from './export-row.tsx';
import { saveFile } from '../../kit/save-file.ts';
import { traceFile } from './trace-file.ts';

export function TranscriptRow({ run, onProblem }: ExportRowProps) {
  const t = useText();
  const session = useSession();
  const { title, acts: lines, span } = run;
  const save = async (): Promise<void> => {
    const storySteps = await exportedSteps(session);
    if (storyStepsIn(storySteps, span).length === 0) return onProblem(t('takeHome.empty'));
    onProblem('');
    const text = transcriptOf({ title, storySteps, lines, span }, t);
    saveFile(exportFileName(title, 'transcript', span, 'md'), text, 'text/markdown;charset=utf-8');
  };
  return (
    <ExportRow icon={FileText} title={t('takeHome.transcript')} line={t('takeHome.transcript.line')}>
      <Button
        icon={Download}
        onClick={() => void save().catch((error: unknown) => onProblem(String(error)))}
        aria-label={`${t('takeHome.transcript')}, Markdown`}
      >
        Markdown
      </Button>
    </ExportRow>
  );
}

export function TraceRow({
  run: { title, span },
  exported,
  onProblem,
}: ExportRowProps & { readonly exported: RunExport }) {
  const t = useText();
  const session = useSession();
  const save = (): void => {
    try {
      const { text, opensAgain } = traceFile(session, exported, title, span);
      onProblem(opensAgain ? '' : t('takeHome.trace.bare'));
      saveFile(exportFileName(title, 'trace', span, 'json'), text, 'application/json');
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      onProblem(t('takeHome.trace.tooLong', { most: TRACE_EVENTS_MAX }));
    }
  };
  return (
    <ExportRow icon={GanttChart} title={t('takeHome.trace')} line={t('takeHome.trace.line')}>
      <Button icon={Download} onClick={save} aria-label={`${t('takeHome.trace')}, JSON`}>
        JSON
      </Button>
    </ExportRow>
  );
}
