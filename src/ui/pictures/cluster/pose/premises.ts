/** What a question supposes, as tags on its subjects. */
import type { Translate } from '../../../kit/i18n.ts';
import type { Supposition } from '../../../narration/direction.ts';
import type { Premise } from '../../../shapes/poses/cluster-pose.ts';

const CHANGES = ['stopped', 'deleted', 'disconnected', 'drained', 'restarted', 'failing'] as const;

export function premisesOf(suppositions: readonly Supposition[], t: Translate): readonly Premise[] {
  return suppositions.map(({ about, change }) => {
    const known = CHANGES.find((one) => one === change);
    return known
      ? { about, words: t(`stage.if.${known}`), value: '' }
      : { about, words: change && t('stage.if'), value: change };
  });
}
