import { memo } from 'react';
import { useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { Card, FaultMark } from './card.tsx';
import type { CardProps } from './card-data.ts';
import { ControlPlaneRequests } from './control-plane-requests.tsx';
import css from './story-card.module.css';
import { usePartFault, useShownPart } from './use-part.ts';

/** In a Story of requests the whole control plane is one card: it says that none of them came there. */
export const FoldedControlPlane = memo(function FoldedControlPlane({ data }: CardProps) {
  const t = useText();
  const shown = useShownPart(data.node.parts);
  const fault = usePartFault(shown);
  return (
    <Card parts={data.node.parts} shown={shown} label={t('canvas.controlPlane')} className={css.card ?? ''}>
      <span className={css.tile} data-tile>
        <PartIcon kind="kube-apiserver" size={24} />
      </span>
      <span className={css.words}>
        <strong>{t('canvas.controlPlane')}</strong>
        {fault ? <FaultMark fault={fault} /> : <ControlPlaneRequests isLarge />}
      </span>
    </Card>
  );
});
