import { expect, test } from 'vitest';
import type { MetricsAlert, MetricsRule } from '../../../../protocol/addons/metrics.ts';
import { alertPipelineOf, alertReasonOf } from './pipeline-model.ts';

const reasonOf = (fields: Partial<MetricsRule>) =>
  alertReasonOf({
    rule: { evaluatedAtUs: 1, error: '', alerts: [], ...fields } as MetricsRule,
    alert: undefined,
  });

test('a condition is false only if an evaluation has found nothing', () => {
  expect(reasonOf({})).toBe('inactive');
  expect(reasonOf({ alerts: [{ state: 'firing' } as MetricsAlert] })).toBe('elsewhere');
  expect(reasonOf({ evaluatedAtUs: -1 })).toBeUndefined();
  expect(reasonOf({ error: 'many-to-many matching not allowed' })).toBeUndefined();
  expect(alertReasonOf({ rule: undefined, alert: undefined })).toBeUndefined();
});

test('a recording rule is never shown as the alerting rule', () => {
  const ruleOf = (kind: MetricsRule['kind']) =>
    ({ kind, name: kind, state: 'inactive', alerts: [] }) as Partial<MetricsRule> as MetricsRule;
  const shownOf = (...rules: readonly MetricsRule[]) =>
    alertPipelineOf({ atUs: 0, results: [], targets: [], targetCount: 0, jobs: [], notices: [], rules }, '')
      .rule?.name;
  expect(shownOf(ruleOf('recording'), ruleOf('alerting'))).toBe('alerting');
  expect(shownOf(ruleOf('recording'))).toBeUndefined();
});
