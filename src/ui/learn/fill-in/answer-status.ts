/** What the callout says about an answer: its preview, or why its check failed. */
import { fullWidthCharacterIn } from '../../../base/encoding/full-width.ts';
import type { BrokenReason } from '../../../kube/relations/relation.ts';
import type { DryRun } from '../../../protocol/step-manifest.ts';
import type { Text } from '../../../protocol/text.ts';
import type { ManifestRecord } from '../../forms/api/manifest/read-record.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Answer } from './fill-in-tasks.ts';

const ERROR_LENGTH_MAX = 130;

const say = (code: string, params: Text['params'] = {}): Text => ({ code: `manifest-step.${code}`, params });

/** A backtick in the user's text would end its quotation. */
const quoted = (text: string): string =>
  (text.length > ERROR_LENGTH_MAX ? `${text.slice(0, ERROR_LENGTH_MAX)}…` : text).replaceAll('`', "'");

/** kube-apiserver's reason, without the object or patch that it quotes first. The terminal has the whole message. */
function refusalOf(error: string, { culprit: blank, repeatedKey }: DryRun, values: readonly string[]): Text {
  if (repeatedKey !== undefined) return say('status.refused.key', { key: repeatedKey });
  const culprit = blank?.field;
  const field = /unrecognized type: int/.test(error)
    ? culprit
    : /cannot unmarshal .* into Go struct field \S*?(\w+) of type int/.exec(error)?.[1];
  if (field !== undefined) return say('status.refused.integer', { field });
  if (/unrecognized type: int/.test(error)) return say('status.refused.number');
  if (/quantities must match|unable to parse quantity/.test(error))
    return culprit === undefined
      ? say('status.refused.quantity')
      : say('status.refused.quantityIn', { field: culprit });
  const chinese = values.find((value) => /\p{sc=Han}/u.test(value));
  if (chinese !== undefined) return say('status.refused.chinese', { value: quoted(chinese) });
  const reason = error
    .replace(/^The .*? is invalid: +(?:\* )?/, '')
    .replace(/^patch: Invalid value: ".*": /, '')
    .replace(/ (?:\(e\.g\.|\* ).*/, '');
  return say('status.refused', { error: quoted(reason) });
}

/** A number without a unit, CPU in `M`, or memory in `m` or `M`, is valid, but not what was meant. */
function unitOf({ path = '', value = '' }: NonNullable<Text['params']>): readonly Text[] {
  const resource = /\.(cpu|memory)$/.exec(String(path))?.[1];
  if (resource === 'memory' && /^\d+m$/.test(String(value))) return [say('unit.millibytes')];
  if (resource === 'memory' && /^\d+M$/.test(String(value))) return [say('unit.megabytes')];
  if (resource === 'cpu' && /^\d+M$/.test(String(value))) return [say('unit.megacpus')];
  return resource && /^\d+$/.test(String(value)) ? [say(`unit.${resource}`)] : [];
}

/** What a failed check found instead. The last two names of a field's path say enough. */
function findingOf({ code, params = {} }: Text, t: Translate): readonly Text[] {
  const path = String(params['path'] ?? '')
    .split('.')
    .slice(-2)
    .join('.');
  const found = say(`found.${code}`, { ...params, path });
  return t.has(found.code) ? [found, ...unitOf(params)] : [];
}

function causeOf(broken: BrokenReason | undefined, typo: Text | undefined): readonly Text[] {
  if (typo !== undefined) return [typo];
  if (broken === undefined) return [];
  const params = Object.fromEntries(
    Object.entries(broken).flatMap(([name, value]) =>
      typeof value === 'string' ? [[name, quoted(value)]] : [],
    ),
  );
  return [
    say(`cause.${broken.reason}`, params),
    ...('closest' in params ? [say('cause.closest', params)] : []),
  ];
}

function fullWidthIn(values: readonly string[]): Text | undefined {
  const character = fullWidthCharacterIn(values.join(''));
  return character === undefined ? undefined : say('fullWidth', { character });
}

/** `nameOf` gives the name of the check with this text ID. */
export function answerStatus(
  { values, phase, dryRun, results, isUnchecked }: Answer,
  { relations, pods }: Pick<ManifestRecord, 'relations' | 'pods'>,
  nameOf: (id: string) => string,
  t: Translate,
): readonly Text[] {
  if (phase === 'applying') return [say('status.checking')];
  if (isUnchecked) return [say('status.broken')];
  const fullWidth = fullWidthIn(values);
  if (dryRun?.error !== undefined) return [fullWidth ?? refusalOf(dryRun.error, dryRun, values)];
  const cause = causeOf(relations.find(({ broken }) => broken)?.broken, fullWidth);
  const failed = results?.find(({ passed }) => !passed);
  if (failed !== undefined) {
    const reasons = cause.length === 0 ? findingOf(failed.observed, t) : cause;
    return [say('status.failed', { check: nameOf(failed.id) }), ...reasons];
  }
  if (results !== undefined) return [say('status.passed')];
  if (cause.length > 0) return cause;
  if (relations.some(({ type }) => type === 'selects')) return [say('status.selects', { n: pods.length })];
  const isComplete = dryRun !== undefined && !dryRun.values.includes('');
  return [isComplete ? say('status.accepted') : say('status.empty', { n: values.length })];
}
