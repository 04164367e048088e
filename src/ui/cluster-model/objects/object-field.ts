/** The fields that a lesson step shows on a record (`field:PATH`) or on its Pods (`pod-field:PATH`). */
import { isObject, type KubeObject } from '../../../kube/json/value.ts';
import { humanDuration } from '../../../kube/notation/duration.ts';
import { EPOCH_SECONDS } from '../../../protocol/epoch.ts';
import type { Translate } from '../../kit/i18n.ts';
import { objectStatus } from '../../widgets/objects/object-status.ts';

export interface ObjectField {
  readonly name: string;
  readonly value: unknown;
}

function lookUp(parent: unknown, path: string, parentName: string): ObjectField {
  const fields = (typeof parent === 'object' && parent !== null ? parent : {}) as Record<string, unknown>;
  // The keys of labels and annotations contain dots.
  const [key = path] = Object.hasOwn(fields, path) ? [path] : path.split('.');
  // These say nothing by themselves, so the field is named after its list.
  const name = /^(?:\d+|key|kind)$/.test(key) ? parentName : key.slice(key.lastIndexOf('/') + 1);
  const value = Object.hasOwn(fields, key) ? fields[key] : undefined;
  return key === path ? { name, value } : lookUp(value, path.slice(key.length + 1), name);
}

/** The path `status` is the word that kubectl prints. */
export const fieldOf = (object: KubeObject, path: string): ObjectField =>
  path === 'status' ? { name: path, value: objectStatus(object)?.word } : lookUp(object, path, '');

const TIMESTAMP = /^\d{4}-\d\d-\d\dT[\d:.]+Z$/;

/** A timestamp is relative to `us`, so that it counts on while the step plays. Empty if the field is not set. */
export function fieldText(t: Translate, value: unknown, us: number): string {
  if (value === undefined || value === null) return '';
  if (Array.isArray(value)) return value.map((one) => fieldText(t, one, us)).join(' ');
  if (isObject(value)) {
    const { kind, name } = value;
    if (typeof kind === 'string' && typeof name === 'string') return `${kind} ${name}`;
    return Object.entries(value)
      .map(([key, one]) => `${key}=${fieldText(t, one, us)}`)
      .join(' ');
  }
  if (typeof value !== 'string') return JSON.stringify(value);
  if (!TIMESTAMP.test(value)) return value;
  const seconds = Math.floor(EPOCH_SECONDS + us / 1_000_000 - Date.parse(value) / 1000);
  return t(seconds < 0 ? 'clusterScene.field.in' : 'clusterScene.field.ago', {
    span: humanDuration(Math.abs(seconds)),
  });
}
