/** Shows who wrote the rules, when and why. */
import { useMemo } from 'react';
import { useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { setInside } from '../../session/change-canvas.ts';
import { useAtPlayhead, useSession } from '../../session/hooks.ts';
import { roundPlayhead, formatTimeSpan } from '../time-format.ts';
import '../frame/texts.ts';
import css from './kernel-xray.module.css';
import { lastSyncEnd, syncReasonOf } from './proxy-syncs.ts';

/** Who wrote the rules, when, and why then. */
export function RulesOrigin({ proxy }: { readonly proxy: string }) {
  const t = useText();
  const session = useSession();
  const written = useAtPlayhead((trace, us) => lastSyncEnd(trace, proxy, us));
  const us = useAtPlayhead((_, now) => roundPlayhead(now, 100_000));
  const reason = useMemo(
    () => (written === undefined ? undefined : syncReasonOf(session.trace, written)),
    [session, written],
  );
  return (
    <section className={css.from}>
      <h3>{t('xray.kernel.from')}</h3>
      <div className={css.source}>
        <PartIcon kind="kube-apiserver" coloured />
        kube-apiserver
      </div>
      <p data-wire="watch">{reason === undefined ? t('xray.kernel.from.watch') : t.say(reason.words)}</p>
      <button type="button" className={css.source} onClick={() => setInside(session, { part: proxy })}>
        <PartIcon kind="kube-proxy" coloured />
        kube-proxy
      </button>
      <p data-wire="netlink">
        {written === undefined
          ? t('xray.kernel.from.never')
          : t('xray.kernel.from.wrote', { ago: formatTimeSpan(us - written.atUs) })}
      </p>
      <div className={css.source}>
        <PartIcon kind="node-kernel" coloured />
        {t('xray.kernel.from.kernel')}
      </div>
    </section>
  );
}
