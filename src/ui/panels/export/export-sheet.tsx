/**
 * The export sheet: images, printable documents, video and data files of a run, all created in the browser.
 */
import '../../storage/export/texts.ts';
import { ArrowRightLeft, LayoutList } from 'lucide-react';
import { lazy, Suspense, useEffect, useState } from 'react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { Sheet } from '../../kit/sheet.tsx';
import { storyStepsIn } from '../../storage/export/run-span.ts';
import { useSession } from '../../session/hooks.ts';
import { ImageRow } from './image-row.tsx';
import { ExportRow } from './export-row.tsx';
import { RecomputeButton } from './recompute-button.tsx';
import { RunToEndButton } from './run-to-end-button.tsx';
import css from './export.module.css';
import { TraceRow, TranscriptRow } from './text-rows.tsx';
import { markLabel, type ExportRun, useExportRun } from './use-export-run.ts';

/** Papers are looked at before they are printed: each has the whole window. */
type PrintableKind = 'storyboard' | 'sequence';

const Storyboard = lazy(async () => ({ default: (await import('./storyboard.tsx')).Storyboard }));
const SequenceView = lazy(async () => ({ default: (await import('./sequence-view.tsx')).SequenceView }));
// What writes films is heavier than all the rest.
const VideoRow = lazy(async () => ({ default: (await import('./video-row.tsx')).VideoRow }));

/** What people take home of a run: pictures, papers, a film and files. All of it is made here, of what the page has told. */
export function ExportSheet() {
  const t = useText();
  const session = useSession();
  const run = useExportRun();
  const [paper, setPaper] = useState<PrintableKind | null>(null);
  // A film that is being made would miss what plays behind the sheet.
  useEffect(() => session.playhead.pause(), [session]);
  if (paper !== null) {
    const View = paper === 'storyboard' ? Storyboard : SequenceView;
    return (
      <Suspense fallback={null}>
        <View run={run} onClose={() => setPaper(null)} />
      </Suspense>
    );
  }
  return (
    <Sheet open title={t('takeHome.title')} onOpenChange={(open) => !open && session.set({ overlay: null })}>
      <ExportRows run={run} onPaper={setPaper} />
    </Sheet>
  );
}

function ExportRows({
  run,
  onPaper,
}: {
  readonly run: ExportRun;
  readonly onPaper: (paper: PrintableKind) => void;
}) {
  const t = useText();
  const session = useSession();
  const [problem, setProblem] = useState('');
  const rows = { run, onProblem: setProblem };
  const steps = storyStepsIn(session.storySteps, run.span).length;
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
          <Open title={t('takeHome.storyboard')} onOpen={() => onPaper('storyboard')} />
        </ExportRow>
        <ExportRow icon={ArrowRightLeft} title={t('takeHome.sequence')} line={t('takeHome.sequence.line')}>
          <Open title={t('takeHome.sequence')} onOpen={() => onPaper('sequence')} />
        </ExportRow>
        <Suspense fallback={null}>
          <VideoRow {...rows} />
        </Suspense>
        <TranscriptRow {...rows} />
        <TraceRow {...rows} />
      </ul>
      <p className={css.note}>{t('takeHome.private')}</p>
    </>
  );
}

function Open({ title, onOpen }: { readonly title: string; readonly onOpen: () => void }) {
  const t = useText();
  return (
    <Button onClick={onOpen} aria-label={t('takeHome.open', { what: title })}>
      {t('takeHome.storyboard.open')}
    </Button>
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
