import { jsonEqual } from '../../kube/json/value.ts';
import { BOOT_UNTIL_US } from '../../protocol/default-world.ts';
import {
  type Action,
  isUncertain,
  type SessionRecord,
  type SessionStep,
  stepsOf,
} from '../../protocol/action.ts';
import type { Command, Prefetch } from '../../protocol/command.ts';
import type { FixTrialRequest } from '../../protocol/fix-trial.ts';
import { isStudentAction } from '../../protocol/lab.ts';
import type { SurveyRequest } from '../../protocol/run-survey.ts';
import type { Text } from '../../protocol/text.ts';
import type { TraceUpdate, Update } from '../../protocol/update.ts';
import { describeEvent } from '../../engine/inspect/event-detail.ts';
import { faultImpactOf } from '../../engine/inspect/fault-impact/fault-impact.ts';
import { terminalFilesOf } from '../../engine/inspect/terminal-files.ts';
import {
  type PastDecision,
  pastDecisionOf,
  pluginComparisonOf,
  whatIfDecisionOf,
} from '../../engine/inspect/what-if-decision.ts';
import { answerAddOnQuery, createWorld, routeAction, type World } from '../../engine/world/world.ts';
import { runExperiment } from '../experiment/experiment.ts';
import { testUnderFault } from '../fault-test/fault-test.ts';
import { fixTrial } from '../fix-trial/fix-trial.ts';
import { checkLab } from '../grader/grader.ts';
import { previewAction } from '../preview/preview.ts';
import { surveyRun } from '../survey/survey.ts';
import { externalResponsesIn } from './external-bridge.ts';
import { unsampledSpanOf } from './unsampled-span.ts';
import {
  advance,
  forkRecorded,
  reach,
  reachBack,
  takeBatch,
  timelineOfEvent,
  TRACE_LIMITS,
  type TraceLimits,
} from './branch-window.ts';
import { type Branch, Branches, CommandRefusal } from './branches.ts';
import { type FetchFile, PreparedRuns } from './prepared/prepared-runs.ts';
import { ProgressReporter } from './progress-reporter.ts';
import { unidentifiedNamesIn } from './retarget-names.ts';
import { SnapshotCache, type SnapshotStore } from './snapshot/snapshot-cache.ts';
import { NotLoadedError } from '../../base/not-loaded.ts';

/** Queue entries between two looks at the inbox while the engine runs ahead. */
const EVENTS_PER_RUN = 20_000;

type Start = Extract<Command, { kind: 'start' }>;

/** The start that is under way. */
interface Starting {
  readonly command: Start;
  /** How many steps of its record are taken. */
  taken: number;
  /** The prepared run that it ends with, if the page has that run's trace. */
  sentAs?: string | undefined;
}

/** What a browser or a test adds. Without a clock, no progress is reported. */
interface Platform {
  readonly snapshots?: SnapshotStore;
  readonly fetchFile?: FetchFile;
  readonly nowInMs?: () => number;
  /** Provides a world that has run until `BOOT_UNTIL_US`, so that a session need not boot it. */
  readonly booted?: (preset: string, seed: number) => Branches;
}

/** The engine's side of one session: takes Commands, gives Updates. Knows neither a worker nor Node. */
export class SessionHost {
  readonly prepared: PreparedRuns;
  private readonly post: (update: Update) => void;
  private branches: Branches | undefined;
  private world: Pick<SessionRecord, 'seed' | 'preset'> = { seed: 0, preset: '' };
  /** Branch that is shown beside the current one; empty if none. */
  private beside = '';
  private starting: Starting | undefined;
  /** The session's steps, including refused ones. */
  private steps: SessionStep[] = [];
  /** Reaching a past decision takes a replay, so it is kept while the user drags the slider of What if. */
  private lastWhatIf: { readonly key: string; readonly decision: PastDecision } | undefined;
  /** The trial that waits for its next slice. The page cancels it by not asking for one. */
  private trial:
    | { readonly request: FixTrialRequest; readonly slices: ReturnType<typeof fixTrial> }
    | undefined;
  private readonly progress: ProgressReporter;
  private readonly snapshots: SnapshotCache;
  private readonly limits: TraceLimits;
  private readonly booted: Platform['booted'];

