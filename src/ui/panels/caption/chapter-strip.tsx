/** The strip below the caption that shows the chapters of the run and which of them have been reached. */
import { Pause, Play, Scale, Share2 } from 'lucide-react';
import { lazy, type ReactNode, Suspense, useRef } from 'react';
import { Button, IconButton } from '../../kit/button.tsx';
import { type Translate, useText } from '../../kit/i18n.ts';
import { Slot } from '../../kit/slot.tsx';
import { useObject, useSession, useSessionState } from '../../session/hooks.ts';
import { openDecision } from '../../session/open-decision.ts';
import { shortCommand } from './short-command.ts';
import { DecisionMarks } from './decision-marks.tsx';
import { goToMilestone } from '../../widgets/caption/go-to-milestone.ts';
import { createsPods, type ActionRun, type Milestone } from '../../widgets/caption/milestones.ts';
import { LessonProgress } from './lesson-progress.tsx';
import { PlaygroundLink } from './playground-link.tsx';
import { TerminalButton } from '../../widgets/terminal-button.tsx';
import { useFitLabels } from './use-fit-labels.ts';
import css from './chapter-strip.module.css';
import type { CaptionState } from '../../widgets/caption/caption-state.ts';

const LessonsButton = lazy(async () => ({
  default: (await import('./lessons-button.tsx')).LessonsButton,
}));

interface ChapterStripProps {
  readonly caption: CaptionState;
  readonly story: boolean;
  /** The lessons have a place beside the map. */
  readonly hasColumn: boolean;
  readonly hasTransport: boolean;
  /** What stands at the right instead of the ways to look closer and to share. */
  readonly children: ReactNode;
}

/** What the first visit promises. */
export const FIRST_VISIT_MILESTONES = (['ask', 'store', 'choose', 'end'] as const).map(
  (name): Milestone => ({ name, state: 'later', isDone: false, afterUs: 0 }),
);

/** The chapters of the run below its sentence: what was reached and when, where one stands, what comes. */
export function ChapterStrip({ caption, story, hasColumn, hasTransport, children }: ChapterStripProps) {
  const t = useText();
  const hasActed = useSessionState((state) => state.hasActed);
  const inside = useSessionState((state) => state.inside);
  // Above the Story map there is a free corner for the terminal button.
  const isOffMap = useSessionState(
    (state) => state.xray !== null || state.inside !== null || state.view !== 'cluster',
  );
  const terminal = isOffMap && <TerminalButton className={css.terminal} />;
  const strip = useRef<HTMLDivElement>(null);
  useFitLabels(strip, story);
  if (!hasActed)
    return (
      <div ref={strip} className={css.strip}>
        <ol className={css.milestones} aria-label={t('story.promise')}>
          {FIRST_VISIT_MILESTONES.map((milestone) => (
            <li key={milestone.name} data-state="later">
              <span className={css.milestone}>
                <span className={css.dot} />
                <span className={css.name}>{t(`story.chapter.${milestone.name}`)}</span>
              </span>
            </li>
          ))}
        </ol>
        {hasColumn ? (
          <span className={css.length}>{t('story.aMinute')}</span>
        ) : (
          <Suspense fallback={null}>
            <LessonsButton />
          </Suspense>
        )}
        {terminal}
        <PlaygroundLink className={css.playground} label={t('shell.playground.skip')} />
        <Slot name="way" className={css.way} />
      </div>
    );
  return (
    <div ref={strip} className={css.strip}>
      {!hasTransport && <PlayButton />}
      <Progress caption={caption} isDecision={inside !== null} />
      <div className={css.end}>
        {children ||
          (decidedPodOf(caption, inside) === null ? (
            <ShareButton story={story} />
          ) : (
            <LookInsideButton caption={caption} size={story ? 'large' : 'small'} />
          ))}
        {terminal}
      </div>
      <Slot name="way" className={css.way} />
    </div>
  );
}

/** The steps of the first page's scene, with links at the end. */
export function SceneStrip({ children }: { readonly children: ReactNode }) {
  return (
    <div className={css.strip} data-fit="0">
      <PlayButton />
      <DecisionMarks />
      <div className={css.end}>{children}</div>
    </div>
  );
}

function Progress({ caption, isDecision }: { readonly caption: CaptionState; readonly isDecision: boolean }) {
  const position = caption.storyStep?.position;
  if (isDecision) return <DecisionMarks />;
  return position === undefined ? <Milestones caption={caption} /> : <LessonProgress {...position} />;
}

function PlayButton() {
  const t = useText();
  const { playhead } = useSession();
  const playing = useSessionState((state) => state.playing);
  return (
    <IconButton
      round
      look="plain"
      className={css.play}
      iconSize={20}
      icon={playing ? Pause : Play}
      label={t(playing ? 'transport.pause' : 'transport.play')}
      keyName="Space"
      onClick={() => playhead.toggle()}
    />
  );
}

