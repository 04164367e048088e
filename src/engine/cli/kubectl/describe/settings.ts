/** Models `kubectl describe` of ConfigMaps, Secrets, ServiceAccounts, PriorityClasses, PodDisruptionBudgets, quotas, limits and Namespaces. */
import { ownValue } from '../../../../base/lookup.ts';
import { formatLabels, formatLabelSelector } from '../../../../kube/notation/labels.ts';
import { decodeBase64 } from '../../../../base/encoding/base64.ts';
import type { ConfigMap, Secret, ServiceAccount } from '../../../../kube/types/config.ts';
import type { Condition, KubeObject, LabelSelector, ResourceList } from '../../../../kube/json/value.ts';
import { listAt, nameRows, numberAt, row, textAt, timeAt, valueAt } from './fields.ts';
import { annotationLines, labelLines } from './sections.ts';

const metaLines = ({ metadata }: KubeObject) =>
  labelLines('Labels', metadata.labels) + annotationLines('Annotations', metadata.annotations);

/** Bytes behind a base64 text. */
function sizeOf(base64: string): number {
  const digits = base64.replace(/[\r\n=]/g, '').length;
  return Math.floor((digits * 3) / 4);
}

export function configMapBody(object: KubeObject): string {
  const { data = {}, binaryData = {} } = object as ConfigMap;
  const texts = Object.keys(data)
    .sort()
    .map((key) => `${key}:\n----\n${data[key]}\n\n`);
  const binaries = Object.keys(binaryData)
    .sort()
    .map((key) => `${key}: ${sizeOf(binaryData[key] ?? '')} bytes\n`);
  return `${nameRows(object)}${metaLines(object)}\nData\n====\n${texts.join('')}\nBinaryData\n====\n${binaries.join('')}\n`;
}

const TOKEN = 'kubernetes.io/service-account-token';

export function secretBody(object: KubeObject): string {
  const { data = {}, type = '' } = object as Secret;
  const rows = Object.keys(data)
    .sort()
    .map((key) => {
      const value = data[key] ?? '';
      return key === 'token' && type === TOKEN
        ? row(key, decodeBase64(value) ?? '')
        : row(key, `${sizeOf(value)} bytes`);
    });
  return `${nameRows(object)}${metaLines(object)}\nType:\t${type}\n\nData\n====\n${rows.join('')}`;
}

export function serviceAccountBody(object: KubeObject): string {
  const names = ((object as ServiceAccount).imagePullSecrets ?? []).map(({ name }) => name ?? '');
  const title = 'Image pull secrets:';
  const rows = names.map((name, i) => `${i === 0 ? title : ' '.repeat(title.length)}\t${name}\n`);
  return `${nameRows(object)}${metaLines(object)}${rows.join('') || `${title}\t<none>\n`}`;
}

export function priorityClassBody(object: KubeObject): string {
  return [
    row('Name', object.metadata.name ?? ''),
    row('Value', numberAt(object, 'value')),
    row('GlobalDefault', textAt(object, 'globalDefault', 'false')),
    row('PreemptionPolicy', textAt(object, 'preemptionPolicy')),
    row('Description', textAt(object, 'description')),
    row('Annotations', formatLabels(object.metadata.annotations)),
  ].join('');
}

export function disruptionBudgetBody(object: KubeObject): string {
  const min = valueAt(object, 'spec.minAvailable');
  const max = valueAt(object, 'spec.maxUnavailable');
  const selector = valueAt(object, 'spec.selector') as LabelSelector | undefined;
  return [
    nameRows(object),
    min === undefined ? '' : row('Min available', String(min)),
    min === undefined && max !== undefined ? row('Max unavailable', String(max)) : '',
    row('Selector', selector ? formatLabelSelector(selector) : '<unset>'),
    'Status:\n',
    row('Allowed disruptions', numberAt(object, 'status.disruptionsAllowed'), '    '),
    row('Current', numberAt(object, 'status.currentHealthy'), '    '),
    row('Desired', numberAt(object, 'status.desiredHealthy'), '    '),
    row('Total', numberAt(object, 'status.expectedPods'), '    '),
  ].join('');
}

