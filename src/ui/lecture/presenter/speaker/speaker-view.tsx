import { Check, Presentation, X } from 'lucide-react';
import type { Lesson } from '../../../../lessons/format/lesson.ts';
import { TOUR } from '../../../architecture/tour.ts';
import { type TranslatableText, type Translate, useText } from '../../../kit/i18n.ts';
import { tourOf } from '../../../session/canvas.ts';
import { useStoryStep, useStorySteps, useSessionState } from '../../../session/hooks.ts';
import { lessonTextCode } from '../../../lesson-state/lesson-narration.ts';
import { type PresenterController, usePresenterState } from '../presenter-controller.ts';
import { type PresenterCommand, presenterCommands } from '../presenter-commands.ts';
import { useKeyLabel } from '../presenter-keys.ts';
import { usePresenterCaption } from '../presenter-caption.tsx';
import { itemTitle } from '../../playlist/item-title.ts';
import { textIn } from '../../playlist/playlist.ts';
import { isCovered, type PlaylistRun, useActiveRun } from '../../playlist/run.ts';
import { hasStep } from '../../playlist/show-item.ts';
import { Clock } from './clock.tsx';
import { useCurrentLesson, useStepIndex } from '../../../lesson-state/current-lesson.ts';
import { stepNotes, stepTextParams, questionAt } from './answers.ts';
import { AudiencePreview } from './audience-preview.tsx';
import type { Rehearsal } from './rehearse.ts';
import css from './speaker.module.css';
import { useRehearsal } from './use-rehearsal.ts';

/** The speaker view: notes, a preview of the screen, the next step, the answers, a timer and the commands. */
export function SpeakerView({ controller }: { readonly controller: PresenterController }) {
  const t = useText();
  const run = useActiveRun();
  const running = useCurrentLesson();
  const lesson = run !== null && isCovered(run) ? null : running;
  const rehearsal = useRehearsal(controller, lesson);
  const at = useStepIndex(lesson);
  const { what, why } = usePresenterCaption(useStoryStep());
  return (
    <div className={css.window}>
      <header className={css.head}>
        <Presentation aria-hidden />
        <h1>{t('presenter.window')}</h1>
        <p>{t('speaker.hidden')}</p>
        <Clock minutes={lesson?.minutes ?? 0} />
      </header>
      <main className={css.columns}>
        <section>
          <Notes lesson={lesson} at={at} rehearsal={rehearsal} run={run} />
        </section>
        <section>
          <AudiencePreview />
          <p className={`${css.why} ${css.caption}`}>
            {what} {why}
          </p>
          <h2>{t('speaker.next')}</h2>
          {run === null || (!isCovered(run) && hasStep(controller.session, run.item, lesson, 1)) ? (
            <Next lesson={lesson} at={at} rehearsal={rehearsal} />
          ) : (
            <NextItem run={run} />
          )}
        </section>
        {lesson !== null && (
          <section>
            <Answers lesson={lesson} at={at} rehearsal={rehearsal} />
          </section>
        )}
      </main>
      <Buttons controller={controller} />
    </div>
  );
}

/** Before the rehearsal is over some things have no name yet. */
const sayKnown = (t: Translate, text: TranslatableText): string => t.say(text).replaceAll(/\{\w+\}/g, '…');

interface LessonProps {
  readonly lesson: Lesson;
  readonly at: number;
  readonly rehearsal: Rehearsal | null;
}

interface NotesProps extends Omit<LessonProps, 'lesson'> {
  readonly lesson: Lesson | null;
  readonly run: PlaylistRun | null;
}

/** The lesson author's notes on this step, then the teacher's notes on the playlist item. */
function Notes({ lesson, at, rehearsal, run }: NotesProps) {
  const t = useText();
  const step = lesson?.steps[at];
  const paragraphs = lesson === null || step === undefined ? [] : stepNotes(lesson, step, rehearsal);
  const ofStep = paragraphs.flatMap((text) => (t.has(text.code) ? [sayKnown(t, text)] : [])).join('\n\n');
  return (
    <>
      {(ofStep !== '' || run === null) && (
        <>
          <h2>{t('speaker.notes')}</h2>
          <p className={ofStep === '' ? css.why : css.notes}>{ofStep.trim() || t('speaker.notes.none')}</p>
        </>
      )}
      {run !== null && (
        <>
          <h2>{t('speaker.notes.item', { title: itemTitle(run.item, t), minutes: run.item.minutes })}</h2>
          <p className={css.notes}>{textIn(run.item.notes, t.locale)}</p>
        </>
      )}
    </>
  );
}

