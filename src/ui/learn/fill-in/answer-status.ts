/** What the callout says about an answer: its preview, or why its check failed. */
import type { BrokenReason } from '../../../kube/relations/relation.ts';
import type { Text } from '../../../protocol/text.ts';
import type { ManifestRecord } from '../../forms/api/manifest/read-record.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Answer } from './fill-in-tasks.ts';

const ERROR_LENGTH_MAX = 260;

const say = (code: string, params: Text['params'] = {}): Text => ({ code: `manifest-step.${code}`, params });

/** A backtick in the user's text would end its quotation. */
const quoted = (text: string): string =>
  (text.length > ERROR_LENGTH_MAX ? `${text.slice(0, ERROR_LENGTH_MAX)}…` : text).replaceAll('`', "'");

function causeOf(broken: BrokenReason | undefined): readonly Text[] {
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

/** `nameOf` gives the name of the check with this text ID. */
export function answerStatus(
  { values, phase, dryRun, results, isUnchecked }: Answer,
  { relations, pods }: Pick<ManifestRecord, 'relations' | 'pods'>,
  nameOf: (id: string) => string,
  t: Translate,
): readonly Text[] {
  if (phase === 'applying') return [say('status.checking')];
  if (isUnchecked) return [say('status.broken')];
  if (dryRun?.error !== undefined) return [say('status.refused', { error: quoted(dryRun.error) })];
  const cause = causeOf(relations.find(({ broken }) => broken)?.broken);
  const failed = results?.find(({ passed }) => !passed);
  if (failed !== undefined) {
    const found = say(`found.${failed.observed.code}`, failed.observed.params);
    const reasons = cause.length === 0 && t.has(found.code) ? [found] : cause;
    return [say('status.failed', { check: nameOf(failed.id) }), ...reasons];
  }
  if (results !== undefined) return [say('status.passed')];
  if (cause.length > 0) return cause;
  if (relations.some(({ type }) => type === 'selects')) return [say('status.selects', { n: pods.length })];
  const isComplete = dryRun !== undefined && !dryRun.values.includes('');
  return [isComplete ? say('status.accepted') : say('status.empty', { n: values.length })];
}
