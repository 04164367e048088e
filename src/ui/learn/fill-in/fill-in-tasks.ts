/** The tasks with blanks of one running lesson: what was typed, its preview, and applying it. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import { hasBlanks } from '../../../lessons/format/has-blanks.ts';
import { interpolateAction, toEngineAction } from '../../../lessons/format/lesson-action.ts';
import type { LessonMoment } from '../../../lessons/format/lesson-moment.ts';
import type { Lesson, LessonStep, TaskCheck } from '../../../lessons/format/lesson.ts';
import { interpolateVariables } from '../../../lessons/format/pattern.ts';
import type { CheckResult } from '../../../protocol/lab.ts';
import {
  type DryRun,
  blanksOf,
  filledIn,
  isRewound,
  type StepManifest,
  type TaskState,
} from '../../../protocol/step-manifest.ts';
import { translatorFor } from '../../kit/i18n.ts';
import '../../forms/texts.ts';
import { freeTerminalFor } from '../../lesson-state/free-terminal.ts';
import { type LessonNarration, openTaskOf } from '../../lesson-state/lesson-narration.ts';
import { directionOf } from '../../lesson-state/step-subjects.ts';
import type { LessonStoryStep } from '../../narration/story-step.ts';
import type { Session } from '../../session/session.ts';
import { type Command, dryRun, runChecks } from './ask-engine.ts';

export interface Answer extends Omit<TaskState, 'checks'> {
  readonly results?: readonly CheckResult[] | undefined;
  /** The engine could not check it. */
  readonly isUnchecked?: boolean;
}

export const answerAt = (answer: Answer, us: number): Answer =>
  isRewound(answer, us) ? { values: answer.values, phase: 'editing', dryRun: answer.dryRun } : answer;

interface Task {
  readonly id: string;
  readonly manifest: StepManifest;
  readonly solution: Command;
  readonly checks: readonly TaskCheck[];
}

const PREVIEW_DELAY_IN_MS = 150;
/** Each attempt runs a microsecond before the one that it replaces, so the first one leaves room. */
const ATTEMPTS_ROOM_IN_US = 1000;
const EFFECTS_IN_US = 10_000_000;

const commandWith = ({ solution, manifest }: Task, values: readonly string[]): Command => ({
  ...solution,
  line: manifest.command,
  files: { ...solution.files, [manifest.file]: filledIn(manifest, values) },
});

/**
 * The trace has a command's line, but not its files. An answer that passes the checks therefore runs with the
 * solution's line, which moves the lesson on, and any other with a different comment after it.
 */
export class FillInTasks {
  /** By the ID of the step. */
  readonly store: StoreApi<Readonly<Record<string, Answer>>> = createStore(() => ({}));
  readonly #session: Session;
  readonly #lesson: Lesson;
  readonly #reading: LessonNarration;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #attemptCount = 0;
  /** Counts the learner's inputs, so that the engine's answer to an earlier one is dropped. */
  #turn = 0;
  /** The task whose answer was sent last, and `trace.cuts` at that time. */
  #sent: { readonly index: number; readonly cuts: number } | undefined;

  constructor(session: Session, lesson: Lesson, reading: LessonNarration) {
    this.#session = session;
    this.#lesson = lesson;
    this.#reading = reading;
  }

  type(moment: LessonMoment, blank: number, text: string): void {
    const task = this.#taskAt(moment);
    if (task === undefined) return;
    const before = this.#answerTo(moment.step);
    const values = before.values.with(blank, text);
    this.#set(task, { values, phase: 'editing', dryRun: before.dryRun });
    this.#preview(task, moment, values);
  }