function NextItem({ run: { playlist, index } }: { readonly run: PlaylistRun }) {
  const t = useText();
  const item = playlist.items[index + 1];
  if (item === undefined) return <p className={css.why}>{t('speaker.next.end')}</p>;
  return <p className={css.next}>{itemTitle(item, t)}</p>;
}

function Next({ lesson, at, rehearsal }: Omit<LessonProps, 'lesson'> & { readonly lesson: Lesson | null }) {
  const t = useText();
  const storySteps = useStorySteps();
  const us = useStoryStep()?.atUs ?? -1;
  const known = storySteps.find(({ atUs }) => atUs > us);
  const step = lesson?.steps[at + 1];
  const tour = useSessionState(tourOf);
  const nextInTour = tour === null ? undefined : TOUR[tour + 1]?.what;
  if (lesson === null && nextInTour !== undefined)
    return <p className={css.next}>{t.say({ code: nextInTour })}</p>;
  if (known === undefined && (lesson === null || step === undefined))
    return <p className={css.why}>{t(lesson === null ? 'speaker.next.open' : 'speaker.next.end')}</p>;
  // A step that is still to be done is known from the rehearsal, and before that without its names.
  const told =
    known ??
    (lesson === null || step === undefined
      ? null
      : {
          what: { code: lessonTextCode(lesson, step.text), params: stepTextParams(step, rehearsal) },
          why: { code: `${lessonTextCode(lesson, step.text)}.why`, params: stepTextParams(step, rehearsal) },
        });
  if (told === null) return null;
  return (
    <>
      <p className={css.next}>{sayKnown(t, told.what)}</p>
      <p className={css.why}>{sayKnown(t, told.why)}</p>
    </>
  );
}

/** The question that the class has, or the next one it gets, with what the run says to each answer. */
function Answers({ lesson, at, rehearsal }: LessonProps) {
  const t = useText();
  const asked = questionAt(lesson, Math.max(0, at), rehearsal);
  if (asked === null) return <p className={css.why}>{t('speaker.answers.none')}</p>;
  return (
    <>
      <h2>{t(asked.isAsked ? 'speaker.answers' : 'speaker.answers.next')}</h2>
      <p className={css.question}>{sayKnown(t, asked.what)}</p>
      {asked.answers.length === 0 && (
        <p className={css.why} role="status">
          {t('speaker.answers.wait')}
        </p>
      )}
      <ul className={css.answers}>
        {asked.answers.map(({ value, isRight, name, said }) => (
          <li key={value} data-right={isRight}>
            {isRight ? <Check aria-label={t('speaker.right')} /> : <X aria-label={t('speaker.wrong')} />}
            <strong>{t.say(name)}</strong>
            {said.length > 0 && <span>{said.map((text) => t.say(text)).join(' ')}</span>}
          </li>
        ))}
      </ul>
    </>
  );
}

const { back, next, again, pen, wipe, black, code, start } = presenterCommands;
const BUTTONS: readonly PresenterCommand[] = [back, next, again, pen, wipe, black, code, start];

function Buttons({ controller }: { readonly controller: PresenterController }) {
  const shownKey = useKeyLabel();
  const t = useText();
  const isPenOn = usePresenterState(controller, (state) => state.isPenOn);
  const isReplaying = useSessionState((state) => state.replay !== null);
  const isBlack = useSessionState((state) => state.overlay === 'black');
  const isCodeShown = useSessionState((state) => state.overlay === 'code');
  const isOn: Readonly<Record<string, boolean>> = {
    pen: isPenOn,
    code: isCodeShown,
    again: isReplaying,
    black: isBlack,
  };
  const press = (command: PresenterCommand) => {
    // Behind a black screen nothing goes on.
    if (isBlack) controller.session.set({ overlay: null });
    else command.run(controller);
  };
  return (
    <footer className={css.buttons}>
      {BUTTONS.map((command) => (
        <button key={command.id} type="button" aria-pressed={isOn[command.id]} onClick={() => press(command)}>
          <kbd aria-hidden>{shownKey(command)}</kbd>
          {t(command.name)}
        </button>
      ))}
    </footer>
  );
}
