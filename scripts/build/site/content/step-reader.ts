/** Reads the steps of one lesson in one language, each while the playhead is at it. */
import type { Poster } from '../../../../src/app/prepared/poster-file.ts';
import { dialStepOf } from '../../../../src/lessons/format/dial.ts';
import { initialNames } from '../../../../src/lessons/format/follow-lesson.ts';
import { interpolateAction } from '../../../../src/lessons/format/lesson-action.ts';
import type { LessonMoment } from '../../../../src/lessons/format/lesson-moment.ts';
import type { Lesson, LessonStep } from '../../../../src/lessons/format/lesson.ts';
import type { Verdict } from '../../../../src/lessons/format/measure.ts';
import { interpolateVariables } from '../../../../src/lessons/format/pattern.ts';
import { blanksOf } from '../../../../src/protocol/step-manifest.ts';
import { figureStepsOf } from '../../../../src/ui/figure/figure.ts';
import type { TranslatableText, Translate } from '../../../../src/ui/kit/i18n.ts';
import { filesOf } from '../../../../src/ui/learn/exhibits/lesson-files.ts';
import { detailsOf } from '../../../../src/ui/lesson-state/old-views/convert.ts';
import { directionOf } from '../../../../src/ui/lesson-state/step-subjects.ts';
import type { LessonStoryStep } from '../../../../src/ui/narration/story-step.ts';
import type { Clip } from '../../../../src/ui/pictures/clip.ts';
import type { Session } from '../../../../src/ui/session/session.ts';
import { lessonClipOf } from '../../../screens/clip-pictures.ts';
import { isStaged } from '../../../screens/step-pictures.ts';
import { lessonStepPoster } from '../../prepared/posters.ts';
import { evidenceOf } from './evidence.ts';
import type { PageDial, PageStep, Picture, Row, Turn } from './page-step.ts';
import { addsNothing, hasText, isSamePicture, pictureOf } from './picture.ts';
import { captionOf, choicesOf } from './question.ts';
import { Transcript } from './transcript.ts';

/** The step that the playhead is at is the last of each list. */
export interface Hold {
  readonly moments: readonly LessonMoment[];
  readonly storySteps: readonly LessonStoryStep[];
}

interface ReadStep extends PageStep {
  readonly moment: LessonMoment;
  readonly picture: Picture;
}

/** The learner takes the next step's action at such a step. */
const offersAction = (step: LessonStep | undefined): boolean =>
  step?.kind === 'break' || step?.kind === 'try';

/** The names that the English caption has in code font. Both languages mention the same things. */
function codeIn({ texts }: Lesson, { step, names }: LessonMoment): readonly string[] {
  const { what = '', why = '' } = texts.en.said[step.text] ?? {};
  return interpolateVariables(`${what} ${why}`, names)
    .split('`')
    .filter((_, i) => i % 2 === 1);
}

/** The command that a caption asks about. The whole cluster has room for it only on the widest canvas. */
function comingCommandOf(moment: LessonMoment, picture: Picture): readonly Row[] {
  const { command = '', form } = directionOf(moment);
  return form || hasText(picture, command)
    ? []
    : [{ kind: 'command', line: `kubectl ${command}`, output: [] }];
}

/** A view that has no frame is drawn as the scene, with the step's subjects. */
function viewRemarksOf({ step, names }: LessonMoment): readonly TranslatableText[] {
  const details = detailsOf(step);
  if (details)
    return [{ code: 'site.view.inside', params: { part: interpolateVariables(details.part, names) } }];
  switch (step.view) {
    case 'objects':
      return [{ code: 'site.view.objects' }];
    case 'cluster':
    case 'architecture':
      return [];
  }
}

export class StepReader {
  readonly steps: ReadStep[] = [];
  /** What the app shows for a link to each step while its cluster starts. */
  readonly posters: (Poster | null)[] = [];
  readonly #session: Session;
  readonly #lesson: Lesson;
  readonly #transcript: Transcript;
  readonly t: Translate;

  constructor(session: Session, lesson: Lesson, t: Translate) {
    this.#session = session;
    this.#lesson = lesson;
    this.#transcript = new Transcript(lesson, t);
    this.t = t;
  }