/** The Pod whose scheduling decision the caption is about, unless that decision is already open. */
const decidedPodOf = ({ storyStep }: CaptionState, inside: string | null): string | null =>
  inside === null && storyStep?.chapter === 'choose' && storyStep.subject.startsWith('pods/')
    ? storyStep.subject
    : null;

interface LookInsideProps {
  readonly caption: CaptionState;
  readonly size: 'small' | 'medium' | 'large';
}

/** Opens the scheduler's decision while the caption is about one. */
export function LookInsideButton({ caption, size }: LookInsideProps) {
  const t = useText();
  const session = useSession();
  const pod = useSessionState((state) => decidedPodOf(caption, state.inside));
  if (pod === null) return null;
  return (
    <Button icon={Scale} size={size} onClick={() => openDecision(session, pod)}>
      {t('story.lookInside')}
    </Button>
  );
}

function ShareButton({ story }: { readonly story: boolean }) {
  const t = useText();
  const session = useSession();
  return (
    <Button
      look="quiet"
      size={story ? 'medium' : 'small'}
      className={css.share}
      icon={Share2}
      title={t('story.share')}
      onClick={() => session.set({ overlay: 'share' })}
    >
      {t('story.share')}
    </Button>
  );
}

function Milestones({ caption }: { readonly caption: CaptionState }) {
  const t = useText();
  const session = useSession();
  const { run, milestones, line } = caption;
  const node = useSubjectNode(caption);
  return (
    <ol className={css.milestones} aria-label={t('story.chapters')} data-count={milestones.length}>
      <OtherRun run={run} way="before" />
      {milestones.map((milestone) => (
        <li
          key={milestone.name}
          data-name={milestone.name}
          data-state={milestone.state}
          data-done={milestone.isDone}
        >
          <button
            type="button"
            className={css.milestone}
            title={milestoneLabel(milestone, caption, node, t)}
            aria-current={milestone.state === 'now' ? 'step' : undefined}
            onClick={() => void goToMilestone(session, milestone.name)}
          >
            <span className={css.dot} />
            <span className={css.name}>{milestoneLabel(milestone, caption, node, t)}</span>
            <span className={css.after} data-detail title={milestone.name === 'ask' ? line : undefined}>
              {milestone.name === 'ask'
                ? shortCommand(line)
                : milestone.isDone && t('story.after', { span: Math.max(1, milestone.afterUs) })}
            </span>
          </button>
        </li>
      ))}
      <OtherRun run={run} way="behind" />
    </ol>
  );
}

/** Long stories keep to one run; the others are one click away. */
function OtherRun({ run, way }: { readonly run: ActionRun; readonly way: 'before' | 'behind' }) {
  const t = useText();
  const { playhead } = useSession();
  const us = way === 'before' ? run.beforeUs : run.behindUs;
  if (us === undefined) return null;
  return (
    <li className={css.other}>
      <button
        type="button"
        className={css.milestone}
        onClick={() => {
          playhead.pause();
          playhead.seek(us);
        }}
      >
        <span className={css.count}>{run[way]}</span>
        <span className={css.name}>{t(`story.${way}`)}</span>
      </button>
    </li>
  );
}

/** The Pod that is spoken of, if it is the one for which the run has looked for a node; else empty. */
function chosenFor({ storyStep, run }: CaptionState): string {
  const { subject = '' } = run.storySteps.find(({ chapter }) => chapter === 'choose') ?? {};
  return subject === storyStep?.subject && subject.startsWith('pods/') ? subject : '';
}

/** The node on which that Pod stands at the playhead. */
export function useSubjectNode(caption: CaptionState): string {
  const pod = useObject(chosenFor(caption))?.object as
    | { readonly spec?: { readonly nodeName?: string } }
    | undefined;
  return pod?.spec?.nodeName ?? '';
}

export function milestoneLabel(
  { name, isDone, ending }: Milestone,
  caption: CaptionState,
  node: string,
  t: Translate,
): string {
  if (name === 'ask' && caption.isFault) return t('story.reached.fault');
  if (name === 'end' && isDone && ending !== undefined && ending !== 'done') return t(`story.end.${ending}`);
  // Who reads, deletes or breaks something has asked for nothing that could run.
  if (name === 'end' && !createsPods(caption.line)) return t('story.end.done');
  if (!isDone) return t(`story.chapter.${name}`);
  if (name === 'choose' && node !== '') return t('story.reached.node', { node });
  if (name === 'choose' && isLeftWaiting(caption)) return t('story.reached.noNode');
  return t(`story.reached.${name}`);
}

/** The Pod of the run has got no node, and that is how it ended. */
const isLeftWaiting = (caption: CaptionState): boolean =>
  caption.storyStep?.ending === 'waits' && chosenFor(caption) !== '';
