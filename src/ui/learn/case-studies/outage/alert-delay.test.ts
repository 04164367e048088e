import { expect, test } from 'vitest';
import type { MetricsAlert, MetricsNotice, MetricsRule } from '../../../../protocol/addons/metrics.ts';
import { outageAxisFor, positionOnAxis, outageAxisTicks } from './axis.ts';
import { alertDelayOf } from './alert-delay.ts';

const S = 1_000_000;
const labels = { alertname: 'TargetDown', job: 'kubelet', instance: 'node-2' };

const alertOf = (activeAt: number, firedAt: number, more: Partial<MetricsAlert> = {}): MetricsAlert => ({
  state: firedAt < 0 ? 'pending' : 'firing',
  labels,
  annotations: {},
  activeAtUs: activeAt * S,
  firedAtUs: firedAt < 0 ? -1 : firedAt * S,
  ...more,
});
const ruleOf = (...alerts: readonly MetricsAlert[]): MetricsRule => ({
  kind: 'alerting',
  name: 'TargetDown',
  group: 'cluster',
  expression: 'up == 0',
  state: 'pending',
  holdInUs: 60 * S,
  intervalInUs: 15 * S,
  evaluatedAtUs: 0,
  error: '',
  alerts,
});
const noticeOf = (toldAt: number, more: Partial<MetricsNotice> = {}): MetricsNotice => ({
  labels,
  receiver: 'nobody',
  delivery: 'none',
  isMuted: false,
  startsAtUs: 146 * S,
  toldAtUs: toldAt * S,
  groupWaitInUs: 10 * S,
  ...more,
});
const waitsOf = (delay: ReturnType<typeof alertDelayOf>) =>
  delay?.waits.map(({ cause, fromUs, toUs }) => [cause, fromUs / S, toUs / S]);

test('the time until somebody is told is split without gaps', () => {
  const delay = alertDelayOf(
    { rules: [ruleOf(alertOf(86, 146))], notices: [noticeOf(156)] },
    60 * S,
    () => 69 * S,
  );
  expect(waitsOf(delay)).toEqual([
    ['scrape', 60, 69],
    ['evaluation', 69, 86],
    ['for', 86, 146],
    ['group-wait', 146, 156],
  ]);
  expect(delay).toMatchObject({ toldAtUs: 156 * S, receiver: 'nobody', delivery: 'none' });
});

test('a rule that watches no single target has one wait until it notices', () => {
  const delay = alertDelayOf({ rules: [ruleOf(alertOf(86, -1))], notices: [] }, 60 * S, () => undefined);
  expect(waitsOf(delay)).toEqual([
    ['notice', 60, 86],
    ['for', 86, 146],
  ]);
  expect(delay?.toldAtUs).toBe(Number.POSITIVE_INFINITY);
});

test('alerts from before the outage, and such that a silence holds back, are not what tells somebody', () => {
  const other = { ...labels, job: 'kube-proxy' };
  const rules = [ruleOf(alertOf(10, 70), alertOf(86, 146), alertOf(90, 150, { labels: other }))];
  const muted = noticeOf(156, { isMuted: true });
  expect(
    alertDelayOf({ rules, notices: [muted, noticeOf(160, { labels: other })] }, 60 * S, () => undefined),
  ).toMatchObject({
    labels: other,
    toldAtUs: 160 * S,
  });
  expect(alertDelayOf({ rules: [ruleOf(alertOf(10, 70))], notices: [] }, 60 * S, () => undefined)).toBeNull();
});

test('the axis begins before the outage, holds the playhead and never shrinks below its usual length', () => {
  expect(outageAxisFor(60 * S, 61 * S, Number.POSITIVE_INFINITY)).toEqual({ fromUs: 30 * S, toUs: 210 * S });
  expect(outageAxisFor(10 * S, 400 * S, 106 * S)).toEqual({ fromUs: 0, toUs: 430 * S });
  const axis = outageAxisFor(60 * S, 61 * S, 156 * S);
  expect([0, 30, 120, 210, 900].map((at) => positionOnAxis(axis, at * S))).toEqual([0, 0, 0.5, 1, 1]);
  expect(outageAxisTicks(axis, 720, 1).map((at) => at / S)).toEqual([30, 60, 90, 120, 150, 180, 210]);
  expect(outageAxisTicks(axis, 340, 1).map((at) => at / S)).toEqual([60, 120, 180]);
});

test('an alert counts as firing before Alertmanager has received it', () => {
  const delayOf = (firedAt: number) =>
    alertDelayOf({ rules: [ruleOf(alertOf(86, firedAt))], notices: [] }, 60 * S, () => undefined);
  expect([delayOf(-1)?.isFiring, delayOf(146)?.isFiring]).toEqual([false, true]);
});
