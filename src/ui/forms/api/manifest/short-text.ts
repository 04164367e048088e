/** Short texts for the values of an object. */
import { valueAt } from './field-values.ts';

export function textAt(owner: unknown, dotted: string): string {
  const value = valueAt(owner, dotted.split('.'));
  return typeof value === 'string' || typeof value === 'number' ? String(value) : '';
}

export function listAt(owner: unknown, dotted: string): readonly unknown[] {
  const value = valueAt(owner, dotted.split('.'));
  return Array.isArray(value) ? value : [];
}

function probeText(probe: unknown): string {
  if (textAt(probe, 'httpGet.port')) return `GET ${textAt(probe, 'httpGet.path')}`;
  const port = textAt(probe, 'tcpSocket.port') || textAt(probe, 'grpc.port');
  return port ? `:${port}` : listAt(probe, 'exec.command').join(' ');
}

const variableText = (variable: unknown): string =>
  [textAt(variable, 'name'), textAt(variable, 'value')].filter(Boolean).join('=');

/** Empty unless the field is a structure that has a usual short form. */
export function shortTextOf(name: string, value: unknown): string {
  if (name.endsWith('Probe')) return probeText(value);
  if (!Array.isArray(value)) return '';
  const nameOf = (item: unknown) =>
    textAt(item, 'mountPath') ||
    textAt(item, 'containerPort') ||
    textAt(item, 'port') ||
    textAt(item, 'name');
  return value
    .map(name === 'env' ? variableText : nameOf)
    .filter(Boolean)
    .join(', ');
}