  constructor(
    post: (update: Update) => void,
    limits = TRACE_LIMITS,
    { snapshots, fetchFile, nowInMs = () => 0, booted }: Platform = {},
  ) {
    this.post = post;
    this.limits = limits;
    this.booted = booted;
    this.snapshots = new SnapshotCache(snapshots);
    this.prepared = new PreparedRuns(limits, (world) => this.worldOf(world), fetchFile);
    this.progress = new ProgressReporter((progress) => post({ kind: 'progress', progress }), nowInMs);
  }

  /**
   * Carries out a command. One that cannot be carried out is answered `refused`, with a sentence; anything else that is thrown goes up to the
   * shell. If that is code which is not loaded, the same command may be given again and goes on where it was.
   */
  handle(command: Command): void {
    // A run is bounded, and computes the future: it is no replay.
    if (command.kind !== 'run')
      this.progress.begin(
        command.kind === 'start' ? lastInstantOf(command) : 0,
        !['fault-test', 'preview', 'survey', 'try-fix'].includes(command.kind),
      );
    try {
      this.carryOut(command);
    } catch (error) {
      if (!(error instanceof CommandRefusal)) throw error;
      this.post({ kind: 'refused', id: command.id, message: error.message });
    }
    this.progress.end();
  }

  /** `code` resolves when the run's lazy modules have loaded. Rejects if a part needs others. */
  async prefetch({ prepared, preset, seed }: Prefetch, code?: Promise<void>): Promise<void> {
    await Promise.all([this.prepared.load(prepared), code]);
    const update = this.prepared.readAhead(prepared, { preset, seed });
    if (update !== undefined) this.post(update);
  }

  private carryOut(command: Command): void {
    if (command.kind === 'experiment')
      return this.post({ kind: 'experiment', id: command.id, samples: runExperiment(command.experiment) });
    if (command.kind !== 'what-if' && command.kind !== 'run') this.lastWhatIf = undefined;
    switch (command.kind) {
      case 'start':
        return this.start(command);
      case 'run':
        return this.run(command);
      case 'open-at':
        return this.openAt(command.atUs);
      case 'compare':
        return this.compare(command.branch, command.untilUs, command.atUs ?? 0);
      case 'tell-again':
        return this.tellAgain(command.id);
      case 'check-lab':
        return this.checkLab(command);
      case 'survey': {
        const survey = surveyRun(this.branchesFor(command.record), command);
        return this.post({ kind: 'survey', id: command.id, survey });
      }
      case 'act':
      case 'begin':
      case 'fork':
      case 'undo':
      case 'redo':
      case 'switch-branch':
      case 'rename-branch':
      case 'delete-branch':
        return this.take(command);
      default:
        return this.answer(command);
    }
  }

  private answer(
    command: Exclude<
      Command,
      {
        kind:
          | 'start'
          | 'run'
          | 'open-at'
          | 'compare'
          | 'tell-again'
          | 'check-lab'
          | 'survey'
          | 'experiment'
          | SessionStep['kind'];
      }
    >,
  ): void {
    const branches = this.running();
    const { timeline } = branches.current;
    const { id } = command;
    switch (command.kind) {
      case 'inspect': {
        const { simulator } = timelineOfEvent(timeline, command.event);
        return this.post({ kind: 'detail', id, detail: describeEvent(simulator, command.event) });
      }
      case 'look-closely':
        return this.post({ kind: 'close-up', id, closeUp: unsampledSpanOf(branches.current, command) });
      case 'outside':
        return this.post({
          kind: 'outside',
          id,
          answers: externalResponsesIn(timeline.simulator.trace, command.events),
        });
      case 'state-hash': {
        const hashes = timeline.at(command.atUs, (simulator) => ({
          stateHash: simulator.stateHash(),
          traceHash: simulator.trace.hashText(),
        }));
        return this.post({ kind: 'state-hash', id, atUs: command.atUs, ...hashes });
      }
      case 'get-object':
        return this.post({
          kind: 'object',
          id,
          key: command.key,
          object: timeline.at(
            Math.min(command.atUs, timeline.frontierUs),
            ({ trace }) => trace.objectBefore(command.key, trace.length)?.object ?? null,
          ),
        });
      case 'terminal-files':
        return this.post({
          kind: 'terminal-files',
          id,
          files: timeline.at(Math.min(command.atUs, timeline.frontierUs), (simulator) =>
            terminalFilesOf(simulator, command.paths),
          ),
        });
      case 'fault-impact': {
        const asked = command.branch === undefined ? timeline : branches.named(command.branch).timeline;
        return this.post({
          kind: 'fault-impact',
          id,
          rows: asked.at(command.atUs, (simulator) => faultImpactOf(simulator)),
        });
      }
      case 'what-if': {
        const { atUs, scheduler } = command;
        const key = `${scheduler} ${atUs}`;
        if (this.lastWhatIf?.key !== key)
          this.lastWhatIf = {
            key,
            decision: timeline.at(atUs, (simulator) => pastDecisionOf(simulator, scheduler)),
          };
        return this.post({
          kind: 'what-if',
          id,
          decision: whatIfDecisionOf(this.lastWhatIf.decision, command),
        });
      }
      case 'preview':
        return this.post({ kind: 'preview', id, outcome: previewAction(branches.world, timeline, command) });
      case 'try-fix':
        return this.tryFix(id, command.request);
      case 'fault-test':
        return this.post({
          kind: 'fault-test',
          id,
          result: testUnderFault(branches.world, timeline, command),
        });
      case 'compare-plugin': {
        const { question } = command;
        const answer = timeline.at(question.atUs, (simulator) => pluginComparisonOf(simulator, question));
        return this.post({ kind: 'plugin-comparison', id, answer });
      }
      case 'record': {
        const record = { version: 1, ...this.world, journal: timeline.journal } as const;
        return this.post({ kind: 'record', id, record });
      }
      case 'save-snapshot':
        return void this.snapshots
          .save(command.key, { ...this.world, steps: this.steps }, branches, command.atUs)
          .then((isWritten) => this.post({ kind: 'snapshot-saved', isWritten }));
      case 'misbehave':
        if (command.how === 'throw') throw new Error('the page asked the engine to fail');
        for (;;);
      default: {
        const answer = timeline.at(command.question.atUs, (simulator) =>
          answerAddOnQuery(command, simulator),
        );
        return this.post({ ...answer, id });
      }
    }
  }