  read(hold: Hold): void {
    const [lesson, { trace, state }] = [this.#lesson, this.#session];
    const [moment, number] = [hold.moments.at(-1) as LessonMoment, hold.moments.length];
    const { step, names } = moment;
    const textOf = (suffix: string) => captionOf(lesson, step.text + suffix, names);
    const setup = number === 1 ? this.#setupAt(moment) : [];
    const actions = number === 1 ? [] : this.#actionsAt(moment, hold.moments.at(-2));
    const [files, app] = [filesOf(lesson), directionOf(moment).form?.app];
    const { frameOn } = this.#clipOf(step, hold);
    const picture = pictureOf(frameOn, codeIn(lesson, moment));
    this.posters.push(isStaged(lesson, step) ? this.#posterOf(hold, frameOn) : null);
    this.steps.push({
      ...textOf(''),
      id: step.text,
      place: `#${lesson.id}:${number}`,
      moment,
      setup,
      actions: actions.length > 0 || offersAction(step) ? actions : comingCommandOf(moment, picture),
      drawsFile: step.manifest !== undefined || step.app !== undefined,
      picture,
      remarks: [...viewRemarksOf(moment), ...(step.isStaged ? [textOf('.stage').what] : [])],
      evidence: [
        ...evidenceOf(moment, { trace, files, epochSeconds: state.epochSeconds, t: this.t }),
        // The player offers it for download.
        ...(step.kind === 'end' && app
          ? [{ kind: 'file', name: app.file, text: app.text, change: undefined } as const]
          : []),
      ],
      turn: this.#turnAt(moment, lesson.steps[number]),
      hints: Array.from({ length: step.hints }, (_, i) => textOf(`.hint-${i + 1}`).what),
      notes: `${step.text}.notes` in lesson.texts[this.t.locale].said ? textOf('.notes') : undefined,
    });
  }

  /** Adds what is known only after the last step, and leaves out repeated pictures. */
  finish(verdicts: ReadonlyMap<LessonStep, Verdict>, dial: PageDial | undefined): readonly PageStep[] {
    const lesson = this.#lesson;
    const sceneDialStep = dialStepOf(lesson);
    let shown: Picture | undefined;
    return this.steps.map(({ moment, picture, ...rest }): PageStep => {
      const { step } = moment;
      const verdict = verdicts.get(step);
      if (step.ask && !verdict) throw new Error(`The run does not answer "${step.text}".`);
      const choices = verdict && choicesOf(lesson, moment, verdict, picture.wide);
      const turn = choices ? ({ kind: 'question', choices } as const) : rest.turn;
      const isRepeated = shown && (turn ? addsNothing : isSamePicture)(shown, picture);
      const own = isRepeated || step === sceneDialStep ? undefined : picture;
      shown = step === sceneDialStep ? undefined : (own ?? shown);
      const recalled = lesson.steps.findIndex(({ text }) => text === step.recalls) + 1;
      const recall =
        own && recalled > 0 ? [{ code: 'lessons.closing.recalled', params: { step: recalled } }] : [];
      return {
        ...rest,
        turn,
        picture: own,
        remarks: [...recall, ...(rest.remarks ?? [])],
        dial: step === (sceneDialStep ?? lesson.steps.at(-1)) ? dial : undefined,
      };
    });
  }

  #posterOf({ storySteps }: Hold, layout: Clip['frameOn']): Poster {
    const drawn = lessonStepPoster(storySteps.at(-1) as LessonStoryStep, layout, this.t);
    return { ...drawn, kind: 'lesson', title: this.#lesson.texts[this.t.locale].title };
  }

  #clipOf(step: LessonStep, { storySteps }: Hold): Clip {
    const { trace, state } = this.#session;
    // The evidence is below the picture, and takes none of its room.
    const steps = storySteps.map((one) => ({ ...one, hasEvidence: false }));
    return (
      lessonClipOf(this.#session, step, steps.at(-1) as LessonStoryStep, this.t) ??
      (figureStepsOf({ trace, roster: state.roster }, steps, this.t).at(-1)?.clip as Clip)
    );
  }

  /** The setup's output is not shown. */
  #setupAt({ step, names, standUs }: LessonMoment): readonly Row[] {
    const actions = [...this.#lesson.setup, step].flatMap(({ acts }) => acts.slice(0, 1));
    const known = { ...initialNames(this.#lesson), ...names };
    this.#transcript.withOutput([], this.#session.wholeTrace, standUs, []);
    return actions.flatMap((action) => this.#transcript.rowsOf(interpolateAction(action, known)));
  }

  #actionsAt({ step, names, standUs }: LessonMoment, before: LessonMoment | undefined): readonly Row[] {
    const [action] = offersAction(before?.step) ? [] : step.acts;
    const rows = action ? this.#transcript.rowsOf(interpolateAction(action, before?.names ?? names)) : [];
    const marks = step.until?.kind === 'prints' ? [interpolateVariables(step.until.text, names)] : [];
    // Output could give a question's answer away, so it waits for the next step, unless the question waits for it.
    if (step.ask && marks.length === 0) return rows;
    return this.#transcript.withOutput(rows, this.#session.wholeTrace, standUs, marks);
  }

  #turnAt(moment: LessonMoment, next: LessonStep | undefined): Turn | undefined {
    const { step, names } = moment;
    const actions = next?.acts.map((action) => interpolateAction(action, names)) ?? [];
    switch (step.kind) {
      case 'break': {
        // The first one comes last, so that the others are not compared with its files.
        const offers = actions.toReversed().map((action) => ({
          label: captionOf(this.#lesson, action.text, names).what,
          rows: this.#transcript.rowsOf(action, action === actions[0]),
        }));
        return { kind: 'offers', offers: offers.toReversed() };
      }
      case 'try': {
        const manifest = directionOf(moment).form?.manifest;
        const blanks = manifest ? blanksOf(manifest) : [];
        return {
          kind: 'task',
          blanks: blanks.map(
            ({ path, written }) => `${path.findLast((key) => typeof key === 'string')}: ${written}`,
          ),
          solution: actions.flatMap((action) => this.#transcript.rowsOf(action)),
        };
      }
      // `finish` adds a question, once the run has answered it.
      case 'predict':
      case 'check':
      case 'question':
      case 'say':
      case 'end':
        return undefined;
    }
  }
}
