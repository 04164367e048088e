/** Evaluates a group of rules, one after the other: each sees what those before have written. Models rules/group.go of Prometheus. */
import { keyOf, type Labels, METRIC_NAME, withLabel } from '../labels.ts';
import { instantValue } from '../promql/evaluate.ts';
import { parseExpression } from '../promql/parser.ts';
import { printExpression } from '../promql/print.ts';
import type { Expression } from '../promql/syntax.ts';
import { Appender, select, type Store } from '../store/store.ts';
import type { TemplateSample } from '../template/expand.ts';
import {
  type Alert,
  alertSamples,
  type AlertState,
  isActive,
  nextAlerts,
  type RuleSample,
  sendAlerts,
} from './alerting.ts';
import { restoredAlerts } from './restore.ts';
import type { AlertingRule, RecordingRule, Rule, RuleGroup } from './rule-file.ts';

export interface RuleStatus {
  /** Active alerts, and those that were resolved lately. */
  readonly alerts: ReadonlyMap<string, Alert>;
  /** Series that the last evaluation has written: one that does not come again is ended. */
  readonly written: ReadonlyMap<string, Labels>;
  readonly error?: string;
  readonly evaluatedAtMs?: number;
  /** False after a restart, until the times of old alerts were looked up. */
  readonly isRestored: boolean;
}

export interface GroupState {
  readonly group: RuleGroup;
  readonly rules: readonly RuleStatus[];
  readonly evaluations: number;
}

export interface RuleContext {
  readonly externalLabels: Labels;
  readonly externalUrl: string;
  /** Of groups that name none. */
  readonly intervalInMs: number;
  readonly resendDelayInMs?: number;
}

const RESEND_DELAY_IN_MS = 60_000;
/** The evaluation after which the times of old alerts are looked up. */
const RESTORED_AFTER = 2;

/** `isRestart`: alerts of the time before are looked for in the storage. */
export function startGroup(group: RuleGroup, isRestart: boolean): GroupState {
  const status: RuleStatus = { alerts: new Map(), written: new Map(), isRestored: !isRestart };
  return { group, rules: group.rules.map(() => status), evaluations: 0 };
}

type Results = readonly TemplateSample[] | { readonly error: string };

function resultsOf(store: Store, expr: Expression, atMs: number): Results {
  const source = (matchers: Parameters<typeof select>[1], fromMs: number, toMs: number) =>
    select(store, matchers, fromMs, toMs);
  const result = instantValue(source, expr, printExpression(expr), atMs);
  if ('error' in result) return { error: result.error };
  if (result.type === 'vector') return result.result.map(({ metric, value }) => ({ labels: metric, value }));
  if (result.type === 'scalar') return [{ labels: [], value: result.value }];
  return { error: 'rule result is not a vector or scalar' };
}

function recorded(
  rule: RecordingRule,
  results: readonly TemplateSample[],
): readonly RuleSample[] | { readonly error: string } {
  const samples = results.map(({ labels, value }) => {
    let own = withLabel(labels, METRIC_NAME, rule.name);
    for (const [name, text] of Object.entries(rule.labels)) own = withLabel(own, name, text);
    return { labels: own, value };
  });
  const isUnique = new Set(samples.map(({ labels }) => keyOf(labels))).size === samples.length;
  return isUnique
    ? samples
    : { error: 'vector contains metrics with the same labelset after applying rule labels' };
}

interface Evaluated {
  readonly status: RuleStatus;
  readonly samples: readonly RuleSample[];
  readonly sent: readonly Alert[];
}

class Evaluation {
  private readonly state: GroupState;
  private readonly context: RuleContext;
  private readonly atMs: number;
  private readonly queryMs: number;

  constructor(state: GroupState, context: RuleContext, atMs: number) {
    this.state = state;
    this.context = context;
    this.atMs = atMs;
    this.queryMs = atMs - state.group.queryOffsetInMs;
  }

  private exceeded(count: number, what: string): string | undefined {
    const { limit } = this.state.group;
    return limit > 0 && count > limit ? `exceeded limit of ${limit} with ${count} ${what}` : undefined;
  }

