/** The four layers of an etcd member, in the order in which a write passes them from below. */
import { type ReactNode, useCallback } from 'react';
import type { EtcdDetail } from '../../protocol/view-state.ts';
import { useText } from '../kit/i18n.ts';
import { subjectAttribute } from '../kit/subject.ts';
import { partFaultOn } from '../scene/cluster/model/part-fault.ts';
import { useThrottledAtPlayhead } from '../session/hooks.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import css from './cards.module.css';

type EtcdState = Pick<EtcdDetail, 'role' | 'revision' | 'onDiskIndex'>;

/** Null while the member is down. */
export function useEtcdState(id: string): EtcdState | null {
  const read = useCallback(
    (trace: TraceWindow, us: number) => {
      const state = trace.viewStateAt(id, us);
      // A fault is in the trace a moment before the member's last view state.
      const isDown =
        state?.status === 'stopped' ||
        ['stop', 'crash', 'power-off'].includes(partFaultOn(trace, us, id) ?? '');
      if (state?.detail.kind !== 'etcd' || isDown) return null;
      const { role, revision, onDiskIndex } = state.detail;
      return { role, revision, onDiskIndex };
    },
    [id],
  );
  return useThrottledAtPlayhead(read);
}

interface EtcdLayersProps {
  readonly id: string;
  readonly isWide: boolean;
  readonly fault: string;
}

export function EtcdLayers({ id, isWide, fault }: EtcdLayersProps) {
  const t = useText();
  const state = useEtcdState(id);
  const layer = (subject: string, name: string, value?: ReactNode) => (
    <span className={css.layer} data-subject={subjectAttribute(`etcd-${subject}`, `${id}/${subject}`)}>
      {name}
      {value}
    </span>
  );
  const role = state && <b data-role={state.role}>{t(`architecture.raft.${state.role}`)}</b>;
  return (
    <>
      {layer('store', t('architecture.etcd.store'))}
      {layer('wal', 'WAL', state && <b className="numbers">#{state.onDiskIndex}</b>)}
      {layer('raft', isWide || state?.role.endsWith('Candidate') !== true ? 'Raft' : '', role)}
      {layer('server', t('architecture.etcd.server'))}
      {fault !== '' && <span className={css.badge}>{fault}</span>}
    </>
  );
}
