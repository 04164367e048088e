import type { Lab } from '../../../labs/format/lab.ts';
import { UPLOAD } from '../../../protocol/terminal.ts';
import type { Translate } from '../../kit/i18n.ts';
import { CHANGE_VERBS, type Change } from './changes.ts';
import type { JudgedCommand } from './outcomes.ts';

const NAMES_SHOWN_MAX = 4;

export interface Verdict {
  readonly lab: Lab;
  /** Every problem looks fixed, but a check failed. That can be a workaround, or a real fix and a broken guard. */
  readonly stillFails: boolean;
}

/** The count comes before the names, because a card cuts off the end. */
function changesText(t: Translate, changes: readonly Change[]): string {
  const parts = CHANGE_VERBS.flatMap((verb) => {
    const names = changes.filter((change) => change.verb === verb).map(({ name }) => name);
    const shown = names.length > NAMES_SHOWN_MAX ? [...names.slice(0, NAMES_SHOWN_MAX), '…'] : names;
    return names.length === 0 ? [] : t(`debrief.${verb}`, { n: names.length, names: shown.join(', ') });
  });
  return parts.join(' · ');
}

/** The Editor saves with a command that the student never typed. */
export function commandText(
  t: Translate,
  { prompt, label }: JudgedCommand,
  length: 'short' | 'whole',
): string {
  if (prompt.source === UPLOAD && prompt.text === UPLOAD) return t('shell.savedFiles');
  return length === 'short' ? label.text : prompt.text;
}

export function outcomeText(
  t: Translate,
  { outcome, changes }: Pick<JudgedCommand, 'outcome' | 'changes'>,
  verdict: Verdict,
): string {
  if (outcome === 'changed') return changesText(t, changes);
  if (outcome !== 'fixed') return t(`debrief.${outcome}`);
  const completed = verdict.lab.problems.length > 1 ? 'debrief.completedStep' : 'debrief.completed';
  if (verdict.lab.kind === 'build') return t(verdict.stillFails ? 'debrief.almost' : completed);
  return t(verdict.stillFails ? 'debrief.cleared' : 'debrief.fixed');
}