  /** Values that were restored after a reload have no preview yet. */
  previewRestored(moment: LessonMoment): void {
    const [task, answer] = [this.#taskAt(moment), this.store.getState()[moment.step.text]];
    if (task && answer?.phase === 'editing' && !answer.dryRun && !answer.isUnchecked)
      this.#preview(task, moment, answer.values);
  }

  #preview(task: Task, moment: LessonMoment, values: readonly string[]): void {
    const turn = this.cancel();
    this.#timer = setTimeout(async () => {
      const result = await this.#dryRun(task, this.#startOf(moment), values);
      if (turn === this.#turn) this.#set(task, { values, phase: 'editing', dryRun: result });
    }, PREVIEW_DELAY_IN_MS);
  }

  async apply(moment: LessonMoment): Promise<void> {
    const session = this.#session;
    const task = this.#taskAt(moment);
    const before = answerAt(this.#answerTo(moment.step), session.playhead.us);
    const { values } = before;
    if (task === undefined || before.phase !== 'editing' || values.some((one) => one.trim() === '')) return;
    const [turn, atUs, command] = [this.cancel(), this.#startOf(moment), commandWith(task, values)];
    const { us } = session.playhead;
    this.#set(task, { values, phase: 'applying', dryRun: before.dryRun });
    await session.waitForFrontier(atUs);
    const [result, results] = await Promise.all([
      this.#dryRun(task, atUs, values),
      runChecks(session, atUs, command, task.checks),
    ]);
    if (turn !== this.#turn) return;
    // The learner may have stepped away in the meantime.
    if (results === undefined || session.playhead.us !== us)
      return this.#set(task, {
        values,
        phase: 'editing',
        dryRun: result,
        isUnchecked: results === undefined,
      });
    this.#sent = { index: this.#lesson.steps.indexOf(moment.step), cuts: session.trace.cuts };
    this.#set(task, { values, phase: 'applied', dryRun: result, results, appliedAtUs: atUs });
    this.#attemptCount += 1;
    const remark = translatorFor(session.state.locale)('manifest-step.attempt', { n: this.#attemptCount });
    const line = results.every(({ passed }) => passed) ? task.solution.line : `${command.line} # ${remark}`;
    session.playhead.seek(atUs);
    const own = { ...command, line };
    const action = freeTerminalFor(session, { lesson: this.#lesson, reading: this.#reading }, own) ?? own;
    await session.actAsIs(toEngineAction(action, []));
    if (session.playhead.isActing) return;
    // A refused action cuts nothing off.
    this.#sent = undefined;
    this.store.setState({});
  }

  /** Prepares for the lesson's own answer, which runs a microsecond after the playhead. */
  skip(moment: LessonMoment): void {
    const { playhead } = this.#session;
    const [task, earlierUs] = [this.#taskAt(moment), this.#earlierAnswerUs(moment)];
    if (task === undefined) return;
    if (earlierUs !== undefined) playhead.seek(Math.max(moment.standUs, earlierUs - 2));
    const [turn, values] = [this.cancel(), blanksOf(task.manifest).map(({ written }) => written)];
    this.#set(task, { values, phase: 'applying', dryRun: { values } });
    const atUs = Math.floor(playhead.us);
    void runChecks(this.#session, atUs, task.solution, task.checks).then((results) => {
      if (turn === this.#turn)
        this.#set(task, { values, phase: 'applied', dryRun: { values }, results, appliedAtUs: atUs + 1 });
    });
  }

  /** After a wrong answer, lets time pass so that the picture shows what it did. */
  async showEffects(moment: LessonMoment): Promise<void> {
    const { playhead } = this.#session;
    const [{ us }, answerUs] = [playhead, this.#earlierAnswerUs(moment)];
    if (answerUs === undefined || us >= answerUs + EFFECTS_IN_US) return;
    await this.#session.waitForFrontier(answerUs + EFFECTS_IN_US);
    if (playhead.us === us) playhead.seek(answerUs + EFFECTS_IN_US);
  }

  /** Gives the picture of each task, and of the step after it, the learner's answer. */
  withAnswers(steps: readonly LessonStoryStep[]): readonly LessonStoryStep[] {
    if (!this.#lesson.steps.some(hasBlanks)) return steps;
    // Until the engine has cut it off, the trace goes on with the steps that an earlier answer led to.
    const valid =
      this.#sent?.cuts === this.#session.trace.cuts ? steps.slice(0, this.#sent.index + 1) : steps;
    return valid.map((step, i) => {
      const task = step.form?.manifest && this.#taskStateAt(i);
      return task && step.form ? { ...step, form: { ...step.form, task } } : step;
    });
  }

  /** Drops the preview or the check that is under way. */
  cancel(): number {
    clearTimeout(this.#timer);
    this.#turn += 1;
    return this.#turn;
  }

  #earlierAnswerUs(moment: LessonMoment): number | undefined {
    const start = `${this.#taskAt(moment)?.manifest.command} #`;
    return this.#session.wholeTrace.notes.find(
      ({ code, atUs, params }) =>
        code === 'root.action' && atUs > moment.standUs && String(params['line']).startsWith(start),
    )?.atUs;
  }

  /** An answer takes the place of the previous one, because a wrong value in an immutable field could not be corrected. */
  #startOf(moment: LessonMoment): number {
    const earlierUs = this.#earlierAnswerUs(moment);
    return earlierUs === undefined
      ? Math.floor(this.#session.playhead.us) + ATTEMPTS_ROOM_IN_US
      : Math.max(moment.standUs, earlierUs - 1);
  }

  #taskStateAt(index: number): TaskState | undefined {
    const [before, own] = [this.#lesson.steps[index - 1], this.#lesson.steps[index]];
    const step = hasBlanks(own) ? own : hasBlanks(before) ? before : undefined;
    if (step === undefined || own?.manifest?.pieces.length === 1) return undefined;
    const { results, values, phase, dryRun: result, appliedAtUs } = this.#answerTo(step);
    const checks = openTaskOf(this.#lesson, step).checks.map(({ code }, i) => ({
      code,
      // A rejected file was not stored, so no check can tell which answer is wrong.
      isPassed: result?.error === undefined ? results?.[i]?.passed : undefined,
    }));
    if (step === own) return { values, phase, dryRun: result, checks, appliedAtUs };
    return results?.every(({ passed }) => passed) ? { values, phase: 'solved', checks } : undefined;
  }

  #answerTo(step: LessonStep): Answer {
    return this.store.getState()[step.text] ?? openTaskOf(this.#lesson, step);
  }

  #set({ id }: Task, answer: Answer): void {
    this.store.setState({ [id]: answer });
  }

  async #dryRun(task: Task, atUs: number, values: readonly string[]): Promise<TaskState['dryRun']> {
    // An empty blank would make the whole manifest invalid, so it gets the right answer, which is not shown.
    const whole = blanksOf(task.manifest).map(({ written }, i) => values[i]?.trim() || written);
    await this.#session.waitForFrontier(atUs);
    const result = await dryRun(this.#session, atUs, commandWith(task, whole), task.manifest.object);
    const culprit = result?.error === undefined ? undefined : await this.#culpritOf(task, atUs, whole);
    const repeatedKey = blanksOf(task.manifest)
      .map(({ path }) => String(path.at(-1)))
      .find((key, i) => ['=', ':'].some((sign) => whole[i]?.startsWith(key + sign)));
    return result && { ...result, culprit, repeatedKey, values: values.map((value) => value.trim()) };
  }

  /** The error of a patch names no field, so each value is tried among the right ones. */
  async #culpritOf(task: Task, atUs: number, values: readonly string[]): Promise<DryRun['culprit']> {
    const blanks = blanksOf(task.manifest);
    const right = blanks.map(({ written }) => written);
    const differing = [...right.keys()].filter((i) => values[i] !== right[i]);
    const isRejected = async (i: number) => {
      const command = commandWith(task, right.with(i, values[i] ?? ''));
      return (await dryRun(this.#session, atUs, command, task.manifest.object))?.error !== undefined;
    };
    const verdicts = differing.length === 1 ? [true] : await Promise.all(differing.map(isRejected));
    const [blank, ...others] = differing.filter((_, i) => verdicts[i]);
    if (blank === undefined || others.length > 0) return undefined;
    return { blank, field: blanks[blank]?.path.slice(-2).join('.') ?? '' };
  }

  #taskAt(moment: LessonMoment): Task | undefined {
    const { step, names } = moment;
    const { steps } = this.#lesson;
    const [action] = steps[steps.indexOf(step) + 1]?.acts ?? [];
    const [solution, manifest] = [
      action && interpolateAction(action, names),
      directionOf(moment).form?.manifest,
    ];
    if (!hasBlanks(step) || solution?.kind !== 'kubectl' || manifest === undefined) return undefined;
    const checks = JSON.parse(JSON.stringify(step.checks ?? []), (_, value: unknown) =>
      typeof value === 'string' ? interpolateVariables(value, names) : value,
    ) as readonly TaskCheck[];
    return { id: step.text, manifest, solution, checks };
  }
}
