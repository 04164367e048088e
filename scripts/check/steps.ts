/** Runs commands as child processes and returns their outcome, time and output. */
import { spawn } from 'node:child_process';
import { constants, setPriority } from 'node:os';
import { join } from 'node:path';
import { toolScript } from '../browser/programs.ts';
import { V8_FLAGS } from './node-flags.ts';

const ROOT = join(import.meta.dirname, '../..');

export interface Step {
  readonly name: string;
  /** `node` or a tool from one of the devDependencies, and its arguments. */
  readonly command: readonly [string, ...string[]];
  readonly env?: Readonly<Record<string, string>>;
  /** Show what it prints while it runs. */
  readonly loud?: boolean;
  /** It gets only the processor time that other steps leave. */
  readonly isLowPriority?: boolean;
}

export interface Outcome {
  readonly name: string;
  readonly passed: boolean;
  readonly seconds: number;
  readonly output: string;
}

/** Runs one step. Never rejects: a tool that cannot start counts as a failed step. */
export function runStep(step: Step): Promise<Outcome> {
  const startedAtMs = Date.now();
  const [program, ...words] = step.command;
  return new Promise<Outcome>((resolve) => {
    let output = '';
    const done = (passed: boolean): void =>
      resolve({ name: step.name, passed, seconds: (Date.now() - startedAtMs) / 1000, output });
    const child = spawn(
      process.execPath,
      program === 'node' ? words : [...V8_FLAGS, toolScript(program), ...words],
      {
        cwd: ROOT,
        env: { ...process.env, ...step.env },
        stdio: step.loud === true ? 'inherit' : 'pipe',
      },
    );
    if (step.isLowPriority === true && child.pid !== undefined)
      setPriority(child.pid, constants.priority.PRIORITY_LOW);
    const keep = (chunk: Buffer): void => {
      output += chunk.toString();
    };
    child.stdout?.on('data', keep);
    child.stderr?.on('data', keep);
    child.on('error', (error) => {
      output += String(error);
      done(false);
    });
    child.on('close', (code) => done(code === 0));
  }).catch((error: unknown) => ({ name: step.name, passed: false, seconds: 0, output: String(error) }));
}

/** Runs the steps in order, at most `width` at once, and reports each as it ends. */
export async function runSteps(
  steps: readonly Step[],
  width: number,
  onEnd: (outcome: Outcome) => void,
): Promise<Outcome[]> {
  const waiting = [...steps];
  const outcomes: Outcome[] = [];
  const lane = async (): Promise<void> => {
    for (let step = waiting.shift(); step !== undefined; step = waiting.shift()) {
      const outcome = await runStep(step);
      outcomes.push(outcome);
      onEnd(outcome);
    }
  };
  await Promise.all(Array.from({ length: width }, lane));
  return outcomes;
}
