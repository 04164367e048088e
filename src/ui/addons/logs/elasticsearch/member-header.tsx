/** The column header for one Elasticsearch member. */
import type { ElasticsearchDetail } from '../../../../protocol/view-state.ts';
import { useText } from '../../../kit/i18n.ts';
import { iconOf } from '../../../kit/part-icon.tsx';
import { useSession } from '../../../session/hooks.ts';
import css from './elasticsearch-xray.module.css';

interface MemberHeadProps {
  readonly id: string;
  readonly machine: string;
  readonly detail: ElasticsearchDetail;
  readonly isMaster: boolean;
}

/** A member at the head of its column: whether it is master, and how many writes wait in front of it. */
export function MemberHeader({ id, machine, detail, isMaster }: MemberHeadProps) {
  const t = useText();
  const session = useSession();
  const { name, queue, queueMax, written, rejected, master } = detail;
  const Crown = iconOf('leader');
  return (
    <th scope="col" className={css.member}>
      <button type="button" onClick={() => session.select({ kind: 'part', id })}>
        {name}
      </button>
      <small>{machine}</small>
      <small>
        {isMaster ? (
          <>
            <Crown size={12} strokeWidth={1.75} aria-hidden /> {t('discover.master')}
          </>
        ) : master === '' ? (
          t('discover.seeks')
        ) : (
          t('discover.follows')
        )}
      </small>
      <small title={t('discover.queue.why')}>
        {t('discover.queue', { n: queue, most: queueMax })}
        <span className={css.queue} aria-hidden>
          <i style={{ width: `${Math.min(100, (100 * queue) / queueMax)}%` }} />
        </span>
      </small>
      <small>
        {t('discover.written', { n: written })}
        {rejected > 0 && <b> · {t('discover.rejected', { n: rejected })}</b>}
      </small>
    </th>
  );
}
