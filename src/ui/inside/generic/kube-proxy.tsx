import { useText } from '../../kit/i18n.ts';
import { useAtPlayhead, useThrottledAtPlayhead, useSession, useSessionState } from '../../session/hooks.ts';
import { roundPlayhead, formatTimeSpan } from '../time-format.ts';
import { recentSyncEnds, syncReasonOf, watchedResources } from '../node-kernel/proxy-syncs.ts';
import { Card } from './card.tsx';
import css from './generic-xray.module.css';

const WRITINGS_SHOWN = 8;

/** A kube-proxy's watches and its recent syncs. */
export function KubeProxy({ part }: { readonly part: string }) {
  const t = useText();
  const session = useSession();
  const roster = useSessionState((state) => state.roster);
  const watches = useThrottledAtPlayhead((known, atUs) => watchedResources(known, roster, part, atUs));
  const us = useAtPlayhead((_, now) => roundPlayhead(now, 100_000));
  const { trace } = session;
  const writings = recentSyncEnds(trace, part, us, WRITINGS_SHOWN);
  return (
    <>
      <Card title={t('xray.proxy.watches')} count={watches.length} empty={t('xray.proxy.noWatches')}>
        <ul className={css.list}>
          {watches.map((resource) => (
            <li key={resource}>
              <span className={css.mono}>{resource}</span>
            </li>
          ))}
        </ul>
      </Card>
      <Card title={t('xray.proxy.written')} count={writings.length} empty={t('xray.kernel.from.never')}>
        <ul className={css.list}>
          {writings.map((writing) => {
            const reason = syncReasonOf(trace, writing);
            return (
              <li key={writing.id}>
                <button
                  type="button"
                  onClick={() => session.select({ kind: 'event', id: String(reason.hop?.id ?? writing.id) })}
                >
                  {t.say(reason.words)}
                </button>
                <em>{t('xray.proxy.ago', { ago: formatTimeSpan(us - writing.atUs) })}</em>
              </li>
            );
          })}
        </ul>
      </Card>
    </>
  );
}