  private tryFix(id: number, request: FixTrialRequest): void {
    const { world, current } = this.running();
    const begun = jsonEqual(this.trial?.request, request) ? this.trial?.slices : undefined;
    const slices = begun ?? fixTrial(world, current.timeline, request);
    // A slice that needs other code ends the generator, and the trial begins again when that has loaded.
    this.trial = undefined;
    const slice = slices.next();
    if (!slice.done) this.trial = { request, slices };
    this.post({ kind: 'fix-trial', id, result: slice.done ? slice.value : null });
  }

  private checkLab({ id, record, ...request }: Extract<Command, { kind: 'check-lab' }>): void {
    const branches = record === undefined ? this.running() : this.newBranches(record);
    if (record !== undefined) {
      branches.namedInRecord = unidentifiedNamesIn(stepsOf(record));
      for (const step of stepsOf(record)) branches.takeAgain(step);
      reach(branches.current, request.atUs);
    }
    const { timeline } = branches.current;
    const uncertain = timeline.journal.filter(
      ({ atUs, action }) => atUs >= request.startUs && isStudentAction(action) && isUncertain(action),
    );
    this.post({ kind: 'lab-checked', id, results: checkLab(branches.world, timeline, request), uncertain });
  }

  private start(command: Start): void {
    if (this.starting?.command !== command) this.starting = { command, taken: this.beginWorld(command) };
    const { starting } = this;
    const branches = this.running();
    const steps = stepsOf(command.record);
    branches.namedInRecord = unidentifiedNamesIn(steps);
    while (starting.taken < steps.length) starting.taken += this.takeAgain(starting);
    this.steps = [...steps];
    this.post({ kind: 'step-begun', count: this.steps.length });
    reach(branches.current, command.untilUs);
    this.starting = undefined;
    this.postBranches(command.id);
    if (starting.sentAs === undefined) branches.current.recorder.again();
    else this.post({ kind: 'trace-reached', run: starting.sentAs, branch: branches.current.id });
    this.post(takeBatch(branches.current, -1, command.untilUs));
    this.postMissed(command.id);
  }

  /** Takes the record's next step, or a whole prepared run that begins there. Returns how many it took. */
  private takeAgain(starting: Starting): number {
    const { command, taken } = starting;
    const { record, prepared } = command;
    const branches = this.running();
    const steps = stepsOf(record).slice(taken);
    const [step] = steps as [SessionStep];
    const isUntouched = step.kind === 'act' && branches.current.timeline.journal.length === 0;
    const { run, sentAs } = (isUntouched ? this.prepared.runOf(prepared, record, steps) : undefined) ?? {};
    starting.sentAs = sentAs;
    // A failure on the way to an action is not that action's fault.
    if (run === undefined && step.kind === 'act') reach(branches.current, step.atUs);
    this.post({ kind: 'step-begun', count: taken + 1 });
    if (run === undefined) branches.takeAgain(step);
    else branches.adopt(run);
    branches.freeHiddenBranches('');
    return run?.timeline.journal.length ?? 1;
  }

