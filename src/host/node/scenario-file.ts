/** A scenario file for `sim`, `diagnose` and `serve`. Its errors and warnings name the file and line. */
import {
  checkSteps,
  hasReceiver,
  missingProcess,
  seconds,
} from '../../engine/world/scenario-file/check-steps.ts';
import {
  parseScenario,
  type Scenario,
  type ScenarioStep,
} from '../../engine/world/scenario-file/scenario.ts';
import { ScenarioError, type ScenarioProblem } from '../../engine/world/scenario-file/scenario-error.ts';
import type { Timeline, World } from '../../engine/world/world.ts';
import { FileError } from './command-line.ts';
import { readTextFile } from './text-file.ts';

/** Few enough that `onProgress` sees each event before the trace drops it. */
const ENTRIES_PER_RUN = 5_000;

export class ScenarioFile {
  readonly preset: string;
  readonly untilUs: number;
  /** In order of time. */
  readonly steps: readonly ScenarioStep[];
  private readonly path: string;
  /** The line of the latest step that ran. */
  private line = 1;

  constructor(path: string) {
    this.path = path;
    const { preset, untilUs, steps } = this.parse();
    this.preset = preset;
    this.untilUs = untilUs;
    this.steps = [...steps].sort((a, b) => a.atUs - b.atUs);
  }

  /** Throws if a step cannot run in this world, and warns about steps that will have no effect. */
  check(world: World, untilUs = Number.POSITIVE_INFINITY): void {
    const { errors, warnings } = checkSteps(this.steps, world, untilUs);
    if (errors.length > 0) throw this.errorOf(errors);
    for (const warning of warnings) this.warn(warning);
  }

  /** Runs the steps up to `untilUs`. */
  run(timeline: Timeline, untilUs: number, onProgress?: (timeline: Timeline) => void): void {
    for (const step of this.steps.filter(({ atUs }) => atUs <= untilUs)) {
      this.advance(timeline, step.atUs, onProgress);
      const message = this.act(timeline, step);
      if (message !== undefined) throw this.errorOf([{ line: step.line, message }]);
      onProgress?.(timeline);
    }
    this.advance(timeline, untilUs, onProgress);
  }

  /** For `serve`, which keeps running when a step fails. */
  actOrWarn(timeline: Timeline, step: ScenarioStep): void {
    const message = this.act(timeline, step);
    if (message !== undefined) this.warn({ line: step.line, message: `step skipped: ${message}` });
  }

  /** Returns the reason if the step cannot run. */
  private act(timeline: Timeline, { action, line }: ScenarioStep): string | undefined {
    // `check` has already warned about it.
    if (!hasReceiver(action, timeline.simulator.config)) return undefined;
    const problem = missingProcess(action, timeline.simulator);
    if (problem !== undefined) return problem;
    this.line = line;
    timeline.act(timeline.frontierUs, action);
    return undefined;
  }

  private advance(timeline: Timeline, untilUs: number, onProgress?: (timeline: Timeline) => void): void {
    try {
      while (timeline.run(untilUs, ENTRIES_PER_RUN) > 0) onProgress?.(timeline);
    } catch (cause) {
      const message =
        `the simulation failed at ${seconds(timeline.simulator.nowUs)}, after this line. This is a bug in ` +
        'Kube Orrery; NODE_DEBUG=kube-orrery shows the details';
      throw this.errorOf([{ line: this.line, message }], { cause });
    }
  }

  private parse(): Scenario {
    try {
      return parseScenario(readTextFile(this.path));
    } catch (error) {
      throw error instanceof ScenarioError ? this.errorOf(error.problems) : error;
    }
  }

  private errorOf(problems: readonly ScenarioProblem[], options?: ErrorOptions): FileError {
    const lines = problems.map(({ line, message }) => `${this.path}:${line}: error: ${message}`);
    return new FileError(lines.join('\n'), options);
  }

  private warn({ line, message }: ScenarioProblem): void {
    console.error(`${this.path}:${line}: warning: ${message}`);
  }
}
