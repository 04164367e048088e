/** Models `kubectl describe hpa`. */
import type { Condition, KubeObject } from '../../../../kube/json/value.ts';
import { listAt, nameRows, numberAt, row, textAt, timeAt, valueAt } from './fields.ts';
import { annotationLines, labelLines } from './sections.ts';

const UNKNOWN = '<unknown>';

/** `resource` of `{type: Resource, resource: {…}}`. */
const sourceOf = (metric: unknown) => {
  const type = textAt(metric, 'type');
  return valueAt(metric, type.charAt(0).toLowerCase() + type.slice(1));
};

function amounts(source: unknown, current: unknown, field: string): string {
  return `${textAt(current, `current.${field}`, UNKNOWN)} / ${textAt(source, `target.${field}`)}`;
}

function resourceText(title: string, source: unknown, current: unknown): string {
  if (valueAt(source, 'target.averageValue') !== undefined)
    return `  ${title}:\t${amounts(source, current, 'averageValue')}\n`;
  const percent = valueAt(current, 'current.averageUtilization');
  const now =
    percent === undefined ? UNKNOWN : `${String(percent)}% (${textAt(current, 'current.averageValue', '0')})`;
  const wanted = valueAt(source, 'target.averageUtilization');
  return `  ${title}  (as a percentage of request):\t${now} / ${wanted === undefined ? '<auto>' : `${String(wanted)}%`}\n`;
}

/** A metric beside what was last read of it. */
function metricLine(metric: unknown, status: unknown): string {
  const source = sourceOf(metric);
  const current = sourceOf(status);
  const name = JSON.stringify(textAt(source, 'metric.name'));
  const isAverage = valueAt(source, 'target.averageValue') !== undefined;
  const wanted = isAverage
    ? `(target average value):\t${amounts(source, current, 'averageValue')}`
    : `(target value):\t${amounts(source, current, 'value')}`;
  switch (textAt(metric, 'type')) {
    case 'Resource':
      return resourceText(`resource ${textAt(source, 'name')} on pods`, source, current);
    case 'ContainerResource':
      return resourceText(
        `resource ${textAt(source, 'name')} of container ${JSON.stringify(textAt(source, 'container'))} on pods`,
        source,
        current,
      );
    case 'Pods':
      return `  ${name} on pods:\t${amounts(source, current, 'averageValue')}\n`;
    case 'Object':
      return `  ${name} on ${textAt(source, 'describedObject.kind')}/${textAt(source, 'describedObject.name')} ${wanted}\n`;
    case 'External':
      return `  ${name} ${wanted}\n`;
    default:
      return `  <unknown metric type ${JSON.stringify(textAt(metric, 'type'))}>\n`;
  }
}

interface Policy {
  readonly type: string;
  readonly value: number;
  readonly periodSeconds: number;
}

function directionLines(title: string, rules: unknown): string {
  if (rules === undefined) return '';
  const window = valueAt(rules, 'stabilizationWindowSeconds');
  const policies = listAt<Policy>(rules, 'policies').map(
    (p) => `      - Type: ${p.type}\tValue: ${p.value}\tPeriod: ${p.periodSeconds} seconds\n`,
  );
  return [
    `  ${title}:\n`,
    window === undefined ? '' : `    Stabilization Window: ${String(window)} seconds\n`,
    policies.length === 0
      ? ''
      : `    Select Policy: ${textAt(rules, 'selectPolicy', 'Max')}\n    Policies:\n${policies.join('')}`,
  ].join('');
}

export function autoscalerBody(object: KubeObject): string {
  const { labels, annotations } = object.metadata;
  const kind = textAt(object, 'spec.scaleTargetRef.kind');
  const statuses = listAt<unknown>(object, 'status.currentMetrics');
  const behavior = valueAt(object, 'spec.behavior');
  const conditions = listAt<Condition>(object, 'status.conditions').map(
    (c) => `  ${c.type}\t${c.status}\t${c.reason ?? ''}\t${c.message ?? ''}\n`,
  );
  return [
    nameRows(object),
    labelLines('Labels', labels),
    annotationLines('Annotations', annotations),
    row('CreationTimestamp', timeAt(object, 'metadata.creationTimestamp')),
    row('Reference', `${kind}/${textAt(object, 'spec.scaleTargetRef.name')}`),
    'Metrics:\t( current / target )\n',
    ...listAt<unknown>(object, 'spec.metrics').map((metric, i) => metricLine(metric, statuses[i])),
    row('Min replicas', textAt(object, 'spec.minReplicas', '<unset>')),
    row('Max replicas', textAt(object, 'spec.maxReplicas')),
    behavior
      ? `Behavior:\n${directionLines('Scale Up', valueAt(behavior, 'scaleUp'))}${directionLines('Scale Down', valueAt(behavior, 'scaleDown'))}`
      : '',
    `${kind} pods:\t${numberAt(object, 'status.currentReplicas')} current / ${numberAt(object, 'status.desiredReplicas')} desired\n`,
    conditions.length === 0
      ? ''
      : `Conditions:\n  Type\tStatus\tReason\tMessage\n  ----\t------\t------\t-------\n${conditions.join('')}`,
  ].join('');
}
