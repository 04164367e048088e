import { Printer } from 'lucide-react';
import { useEffect, useState } from 'react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { SegmentedControl } from '../../kit/tabs.tsx';
import { formatClock } from '../../kit/template.ts';
import type { StoryStep } from '../../narration/story-step.ts';
import { storyStepsIn, type RunSpan } from '../../storage/export/run-span.ts';
import { useSession } from '../../session/hooks.ts';
import type { Session } from '../../session/session.ts';
import { exportedSteps } from './exported-steps.ts';
import { SvgHost, PrintPreview } from './print-preview.tsx';
import { type LessonAnswerText, lessonAnswers } from './lesson-answers.ts';
import { openOffscreenMap } from './offscreen-map.tsx';
import { runStepsOf } from '../../session/run-steps.ts';
import css from './paper.module.css';
import type { ExportRun } from './use-export-run.ts';

/** A thick booklet; more pictures at once would make the tab slow. */
export const PANELS_MAX = 60;
/** Little room makes large words: a map on paper is as wide as a hand. */
const STAGE = { width: 1000, height: 560 } as const;

interface Panel {
  readonly storyStep: StoryStep;
  readonly svg: SVGSVGElement;
}

interface Drawn {
  readonly panels: readonly Panel[];
  readonly answers: ReadonlyMap<string, LessonAnswerText | null>;
  readonly problem: string;
}

type Audience = 'answers' | 'students';
type Paper = 'a4' | 'letter';

/** Draws the map once for each step, and shows the pictures as they come. */
function usePanels({ fromUs, toUs }: RunSpan): Drawn {
  const session = useSession();
  const [drawn, setDrawn] = useState<Drawn>({ panels: [], answers: new Map(), problem: '' });
  useEffect(() => {
    const stop = new AbortController();
    const add = (panel: Panel) => setDrawn((known) => ({ ...known, panels: [...known.panels, panel] }));
    const draw = async (): Promise<void> => {
      const storySteps = storyStepsIn(await exportedSteps(session), { fromUs, toUs }).slice(0, PANELS_MAX);
      const answers = await lessonAnswers(session);
      if (!stop.signal.aborted) setDrawn((known) => ({ ...known, answers }));
      await drawPanels(session, storySteps, { add, signal: stop.signal });
    };
    draw().catch((error: unknown) => {
      const problem = error instanceof Error ? error.message : String(error);
      if (!stop.signal.aborted) setDrawn((known) => ({ ...known, problem }));
    });
    return () => stop.abort();
  }, [session, fromUs, toUs]);
  return drawn;
}

async function drawPanels(
  session: Session,
  storySteps: readonly StoryStep[],
  { add, signal }: { readonly add: (panel: Panel) => void; readonly signal: AbortSignal },
): Promise<void> {
  if (storySteps.length === 0 || signal.aborted) return;
  const stage = await openOffscreenMap(session, { size: STAGE, look: 'paper' });
  try {
    for (const storyStep of storySteps) {
      await stage.show(storyStep.standUs);
      if (signal.aborted) return;
      add({ storyStep, svg: stage.svg('drawn') });
    }
  } finally {
    stage.close();
  }
}

/** A run as a paper: a picture, a number and a sentence for each step. For students the answers are left for them to write. */
export function Storyboard({ run, onClose }: { readonly run: ExportRun; readonly onClose: () => void }) {
  const t = useText();
  const session = useSession();
  const [audience, setAudience] = useState<Audience>('answers');
  const [paper, setPaper] = useState<Paper>(() =>
    /^en-(US|CA)$/.test(navigator.language) ? 'letter' : 'a4',
  );
  const { panels, answers, problem } = usePanels(run.span);
  const steps = storyStepsIn(runStepsOf(session), run.span).length;
  const count = Math.min(PANELS_MAX, steps);
  const isDone = panels.length === count;
  return (
    <PrintPreview
      title={t('takeHome.storyboard')}
      onClose={onClose}
      bar={
        <>
          <SegmentedControl
            small
            label={t('takeHome.storyboard.for')}
            value={audience}
            onChange={setAudience}
            options={[
              { id: 'answers', label: t('takeHome.storyboard.answers') },
              { id: 'students', label: t('takeHome.storyboard.students') },
            ]}
          />
          <SegmentedControl
            small
            label={t('takeHome.storyboard.paper')}
            value={paper}
            onChange={setPaper}
            options={[
              { id: 'a4', label: 'A4' },
              { id: 'letter', label: 'Letter' },
            ]}
          />
          <Button
            look="primary"
            icon={Printer}
            disabled={!isDone || count === 0}
            onClick={() => window.print()}
          >
            {t('takeHome.storyboard.print')}
          </Button>
        </>
      }
    >
      <style>{`@page { size: ${paper === 'a4' ? 'A4' : 'letter'} portrait; margin: 12mm; }`}</style>
      {problem !== '' && (
        <p className={css.problem} role="alert">
          {t('takeHome.failed', { reason: problem })}
        </p>
      )}
      {steps > PANELS_MAX && (
        <p className={css.problem}>{t('takeHome.storyboard.tooLong', { most: PANELS_MAX, n: steps })}</p>
      )}
      {!isDone && problem === '' && (
        <p className={css.wait} role="status">
          {t('takeHome.storyboard.progress', { done: panels.length + 1, n: count })}
        </p>
      )}
      {count === 0 && <p className={css.problem}>{t('takeHome.empty')}</p>}
      <article className={css.paper} data-paper={paper}>
        <header className={css.head}>
          <h1>{run.title}</h1>
          <p>{t('takeHome.transcript.note')}</p>
        </header>
        <ol className={css.steps}>
          {panels.map((panel, i) => (
            <Step
              key={`${panel.storyStep.atUs} ${panel.storyStep.what.code}`}
              panel={panel}
              number={i + 1}
              answer={answers.get(panel.storyStep.what.code)}
              isForStudents={audience === 'students'}
              hasQuestions={answers.size > 0}
            />
          ))}
        </ol>
      </article>
    </PrintPreview>
  );
}

interface StepProps {
  readonly panel: Panel;
  readonly number: number;
  /** Undefined where nothing was asked, null where the run has not answered yet. */
  readonly answer: LessonAnswerText | null | undefined;
  readonly isForStudents: boolean;
  /** Else every sentence is what a student has to find. */
  readonly hasQuestions: boolean;
}

function Step({ panel: { storyStep, svg }, number, answer, isForStudents, hasQuestions }: StepProps) {
  const t = useText();
  const isLeftOpen = isForStudents && !hasQuestions;
  const isAsked = answer !== undefined;
  return (
    <li className={css.step}>
      <p className={css.where}>
        <b>{number}</b>
        <span>{t(`story.chapter.${storyStep.chapter}`)}</span>
        <time>{formatClock(storyStep.standUs)} s</time>
      </p>
      <SvgHost svg={svg} label={t('takeHome.storyboard.step', { n: number })} />
      <p className={css.what}>{isLeftOpen ? t('takeHome.storyboard.say') : t.say(storyStep.what)}</p>
      {!isLeftOpen && <p>{t.say(storyStep.why)}</p>}
      {isAsked && !isForStudents && answer !== null && (
        <p className={css.answer}>
          <b>
            {t('takeHome.storyboard.answer')} {t.say(answer.what)}
          </b>{' '}
          {t.say(answer.why)}
        </p>
      )}
      {isForStudents && isAsked && <p>{t('takeHome.storyboard.mine')}</p>}
      {(isLeftOpen || (isForStudents && isAsked)) && <div className={css.lines} />}
    </li>
  );
}
