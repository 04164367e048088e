/** The exports of a time range: the scene's picture, a storyboard, a video and data files. */
import '../../storage/export/texts.ts';
import { ArrowLeft, LayoutList } from 'lucide-react';
import { lazy, Suspense, useState } from 'react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { Sheet } from '../../kit/sheet.tsx';
import { storyStepsIn } from '../../storage/export/run-span.ts';
import type { RunExport } from '../../storage/privacy/export-run.ts';
import { useSession } from '../../session/hooks.ts';
import { ImageRow } from './image-row.tsx';
import { ExportRow } from './export-row.tsx';
import { RecomputeButton } from './recompute-button.tsx';
import { RunToEndButton } from './run-to-end-button.tsx';
import { runStepsOf } from '../../session/run-steps.ts';
import css from './export.module.css';
import { TraceRow, TranscriptRow } from './text-rows.tsx';
import { markLabel, type ExportRun, useExportRun } from './use-export-run.ts';

const Storyboard = lazy(async () => ({ default: (await import('./storyboard.tsx')).Storyboard }));
// What writes films is heavier than all the rest.
const VideoRow = lazy(async () => ({ default: (await import('./video-row.tsx')).VideoRow }));

export function OtherExports({
  exported,
  onBack,
  onClose,
}: {
  readonly exported: RunExport;
  readonly onBack: () => void;
  readonly onClose: () => void;
}) {
  const t = useText();
  const run = useExportRun();
  const [isStoryboard, setIsStoryboard] = useState(false);
  if (isStoryboard)
    return (
      <Suspense fallback={null}>
        <Storyboard run={run} onClose={() => setIsStoryboard(false)} />
      </Suspense>
    );
  return (
    <Sheet open title={t('takeHome.title')} onOpenChange={(open) => !open && onClose()}>
      <ExportRows run={run} exported={exported} onStoryboard={() => setIsStoryboard(true)} />
      <div className={css.foot}>
        <Button look="quiet" icon={ArrowLeft} onClick={onBack}>
          {t('takeHome.back')}
        </Button>
        <p>{t('takeHome.private')}</p>
      </div>
    </Sheet>
  );
}

interface ExportRowsProps {
  readonly run: ExportRun;
  readonly exported: RunExport;
  readonly onStoryboard: () => void;
}

function ExportRows({ run, exported, onStoryboard }: ExportRowsProps) {
  const t = useText();
  const session = useSession();
  const [problem, setProblem] = useState('');
  const rows = { run, onProblem: setProblem };
  const steps = storyStepsIn(runStepsOf(session), run.span).length;
  return (
    <>
      <SpanChoice run={run} />
      <RecomputeButton run={run} />
      <RunToEndButton run={run} />
      {problem !== '' && (
        <p className={css.problem} role="alert">
          {problem}
        </p>
      )}
      <ul className={css.list}>
        <ImageRow {...rows} />
        <ExportRow
          icon={LayoutList}
          title={t('takeHome.storyboard')}
          line={t('takeHome.storyboard.line', { n: steps })}
        >
          <Button onClick={onStoryboard} aria-label={t('takeHome.open', { what: t('takeHome.storyboard') })}>
            {t('takeHome.storyboard.open')}
          </Button>
        </ExportRow>
        <Suspense fallback={null}>
          <VideoRow {...rows} />
        </Suspense>
        <TranscriptRow {...rows} />
        <TraceRow {...rows} exported={exported} />
      </ul>
    </>
  );
}

/** From which instant to which: what was done, what was marked, and where the page stands. */
function SpanChoice({ run: { span, marks, choose } }: { readonly run: ExportRun }) {
  const t = useText();
  const options = marks.map((mark) => (
    <option key={mark.atUs} value={mark.atUs}>
      {markLabel(mark)}
    </option>
  ));
  return (
    <fieldset className={css.span}>
      <legend>{t('takeHome.part')}</legend>
      <label>
        {t('takeHome.from')}
        <select
          value={span.fromUs}
          onChange={(event) => choose({ fromUs: Number(event.currentTarget.value) })}
        >
          {options}
        </select>
      </label>
      <label>
        {t('takeHome.to')}
        <select value={span.toUs} onChange={(event) => choose({ toUs: Number(event.currentTarget.value) })}>
          {options}
        </select>
      </label>
    </fieldset>
  );
}