  /** Returns how many of the record's steps are taken already, in this worker or in a snapshot. */
  private beginWorld(command: Start): number {
    const { id, record, prepared } = command;
    this.prepared.waitFor(prepared);
    const taken = this.isContinuedBy(command) ? this.steps.length : this.replaceBranches(command);
    const branches = this.running();
    branches.booted ??= this.prepared.bootOf(prepared, record)?.main;
    this.world = { seed: record.seed, preset: record.preset };
    this.beside = '';
    this.trial = undefined;
    const { roster, links, charts, epochSeconds } = branches.world;
    this.post({ kind: 'started', id, roster, links, charts, epochSeconds, branch: 'main' });
    return taken;
  }

  /** A prepared run is added to the session, whose earlier steps need no replay. */
  private isContinuedBy({ record, prepared }: Start): boolean {
    const { seed, preset } = this.world;
    if (prepared?.run === undefined || this.starting !== undefined) return false;
    if (record.seed !== seed || record.preset !== preset) return false;
    const steps = stepsOf(record);
    // A step that arrived as a command has an id, and the saved step has none.
    return this.steps.every((step, i) => jsonEqual({ ...step, id: 0 }, { ...steps[i], id: 0 }));
  }

  /** Returns how many of the record's steps were restored from a snapshot. */
  private replaceBranches({ record, untilUs, snapshot, prepared }: Start): number {
    this.snapshots.prefetch(snapshot);
    const [step] = stepsOf(record);
    const isAfterBoot =
      step === undefined ? untilUs >= BOOT_UNTIL_US : 'atUs' in step && step.atUs >= BOOT_UNTIL_US;
    const boot = isAfterBoot ? this.prepared.bootOf(prepared, record) : undefined;
    const isUntouched = isAfterBoot && (step === undefined || step.kind === 'act');
    this.branches =
      (boot && new Branches(boot.world, this.limits, forkRecorded(boot.main, BOOT_UNTIL_US))) ??
      (isUntouched ? this.booted?.(record.preset, record.seed) : undefined) ??
      this.newBranches(record);
    return this.snapshots.restore(snapshot, record, this.branches);
  }

  /** For a replay beside the session, which has often booted the same cluster already. */
  private branchesFor(record: SurveyRequest['record']): Branches {
    const { preset, seed, journal } = record;
    if (journal.some(({ atUs }) => atUs < BOOT_UNTIL_US)) return this.newBranches(record);
    const { world, booted } = this.branches ?? {};
    return world && booted && jsonEqual(this.world, { seed, preset })
      ? new Branches(world, this.limits, forkRecorded(booted, BOOT_UNTIL_US))
      : (this.booted?.(preset, seed) ?? this.newBranches(record));
  }

  private newBranches(record: Pick<SessionRecord, 'seed' | 'preset'>): Branches {
    return new Branches(this.worldOf(record), this.limits);
  }

  private worldOf({ preset, seed }: Pick<SessionRecord, 'seed' | 'preset'>): World {
    const world = worldOf(preset, seed);
    return { ...world, config: { ...world.config, onProgress: this.progress.report } };
  }

  private take(step: SessionStep & { readonly id: number }): void {
    const branches = this.running();
    const before = branches.current;
    this.trial = undefined;
    // The same command comes again after lazy code has loaded.
    if (step !== this.steps.at(-1)) this.steps.push(step);
    this.post({ kind: 'step-begun', count: this.steps.length });
    const rewindToUs = branches.take(step);
    this.postBranches(step.id);
    const { current } = branches;
    if (current !== before) {
      current.recorder.again();
      this.post(takeBatch(current, 0, step.kind === 'switch-branch' ? step.untilUs : undefined));
      branches.freeHiddenBranches(this.beside);
    } else if (rewindToUs >= 0) this.post(takeBatch(current, rewindToUs));
    this.postMissed(step.id);
  }

  /** Says which acts were left out; the first stands for the rest. */
  private postMissed(id: number): void {
    const missed = this.running().takeMissed();
    const [first] = missed;
    if (first === undefined) return;
    const text = missedText(first, missed.length - 1);
    const message = `what this was aimed at is not in this run: ${JSON.stringify(first)}`;
    this.post({ kind: 'refused', id, message, text });
  }

