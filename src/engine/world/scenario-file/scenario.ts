import { LineCounter, parseDocument } from 'yaml';
import { parseDuration, toMicroseconds } from '../../../base/go/duration.ts';
import type { Action, Traffic } from '../../../protocol/action.ts';
import { readClick } from '../../../protocol/addons/dashboard.ts';
import { parseScenarioFault } from './scenario-fault.ts';

/** A preset and a list of timed actions. See docs/reference/scenario-files.md. */
export interface Scenario {
  readonly preset: string;
  readonly untilUs: number;
  readonly steps: readonly { readonly atUs: number; readonly action: Action }[];
}

/** A time in a scenario is an unsigned Go duration or a bare number of microseconds. NaN if it is invalid. */
export function parseDurationInUs(text: string): number {
  if (text !== '' && Number.isFinite(Number(text))) return Math.round(Number(text));
  const parsed = parseDuration(text.trim(), { isUnbounded: true });
  return 'error' in parsed || /[+-]/.test(text) ? Number.NaN : toMicroseconds(parsed.nanoseconds);
}

/** Reads a scenario; throws an Error whose sentence names the line and column. */
export function parseScenario(text: string): Scenario {
  const lines = new LineCounter();
  const document = parseDocument(text, { lineCounter: lines, uniqueKeys: false });
  const problem = document.errors[0];
  if (problem) {
    const { line, col } = lines.linePos(problem.pos[0]);
    throw new Error(
      `the scenario is not valid YAML at line ${line}, column ${col}: ${problem.message.split('\n')[0]}`,
    );
  }
  const whole = (document.toJS({ maxAliasCount: 50 }) ?? {}) as {
    preset?: string;
    until?: string | number;
    steps?: readonly RawStep[];
  };
  return {
    preset: whole.preset ?? 'standard',
    untilUs: durationOf(whole.until ?? '30s', 'until'),
    steps: (whole.steps ?? []).map((step, i) => ({
      atUs: durationOf(step.at ?? '', `steps[${i}].at`),
      action: actionOf(step, i),
    })),
  };
}

interface RawStep {
  readonly at?: string | number;
  readonly kubectl?: string;
  readonly session?: string;
  readonly files?: Readonly<Record<string, string>>;
  readonly fault?: unknown;
  readonly heal?: number | 'all';
  /** A machine that joins the cluster, or is taken away. */
  readonly 'add-machine'?: string;
  readonly 'remove-machine'?: string;
  /** A click on the dashboard's page: `delete pods/default/web`. */
  readonly dashboard?: string;
  /** Requests from outside; what is left out of it is none. */
  readonly traffic?: {
    readonly url: string;
    readonly perSecond?: number;
    readonly headers?: Traffic['headers'];
  };
}

function durationOf(value: string | number, place: string): number {
  const us = parseDurationInUs(String(value));
  if (!Number.isFinite(us) || us < 0)
    throw new Error(`${place} is "${value}"; write a time such as 1500ms, 2s or 1m30s`);
  return us;
}

function actionOf(step: RawStep, i: number): Action {
  if (step.kubectl !== undefined) {
    return {
      kind: 'kubectl',
      session: step.session ?? 't1',
      line: step.kubectl,
      ...(step.files ? { files: step.files } : {}),
    };
  }
  if (step.fault !== undefined)
    return { kind: 'fault', fault: parseScenarioFault(step.fault, `steps[${i}].fault`, parseDurationInUs) };
  if (step.dashboard !== undefined) {
    const click = readClick(step.dashboard);
    if (click !== undefined) return { kind: 'dashboard', click };
    throw new Error(
      `steps[${i}].dashboard is "${step.dashboard}"; begin with what is clicked, such as "list pods" or "delete pods/default/web"`,
    );
  }
  const [added, removed] = [step['add-machine'], step['remove-machine']];
  if (added !== undefined) return { kind: 'add-machine', machine: added };
  if (removed !== undefined) return { kind: 'remove-machine', machine: removed };
  if (step.heal === 'all') return { kind: 'heal-all' };
  if (typeof step.heal === 'number') return { kind: 'heal', fault: step.heal };
  if (step.traffic) {
    const { url, perSecond = 0, headers = [] } = step.traffic;
    return { kind: 'traffic', traffic: { url, perSecond, headers, keptConnections: 0 } };
  }
  throw new Error(
    `steps[${i}] says neither kubectl, fault, heal, traffic, dashboard, add-machine nor remove-machine; give it one of them`,
  );
}
