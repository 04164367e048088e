/** One card for all machines that have no card of their own. */
import { memo } from 'react';
import { useText } from '../../kit/i18n.ts';
import { StatusGlyph } from '../../kit/status-glyph.tsx';
import { countByStatus } from '../../scene/cluster/model/pod-view.ts';
import card from './card.module.css';
import type { CardProps } from './card-data.ts';
import css from './small-card.module.css';
import { usePodsOn } from './use-machine.ts';
import { useIsCaptionFocus } from '../../scene/cluster/input/use-part.ts';

/** All machines that have no card of their own: how many, and their Pods by status. */
export const OtherMachinesCard = memo(function RestCard({ data }: CardProps) {
  const t = useText();
  const pods = usePodsOn(data.node.machines);
  const title = t('canvas.node.rest', { n: data.node.machines.length });
  const big = data.machineForm === 'story' && data.form === 'story';
  const spokenOf = useIsCaptionFocus([
    ...data.node.parts,
    ...data.node.machines.map((machine) => `nodes/${machine}`),
    ...pods.map((pod) => pod.key),
  ]);
  const names = [css.rest, big ? css.story : '', spokenOf ? card.spokenOf : ''];
  return (
    <section
      className={names.filter(Boolean).join(' ')}
      aria-label={title}
      aria-current={spokenOf ? 'step' : undefined}
    >
      <strong>{title}</strong>
      <span className={css.counts}>
        {pods.length === 0 && t('canvas.node.noPods')}
        {countByStatus(pods).map(([status, n]) => (
          <StatusGlyph
            key={status}
            status={status}
            word={`${n} ${t(`canvas.pod.${status}`)}`}
            size={big ? 20 : 13}
            tiny={!big}
          />
        ))}
      </span>
    </section>
  );
});
