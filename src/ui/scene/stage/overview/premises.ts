/** What a question supposes, from subjects such as `if:etcd-3=stopped`. */
import type { Translate } from '../../../kit/i18n.ts';
import type { Premise } from '../cluster-pose.ts';

const CHANGES = ['stopped', 'deleted', 'disconnected', 'drained', 'restarted', 'failing'] as const;

export function premisesOf(subjects: readonly string[], t: Translate): readonly Premise[] {
  return subjects.flatMap((subject) => {
    const [, about, change = ''] = /^if:([^=]+)(?:=(.*))?$/.exec(subject) ?? [];
    if (about === undefined) return [];
    const known = CHANGES.find((one) => one === change);
    return known
      ? { about, words: t(`stage.if.${known}`), value: '' }
      : { about, words: change && t('stage.if'), value: change };
  });
}