  private record(rule: RecordingRule, status: RuleStatus, results: readonly TemplateSample[]): Evaluated {
    const samples = recorded(rule, results);
    const error = 'error' in samples ? samples.error : this.exceeded(samples.length, 'series');
    if (error !== undefined || 'error' in samples)
      return { status: { ...status, error: error ?? '' }, samples: [], sent: [] };
    return { status, samples, sent: [] };
  }

  private alert(
    rule: AlertingRule,
    status: RuleStatus,
    results: readonly TemplateSample[],
    store: Store,
  ): Evaluated {
    const query = (text: string): Results => {
      const parsed = parseExpression(text);
      if (!('expr' in parsed)) return { error: parsed.problems[0].message };
      return resultsOf(store, parsed.expr, this.atMs);
    };
    const { externalLabels, externalUrl } = this.context;
    const alerts = nextAlerts(rule, status.alerts, results, {
      atMs: this.atMs,
      externalLabels,
      externalUrl,
      query,
    });
    if ('error' in alerts) return { status: { ...status, error: alerts.error }, samples: [], sent: [] };
    const error = this.exceeded([...alerts.values()].filter(isActive).length, 'alerts');
    if (error !== undefined)
      return { status: { ...status, alerts: new Map(), error }, samples: [], sent: [] };
    const samples = status.isRestored ? alertSamples(rule, alerts.values()) : [];
    const told = sendAlerts(
      alerts,
      this.atMs,
      this.context.resendDelayInMs ?? RESEND_DELAY_IN_MS,
      this.state.group.intervalInMs ?? this.context.intervalInMs,
    );
    return { status: { ...status, alerts: told.alerts }, samples, sent: told.sent };
  }

  private rule(rule: Rule, before: RuleStatus, store: Store): Evaluated {
    const { error: _, ...rest } = before;
    const status = { ...rest, evaluatedAtMs: this.atMs };
    const results = resultsOf(store, rule.expr, this.queryMs);
    if ('error' in results) return { status: { ...status, error: results.error }, samples: [], sent: [] };
    return rule.kind === 'recording'
      ? this.record(rule, status, results)
      : this.alert(rule, status, results, store);
  }

  /** Writes the results, and ends series that did not come again. */
  private write(
    store: Store,
    { status, samples }: Evaluated,
  ): { readonly store: Store; readonly status: RuleStatus } {
    if (status.error !== undefined || (samples.length === 0 && status.written.size === 0))
      return { store, status };
    const appender = new Appender(store);
    const written = new Map<string, Labels>();
    for (const { labels, value } of samples) {
      appender.append(appender.numberOf(labels), this.queryMs, value);
      written.set(keyOf(labels), labels);
    }
    for (const [key, labels] of status.written)
      if (!written.has(key)) appender.append(appender.numberOf(labels), this.queryMs, 'stale');
    return { store: appender.store(), status: { ...status, written } };
  }

  run(before: Store): { readonly store: Store; readonly state: GroupState; readonly sent: readonly Alert[] } {
    const { group, evaluations } = this.state;
    const rules: RuleStatus[] = [];
    const sent: Alert[] = [];
    let store = before;
    group.rules.forEach((rule, i) => {
      const evaluated = this.rule(rule, this.state.rules[i] as RuleStatus, store);
      sent.push(...evaluated.sent);
      const written = this.write(store, evaluated);
      ({ store } = written);
      rules.push(written.status);
    });
    const isDue = evaluations + 1 === RESTORED_AFTER;
    const restored = rules.map((status, i) => {
      if (status.isRestored || !isDue) return status;
      const alerts = restoredAlerts(store, group.rules[i] as Rule, status.alerts, this.atMs);
      return { ...status, alerts, isRestored: true };
    });
    return { store, state: { group, rules: restored, evaluations: evaluations + 1 }, sent };
  }
}

export function evaluateGroup(store: Store, state: GroupState, context: RuleContext, atMs: number) {
  return new Evaluation(state, context, atMs).run(store);
}

/** The worst state of a rule's alerts. */
export function stateOfRule({ alerts }: RuleStatus): AlertState {
  const states = new Set(Array.from(alerts.values(), ({ state }) => state));
  if (states.has('firing')) return 'firing';
  return states.has('pending') ? 'pending' : 'inactive';
}
