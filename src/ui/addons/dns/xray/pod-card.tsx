import { Box } from 'lucide-react';
import type { ReactNode } from 'react';
import { type Translate, useText } from '../../../kit/i18n.ts';
import { type GlyphStatus, StatusGlyph } from '../../../kit/status-glyph.tsx';
import { FlowTitle } from '../../../widgets/flow/flow.tsx';
import css from './dns-xray.module.css';
import { dotsIn, type Lookup } from '../../../trace/traffic/dns-lookup.ts';

const STATUS = {
  pending: 'pending',
  found: 'ready',
  'not-found': 'failed',
  unanswered: 'failed',
} as const satisfies Partial<Record<Lookup['result'], GlyphStatus>>;

function orderText(t: Translate, { name, conf: { ndots, search } }: Lookup): string {
  if (name.endsWith('.')) return t('dns.order.absolute');
  if (search.length === 0) return t('dns.order.noSearch');
  const dots = dotsIn(name);
  return t(dots < ndots ? 'dns.order.searchFirst' : 'dns.order.nameFirst', { dots, ndots });
}

interface PodCardProps {
  readonly lookup: Lookup | null;
  /** The search domain of the current query. */
  readonly suffix: string | undefined;
}

/** The client: its resolv.conf, the name that it looks up, and the result. */
export function PodCard({ lookup, suffix }: PodCardProps): ReactNode {
  const t = useText();
  if (lookup === null)
    return (
      <section className={css.pod}>
        <FlowTitle icon={<Box aria-hidden />} title="Pod" note={t('dns.pod.none')} />
      </section>
    );
  const { pod, conf, name, result, rungs } = lookup;
  const [, namespace = '', podName = ''] = pod.split('/');
  const address = rungs.find(({ outcome }) => outcome === 'found')?.query?.records?.[0];
  return (
    <section className={css.pod} data-subject={pod}>
      <FlowTitle icon={<Box aria-hidden />} title={podName} note={t('dns.pod', { namespace })} />
      <div className={css.file} data-subject="resolv-conf">
        <span>/etc/resolv.conf</span>
        {conf.search.length > 0 && (
          <div data-subject="search-list">
            <b>search</b>
            {conf.search.map((domain) => (
              <code key={domain} aria-current={domain === suffix}>
                {domain}
              </code>
            ))}
          </div>
        )}
        <div data-subject="nameserver">
          nameserver <b>{conf.servers.join(' ')}</b>
        </div>
        <div data-subject="ndots">
          options <b>ndots:{conf.ndots}</b>
        </div>
      </div>
      {result !== 'none' && (
        <>
          <div className={css.asked} data-subject="lookup-name">
            <span>{t('dns.asks')}</span>
            <code>
              <b>{name}</b>
            </code>
            <span>{orderText(t, lookup)}</span>
          </div>
          <div className={css.result} data-subject="lookup-result">
            <StatusGlyph status={STATUS[result]} size={18} word={address ?? t(`dns.result.${result}`)} />
          </div>
        </>
      )}
    </section>
  );
}
