import '../texts.ts';
import { Globe } from 'lucide-react';
import { type CSSProperties, type ReactNode, useCallback } from 'react';
import { useText } from '../../../kit/i18n.ts';
import { StatusGlyph } from '../../../kit/status-glyph.tsx';
import { useRoster, useSession, useSessionState, useThrottledAtPlayhead } from '../../../session/hooks.ts';
import { podOfProcess } from '../../../trace/dynamic-components.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { FlowCanvas, FlowTitle } from '../../../widgets/flow/flow.tsx';
import { useIsGuided } from '../../../xray/frame/frame.tsx';
import { useXrayView, XrayViewSwitch } from '../../../xray/frame/view-switch.tsx';
import { GenericXray } from '../../../xray/generic/generic-xray.tsx';
import css from './dns-xray.module.css';
import { askingPodsAt, lookupAt } from '../../../trace/traffic/dns-lookup.ts';
import { PodCard } from './pod-card.tsx';
import { RungRow } from './rung-row.tsx';

const VIEWS = ['lookup', 'details'] as const;

/** One Pod's latest lookup, whichever CoreDNS replicas answered it. */
export function DnsXray({ part }: { readonly part: string }): ReactNode {
  const t = useText();
  const session = useSession();
  const view = useXrayView(VIEWS);
  const about = useSessionState((state) => state.xrayAbout);
  const asking = useThrottledAtPlayhead(askingPodsAt);
  const pod = about.startsWith('pods/') ? about : (asking[0] ?? '');
  const pods = [...new Set([pod, ...asking])].toSorted();
  return (
    <>
      <XrayViewSwitch views={VIEWS} labelOf={(id) => t(`dns.view.${id}`)}>
        {view === 'lookup' && pods.length > 1 && (
          <select
            className={css.picker}
            aria-label={t('dns.follow')}
            value={pod === about ? pod : ''}
            onChange={(event) => session.set({ xrayAbout: event.target.value })}
          >
            <option value="">{t('dns.follow.latest')}</option>
            {pods.map((key) => (
              <option key={key} value={key}>
                {key.slice('pods/'.length)}
              </option>
            ))}
          </select>
        )}
      </XrayViewSwitch>
      {view === 'lookup' ? <Ladder pod={pod} /> : <GenericXray part={part} />}
    </>
  );
}

function Ladder({ pod }: { readonly pod: string }) {
  const t = useText();
  const lookup = useThrottledAtPlayhead(
    useCallback((trace: TraceWindow, us: number) => lookupAt(trace, us, pod), [pod]),
  );
  const isGuided = useIsGuided();
  const replicas = useRoster().filter(({ kind }) => kind === 'coredns');
  const rungs = lookup?.rungs ?? [];
  const current = rungs.findLastIndex(({ query }) => query !== null);
  const upstream = rungs.map(({ query }) => query?.upstream?.address).find(Boolean);
  const rows = Math.max(rungs.length, 4);
  return (
    <FlowCanvas className={css.canvas}>
      <div className={css.ladder} style={{ '--rows': rows } as CSSProperties}>
        <PodCard lookup={lookup} suffix={rungs[current]?.suffix} />
        <section
          className={css.coredns}
          data-down={replicas.length === 0}
          data-subject={['coredns', ...replicas.flatMap(({ id }) => [id, podOfProcess(id)])].join(' ')}
        >
          <FlowTitle
            icon="coredns"
            title="CoreDNS"
            note={
              replicas.length === 0 ? (
                <StatusGlyph status="failed" word={t('dns.noReplicas')} />
              ) : (
                t('dns.replicas', { n: replicas.length })
              )
            }
          />
        </section>
        <section className={css.upstream} data-used={upstream !== undefined} data-subject="upstream">
          <FlowTitle
            icon={<Globe aria-hidden />}
            title={t('dns.upstream')}
            note={upstream ?? t('dns.upstream.note')}
          />
        </section>
        {lookup === null || rungs.length === 0 ? (
          <div className={css.empty}>
            <p>{t('dns.empty')}</p>
            {!isGuided && (
              <>
                <p>{t('dns.empty.try')}</p>
                <code>kubectl run test --image=busybox:1.36 --restart=Never -- wget -qO- example.com</code>
              </>
            )}
          </div>
        ) : (
          <>
            <p className={css.count} data-subject="query-count">
              <b>{t('dns.count.names', { n: rungs.filter(({ query }) => query !== null).length })}</b>
              {t('dns.count.queries', { n: lookup.queryCount })}
            </p>
            {rungs.map((rung, index) => (
              <RungRow
                key={`${index} ${rung.suffix}`}
                lookup={lookup}
                rung={rung}
                index={index}
                isCurrent={index === current}
              />
            ))}
          </>
        )}
      </div>
    </FlowCanvas>
  );
}
