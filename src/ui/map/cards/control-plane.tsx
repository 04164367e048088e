import type { Node, NodeProps } from '@xyflow/react';
import { memo } from 'react';
import { useText } from '../../kit/i18n.ts';
import css from './card.module.css';
import { ControlPlaneRequests } from './control-plane-requests.tsx';

export type ControlPlaneNode = Node<
  { readonly machines: readonly string[]; readonly short: boolean; readonly countsRequests: boolean },
  'controlPlane'
>;

/** The frame around the control plane; its machines stand at the right. */
export const ControlPlane = memo(function ControlPlane({ data }: NodeProps<ControlPlaneNode>) {
  const t = useText();
  const list = data.machines.join(', ');
  return (
    <div className={css.group} data-subject="control-plane">
      <div className={css.groupTitle}>
        <span>{t('canvas.controlPlane')}</span>
        {data.countsRequests && <ControlPlaneRequests isShort={data.short} />}
        {list !== '' && !data.countsRequests && (
          <span className={css.third}>
            {data.short ? list : t('canvas.machines', { n: data.machines.length, list })}
          </span>
        )}
      </div>
    </div>
  );
});