  private run({ id, untilUs, eventsMax, keepFromUs }: Extract<Command, { kind: 'run' }>): void {
    const { current } = this.running();
    advance(current, untilUs, Math.min(eventsMax, EVENTS_PER_RUN));
    this.tellBeside(-1, keepFromUs);
    this.post(this.slidBatchOf(current, -1, keepFromUs));
    this.post({ kind: 'frontier', id, branch: current.id, frontierUs: current.timeline.frontierUs });
  }

  private slidBatchOf(branch: Branch, rewindToUs: number, keepFromUs: number | undefined): TraceUpdate {
    const batch = takeBatch(branch, rewindToUs);
    if (keepFromUs === undefined) return batch;
    const dropBeforeUs = branch.recorder.slide(branch.timeline, keepFromUs, this.limits.windowMax);
    return dropBeforeUs === undefined ? batch : { ...batch, dropBeforeUs };
  }

  private openAt(atUs: number): void {
    const { current } = this.running();
    reach(current, atUs, true);
    this.compare(this.beside, atUs, atUs, true);
    this.post({ ...takeBatch(current, -1, atUs), openedAtUs: atUs });
  }

  private tellAgain(id: number): void {
    const { current } = this.running();
    current.recorder.again();
    this.post({ kind: 'told-again', id, trace: takeBatch(current, 0) });
  }

  /** A comparison is about what led to the instant, so it looks back, unless a seek has to be quick. */
  private compare(id: string, untilUs: number, atUs: number, isSeek = false): void {
    const branches = this.running();
    this.beside = '';
    if (id === '' || id === branches.current.id) return;
    const branch = branches.named(id);
    this.beside = id;
    branch.recorder.again();
    reach(branch, atUs);
    let rewindToUs = 0;
    if (!isSeek) reachBack(branch, atUs);
    // In parts, so that no event is dropped before it is sent.
    for (; !isSeek && branch.timeline.frontierUs < untilUs; rewindToUs = -1) {
      this.post({ kind: 'compared', trace: takeBatch(branch, rewindToUs) });
      advance(branch, untilUs, Math.min(EVENTS_PER_RUN, Math.ceil(this.limits.storedMax / 8)));
    }
    advance(branch, untilUs);
    this.tellBeside(rewindToUs);
  }

  /** The branch beside the current one keeps up with it, so that both can be drawn at one instant. */
  private tellBeside(rewindToUs: number, keepFromUs?: number): void {
    const branches = this.running();
    const beside = branches.list.find((b) => b.id === this.beside);
    if (beside === undefined || beside === branches.current) return;
    advance(beside, branches.current.timeline.frontierUs);
    this.post({ kind: 'compared', trace: this.slidBatchOf(beside, rewindToUs, keepFromUs) });
  }

  private running(): Branches {
    if (this.branches === undefined) throw new CommandRefusal('no world is running; send "start" first');
    return this.branches;
  }

  private postBranches(id: number): void {
    const branches = this.running();
    this.post({ kind: 'branches', id, current: branches.current.id, branches: branches.infos() });
  }
}

const lastInstantOf = ({ record, untilUs }: Start): number =>
  stepsOf(record).reduce((us, step) => Math.max(us, 'atUs' in step ? step.atUs : 0), untilUs);

function missedText(action: Action, more: number): Text {
  const route = routeAction(action);
  if (route !== undefined) return { code: 'share.missed.part', params: { part: route.part, more } };
  const fault = action.kind === 'fault' ? action.fault : undefined;
  if (fault !== undefined && 'hop' in fault) {
    const { verb = '', from = '', to = '' } = fault.aim ?? {};
    return { code: 'share.missed.message', params: { verb, from, to, more } };
  }
  const faults = action.kind === 'faults' ? action.begin : fault === undefined ? [] : [fault];
  const names = faults
    .flatMap(({ kind: _kind, ...target }) => Object.values<unknown>(target))
    .filter((value) => typeof value === 'string');
  return { code: 'share.missed.part', params: { part: names.join(' – '), more } };
}

function worldOf(preset: string, seed: number): World {
  try {
    return createWorld(preset, seed);
  } catch (error) {
    if (error instanceof NotLoadedError) throw error;
    throw new CommandRefusal(error instanceof Error ? error.message : String(error));
  }
}
