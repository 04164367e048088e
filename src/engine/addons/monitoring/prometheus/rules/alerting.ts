/** Alerting rules: what is pending, what fires, and what the Alertmanager is told. Models rules/alerting.go of Prometheus. */
import { GoStruct } from '../../../../../base/go/value.ts';
import { keyOf, type Labels, labelsOf, METRIC_NAME, recordOf, withLabel } from '../labels.ts';
import { expand, labelMapOf, type TemplateContext, type TemplateSample } from '../template/expand.ts';
import { type AlertingRule, TEMPLATE_VARIABLES } from './rule-file.ts';

export type AlertState = 'inactive' | 'pending' | 'firing';

export interface Alert {
  readonly labels: Labels;
  readonly annotations: Readonly<Record<string, string>>;
  readonly state: AlertState;
  readonly value: number;
  readonly activeAtMs: number;
  readonly firedAtMs?: number;
  readonly resolvedAtMs?: number;
  readonly lastSentAtMs?: number;
  /** Until when the Alertmanager may believe it without hearing again. */
  readonly validUntilMs?: number;
  readonly keepFiringSinceMs?: number;
}

/** A sample of a series that a rule writes. */
export interface RuleSample {
  readonly labels: Labels;
  readonly value: number;
}

/** Resolved alerts are told again for so long, should a message have been lost. */
const RESOLVED_RETENTION_IN_MS = 900_000;
const DUPLICATE = 'vector contains metrics with the same labelset after applying alert labels';

/** What holds for all rules of a server. */
export interface AlertingContext extends TemplateContext {
  readonly externalLabels: Labels;
}

const DATA_TYPE =
  'struct { Labels map[string]string; ExternalLabels map[string]string; ExternalURL string; Value interface {} }';

/** One result as the alert that it would be. */
function alertOf(rule: AlertingRule, { labels, value }: TemplateSample, context: AlertingContext): Alert {
  const data = new GoStruct(DATA_TYPE, {
    Labels: labelMapOf(labels),
    ExternalLabels: labelMapOf(context.externalLabels),
    ExternalURL: context.externalUrl,
    Value: value,
  });
  const filled = (text: string) => {
    if (!text.includes('{{')) return text;
    const result = expand(`__alert_${rule.name}`, TEMPLATE_VARIABLES + text, data, context);
    return 'text' in result ? result.text : `<error expanding template: ${result.error}>`;
  };
  let own = withLabel(labels, METRIC_NAME, '');
  for (const [name, text] of Object.entries(rule.labels)) own = withLabel(own, name, filled(text));
  const annotations = Object.entries(rule.annotations)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, text]) => [name, filled(text)] as const);
  return {
    labels: withLabel(own, 'alertname', rule.name),
    annotations: Object.fromEntries(annotations),
    state: 'pending',
    value,
    activeAtMs: context.atMs,
  };
}

/** An alert whose expression has no result any more. Undefined: it is forgotten. */
function withoutResult(alert: Alert, rule: AlertingRule, atMs: number): Alert | undefined {
  if (alert.state === 'pending') return undefined;
  if (alert.state === 'firing' && rule.keepFiringInMs > 0) {
    const keepFiringSinceMs = alert.keepFiringSinceMs ?? atMs;
    if (atMs - keepFiringSinceMs < rule.keepFiringInMs)
      return held({ ...alert, keepFiringSinceMs }, rule, atMs);
  }
  if (alert.resolvedAtMs !== undefined && atMs - alert.resolvedAtMs > RESOLVED_RETENTION_IN_MS)
    return undefined;
  return alert.state === 'inactive' ? alert : { ...alert, state: 'inactive', resolvedAtMs: atMs };
}

/** Fires once it has lasted for as long as the rule wants. */
function held(alert: Alert, { holdInMs }: AlertingRule, atMs: number): Alert {
  const isOver = atMs - alert.activeAtMs >= holdInMs;
  if (alert.state === 'pending' && isOver) return { ...alert, state: 'firing', firedAtMs: atMs };
  if (alert.state !== 'firing' || isOver) return alert;
  const { firedAtMs: _, lastSentAtMs: __, keepFiringSinceMs: ___, ...rest } = alert;
  return { ...rest, state: 'pending' };
}

/** The alerts of a rule after an evaluation, by the keys of their labels. */
export function nextAlerts(
  rule: AlertingRule,
  before: ReadonlyMap<string, Alert>,
  results: readonly TemplateSample[],
  context: AlertingContext,
): ReadonlyMap<string, Alert> | { readonly error: string } {
  const found = new Map<string, Alert>();
  for (const result of results) {
    const alert = alertOf(rule, result, context);
    const key = keyOf(alert.labels);
    if (found.has(key)) return { error: DUPLICATE };
    found.set(key, alert);
  }
  const next = new Map<string, Alert>();
  for (const [key, alert] of before) {
    const result = found.get(key);
    if (result !== undefined) {
      const { keepFiringSinceMs: _, ...rest } = alert;
      const isKnown = alert.state !== 'inactive';
      const renewed = isKnown ? { ...rest, value: result.value, annotations: result.annotations } : result;
      next.set(key, held(renewed, rule, context.atMs));
    } else {
      const kept = withoutResult(alert, rule, context.atMs);
      if (kept !== undefined) next.set(key, kept);
    }
  }
  for (const [key, alert] of found) if (!next.has(key)) next.set(key, held(alert, rule, context.atMs));
  return next;
}

export function isActive(alert: Alert): boolean {
  return alert.state !== 'inactive';
}

/** The series in which an alert is remembered. */
export function alertSamples(rule: AlertingRule, alerts: Iterable<Alert>): readonly RuleSample[] {
  const samples: RuleSample[] = [];
  for (const alert of alerts) {
    if (!isActive(alert)) continue;
    const all = labelsOf({ ...rule.labels, ...recordOf(alert.labels), alertname: rule.name });
    samples.push(
      { labels: withLabel(withLabel(all, METRIC_NAME, 'ALERTS'), 'alertstate', alert.state), value: 1 },
      { labels: withLabel(all, METRIC_NAME, 'ALERTS_FOR_STATE'), value: Math.floor(alert.activeAtMs / 1000) },
    );
  }
  return samples;
}

function mustBeSent(alert: Alert, atMs: number, resendDelayInMs: number): boolean {
  if (alert.state === 'pending') return false;
  const lastMs = alert.lastSentAtMs ?? Number.NEGATIVE_INFINITY;
  return (alert.resolvedAtMs ?? Number.NEGATIVE_INFINITY) > lastMs || lastMs + resendDelayInMs < atMs;
}

/** Picks what the Alertmanager must hear now, and notes that it was told. */
export function sendAlerts(
  alerts: ReadonlyMap<string, Alert>,
  atMs: number,
  resendDelayInMs: number,
  intervalInMs: number,
): { readonly alerts: ReadonlyMap<string, Alert>; readonly sent: readonly Alert[] } {
  const next = new Map(alerts);
  const sent: Alert[] = [];
  for (const [key, alert] of alerts) {
    if (!mustBeSent(alert, atMs, resendDelayInMs)) continue;
    const told = {
      ...alert,
      lastSentAtMs: atMs,
      validUntilMs: atMs + 4 * Math.max(intervalInMs, resendDelayInMs),
    };
    next.set(key, told);
    sent.push(told);
  }
  return { alerts: sent.length > 0 ? next : alerts, sent };
}
