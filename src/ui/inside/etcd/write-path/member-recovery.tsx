/** Shows how a restarted etcd member recovered its store: from its own disk, then from the leader. */
import { Check } from 'lucide-react';
import type { EtcdRecovery } from '../../../../protocol/view-state.ts';
import { type Translate, useText } from '../../../kit/i18n.ts';
import { formatTimeSpan } from '../../time-format.ts';
import css from './write-path.module.css';

/** What the others had to send, in a sentence. */
function sentText(t: Translate, { readIndex, aimIndex, sentSnapshot }: EtcdRecovery): string {
  if (sentSnapshot > 0) return t('xray.etcd.recovery.snapshot', { index: sentSnapshot });
  if (aimIndex === 0) return t('xray.etcd.recovery.waits');
  const missed = aimIndex - readIndex;
  return missed > 0
    ? t('xray.etcd.recovery.missed', { count: missed, index: aimIndex })
    : t('xray.etcd.recovery.nothing');
}

/** From what a member that was started again has made its store: first its own disk, then the leader. */
export function MemberRecovery({ recovery }: { readonly recovery: EtcdRecovery | null }) {
  const t = useText();
  if (recovery === null)
    return (
      <div className={css.recovery}>
        <h4>{t('xray.etcd.recovery')}</h4>
        <p>{t('xray.etcd.recovery.none')}</p>
      </div>
    );
  const { snapshotIndex, readIndex, sinceUs, doneAtUs } = recovery;
  return (
    <div className={css.recovery}>
      <h4>{t('xray.etcd.recovery')}</h4>
      <ol>
        <li>{t('xray.etcd.recovery.full', { index: snapshotIndex })}</li>
        <li>{t('xray.etcd.recovery.log', { count: readIndex - snapshotIndex, index: readIndex })}</li>
        <li>{sentText(t, recovery)}</li>
      </ol>
      <p data-done={doneAtUs > 0}>
        {doneAtUs > 0 ? (
          <>
            <Check size={14} aria-hidden />{' '}
            {t('xray.etcd.recovery.done', { span: formatTimeSpan(doneAtUs - sinceUs) })}
          </>
        ) : (
          t('xray.etcd.recovery.under')
        )}
      </p>
    </div>
  );
}