function quotaRows(quota: KubeObject, indent: string): string {
  const hard = (valueAt(quota, 'status.hard') ?? {}) as ResourceList;
  const used = (valueAt(quota, 'status.used') ?? {}) as ResourceList;
  return Object.keys(hard)
    .sort()
    .map((name) => `${indent}${name}\t${ownValue(used, name) ?? '0'}\t${hard[name]}\n`)
    .join('');
}

function scopesRow(quota: KubeObject, indent: string): string {
  const scopes = [...listAt<string>(quota, 'spec.scopes')].sort();
  return scopes.length === 0 ? '' : row('Scopes', scopes.join(', '), indent);
}

export function quotaBody(object: KubeObject): string {
  return `${nameRows(object)}${scopesRow(object, '')}Resource\tUsed\tHard\n--------\t----\t----\n${quotaRows(object, '')}`;
}

interface LimitItem {
  readonly type: string;
  readonly min?: ResourceList;
  readonly max?: ResourceList;
  readonly default?: ResourceList;
  readonly defaultRequest?: ResourceList;
  readonly maxLimitRequestRatio?: ResourceList;
}

const LIMITS = 'Type\tResource\tMin\tMax\tDefault Request\tDefault Limit\tMax Limit/Request Ratio\n';
const LIMITS_LINE = '----\t--------\t---\t---\t---------------\t-------------\t-----------------------\n';

function limitRows(range: KubeObject, indent: string): string {
  return listAt<LimitItem>(range, 'spec.limits')
    .flatMap((item) => {
      const lists = [item.min, item.max, item.defaultRequest, item.default, item.maxLimitRequestRatio];
      const names = [...new Set(lists.flatMap((list) => Object.keys(list ?? {})))].sort();
      return names.map(
        (name) =>
          `${indent}${item.type}\t${name}\t${lists.map((list) => ownValue(list, name) ?? '-').join('\t')}\n`,
      );
    })
    .join('');
}

export function limitRangeBody(object: KubeObject): string {
  return `${nameRows(object)}${LIMITS}${LIMITS_LINE}${limitRows(object, '')}`;
}

function quotasText(quotas: readonly KubeObject[]): string {
  if (quotas.length === 0) return 'No resource quota.\n';
  const each = [...quotas]
    .sort((a, b) => ((a.metadata.name ?? '') < (b.metadata.name ?? '') ? -1 : 1))
    .map(
      (quota) =>
        `${row('Name', quota.metadata.name ?? '', '  ')}${scopesRow(quota, '  ')}  Resource\tUsed\tHard\n  --------\t---\t---\n${quotaRows(quota, '  ')}`,
    );
  return `Resource Quotas\n${each.join('')}`;
}

/** A Namespace with the quotas and limits in it. */
export function namespaceBody(
  object: KubeObject,
  quotas: readonly KubeObject[],
  ranges: readonly KubeObject[],
): string {
  const conditions = listAt<Condition>(object, 'status.conditions').map(
    (c) =>
      `  ${c.type}\t${c.status}\t${timeAt(c, 'lastTransitionTime')}\t${c.reason ?? ''}\t${c.message ?? ''}\n`,
  );
  const limits = ranges.map((range) => limitRows(range, ' ')).join('');
  return [
    row('Name', object.metadata.name ?? ''),
    metaLines(object),
    row('Status', textAt(object, 'status.phase')),
    conditions.length === 0
      ? ''
      : `Conditions:\n  Type\tStatus\tLastTransitionTime\tReason\tMessage\n  ----\t------\t------------------\t------\t-------\n${conditions.join('')}`,
    `\n${quotasText(quotas)}\n`,
    ranges.length === 0 ? 'No LimitRange resource.\n' : `Resource Limits\n ${LIMITS} ${LIMITS_LINE}${limits}`,
  ].join('');
}
