import type { Node, NodeProps } from '@xyflow/react';
import { memo } from 'react';
import type { PartId } from '../../../protocol/ids.ts';
import { useText } from '../../kit/i18n.ts';
import { useAtPlayhead } from '../../session/hooks.ts';
import { durabilityOf } from '../../scene/cluster/model/log-view.ts';
import css from './etcd-card.module.css';
import { viewStateDetailOf } from '../../scene/cluster/model/view-state-detail.ts';
import { partFaultOn } from '../../scene/cluster/model/part-fault.ts';

export type OnDiskNode = Node<
  {
    readonly members: readonly PartId[];
    readonly short: boolean /** Between two wires: only the count. */;
    readonly bare: boolean;
  },
  'onDisk'
>;

/** "On disk ●●○ 2 of 3, commit needs 2": how safe the newest entry is. */
export const OnDiskLine = memo(function OnDiskLine({ data }: NodeProps<OnDiskNode>) {
  const t = useText();
  const said = useAtPlayhead((trace, us) => {
    const members = data.members.map((id) => {
      const fault = partFaultOn(trace, us, id);
      const down = fault === 'stop' || fault === 'crash' || fault === 'disk-full';
      return { id, detail: down ? undefined : viewStateDetailOf(trace.viewStateAt(id, us), 'etcd') };
    });
    const safety = durabilityOf(members);
    return safety ? `${safety.onDisk} ${safety.needed} ${safety.index} ${safety.members.join(' ')}` : '';
  });
  if (said === '')
    return (
      <div className={css.line} title={t('canvas.etcd.noLeader')}>
        {t(data.bare ? 'canvas.etcd.noLeaderShort' : 'canvas.etcd.noLeader')}
      </div>
    );
  const [onDisk = '', needed = '', index = '', ...members] = said.split(' ');
  return (
    <div className={css.line} title={`${t('canvas.etcd.onDisk')}: ${t('canvas.etcd.entry', { index })}`}>
      {!data.bare && t('canvas.etcd.onDisk')}
      <span className={css.discs} aria-hidden>
        {members.map((state, place) => (
          <span key={place} data-state={state} />
        ))}
      </span>
      <strong>{t('canvas.etcd.of', { n: onDisk, of: members.length })}</strong>
      {!data.bare && (
        <span className={css.needs}>
          {t(data.short ? 'canvas.etcd.needsShort' : 'canvas.etcd.needs', { n: needed })}
        </span>
      )}
    </div>
  );
});
