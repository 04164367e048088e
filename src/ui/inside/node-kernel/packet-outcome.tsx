/** Shows where the packet goes and what conntrack records. */
import type { RuleTraversal } from '../../../protocol/view-state.ts';
import { useText } from '../../kit/i18n.ts';
import css from './kernel-xray.module.css';

const hostOf = (endpoint: string) => endpoint.slice(0, endpoint.lastIndexOf(':'));

/** Where the packet goes now, and what the kernel remembers so that it need not ask again. */
export function PacketOutcome({
  passage,
  nameOf,
}: {
  readonly passage: RuleTraversal;
  readonly nameOf: (endpoint: string) => string;
}) {
  const t = useText();
  const { from, to, newFrom, newTo } = passage;
  return (
    <>
      <section className={css.result} data-linked>
        <h4>{t('xray.kernel.now', { name: nameOf(newTo) })}</h4>
        <p className={css.ends}>
          <span>{newFrom}</span> → <b>{newTo}</b>
        </p>
        {newFrom !== from && <p>{t('xray.kernel.masqueraded', { from: hostOf(newFrom) })}</p>}
      </section>
      <section className={css.memory} aria-label="conntrack">
        <h4>{t('xray.kernel.conntrack')}</h4>
        <dl>
          <dt>{t('xray.kernel.asked')}</dt>
          <dd>
            {from} → {to}
          </dd>
          <dt>{t('xray.kernel.answer')}</dt>
          <dd>
            {newTo} → {newFrom}
          </dd>
        </dl>
        <p>{t('xray.kernel.remembers', { to: hostOf(to) })}</p>
      </section>
    </>
  );
}
