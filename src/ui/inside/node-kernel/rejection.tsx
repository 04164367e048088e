import type { ReactNode } from 'react';
import type { RuleTraversal } from '../../../protocol/view-state.ts';
import { useText } from '../../kit/i18n.ts';
import { rejectingRuleOf } from './describe-rule.ts';
import css from './kernel-xray.module.css';

/** The rule's comment and its verdict, in iptables or nftables. */
const DECISIVE = /("[^"]*"|-j REJECT|\breject(?!-))/;

/** The rule that rejected a connection, as its tool lists it, and what the client got back. */
export function Rejection({ passage }: { readonly passage: RuleTraversal }): ReactNode {
  const t = useText();
  const { table, chain, text } = rejectingRuleOf(passage);
  const lines = text.replaceAll(/ (?=-[mj] )/g, '\n');
  return (
    <div className={css.rejection}>
      <section className={css.chain} data-linked>
        <h4>{chain === '' ? t('xray.kernel.removedRule') : t('xray.kernel.chainOf', { table, chain })}</h4>
        <code>
          {lines
            .split(DECISIVE)
            .map((piece, i) => (i % 2 === 0 ? piece : <b key={`${i} ${piece}`}>{piece}</b>))}
        </code>
      </section>
      <section className={css.result} data-linked>
        <h4>Connection refused</h4>
        <p>{t('xray.kernel.rejected')}</p>
      </section>
    </div>
  );
}
