import type { ReactNode } from 'react';
import { type Translate, useText } from '../../../kit/i18n.ts';
import { StatusGlyph } from '../../../kit/status-glyph.tsx';
import { podOfProcess } from '../../../trace/dynamic-components.ts';
import { FlowArrow } from '../../../widgets/flow/flow.tsx';
import css from './dns-xray.module.css';
import type { Lookup, Rung } from '../../../trace/traffic/dns-lookup.ts';
import type { Query } from '../../../trace/traffic/dns-queries.ts';

const RECORDS_SHOWN = 2;

function recordsText({ type, records, rcode }: Query): string {
  if (records === null) return rcode;
  const more = records.length - RECORDS_SHOWN;
  return `${type} ${records.slice(0, RECORDS_SHOWN).join(', ')}${more > 0 ? ` +${more}` : ''}`;
}

/** Where CoreDNS got its answer from. */
function sourceText(
  t: Translate,
  { outcome, service, isInClusterZone, hasHostname }: Rung,
  query: Query,
): string {
  if (query.upstream !== null) return t('dns.source.forwarded');
  if (query.rcode === '') return t('dns.source.received');
  if (query.isFromCache) return t('dns.source.cache');
  if (outcome === 'failed') return t('dns.source.error');
  const [, namespace = '', name = ''] = service.split('/');
  if (outcome !== 'nxdomain')
    return service === '' ? t('dns.source.own') : t('dns.source.service', { name, namespace });
  if (service !== '')
    return t(hasHostname ? 'dns.source.noName' : 'dns.source.noService', { name, namespace });
  return t(isInClusterZone ? 'dns.source.noRecord' : 'dns.source.own');
}

function Response({ rung: { outcome, attempts }, query }: { readonly rung: Rung; readonly query: Query }) {
  const t = useText();
  if (outcome === 'waiting')
    return <p className={css.silence}>{attempts > 1 && t('dns.attempt', { n: attempts })}</p>;
  if (outcome === 'unanswered')
    return (
      <p className={css.silence}>
        <StatusGlyph
          status="failed"
          word={t(query.error === 'ECONNREFUSED' ? 'dns.refused' : 'dns.timeout', { n: attempts })}
        />
      </p>
    );
  const word =
    outcome === 'found' ? recordsText(query) : outcome === 'nodata' ? t('dns.nodata') : query.rcode;
  return (
    <FlowArrow wire="dns" direction="left" state={query.isOver ? 'done' : 'now'}>
      <StatusGlyph status={outcome === 'found' ? 'ready' : 'failed'} word={word} />
    </FlowArrow>
  );
}

function ServerCells({ rung, query }: { readonly rung: Rung; readonly query: Query }) {
  const t = useText();
  const { upstream, server, isFromCache } = query;
  const subjects = [isFromCache && 'cache', rung.outcome === 'found' && rung.service].filter(Boolean);
  return (
    <>
      <div
        className={css.source}
        data-subject={subjects.join(' ')}
        title={podOfProcess(server).split('/')[2]}
      >
        {sourceText(t, rung, query)}
      </div>
      {upstream !== null && (
        <>
          <div className={css.forward}>
            <FlowArrow wire="dns" state={upstream.rcode === '' ? 'now' : 'done'} />
            {upstream.rcode !== '' && <FlowArrow wire="dns" direction="left" />}
          </div>
          <code className={css.outside}>
            {rung.outcome === 'found' ? (query.records?.[0] ?? upstream.rcode) : upstream.rcode || '…'}
          </code>
        </>
      )}
    </>
  );
}

function queryState({ outcome, query }: Rung) {
  if (query === null) return 'ahead';
  if (query.server !== '' || query.rcode !== '') return 'done';
  return outcome === 'unanswered' ? 'failed' : 'now';
}

interface RungRowProps {
  readonly lookup: Lookup;
  readonly rung: Rung;
  readonly index: number;
  readonly isCurrent: boolean;
}

/** One name of the search path: the query, the response, and what CoreDNS did in between. */
export function RungRow({ lookup: { name, result }, rung, index, isCurrent }: RungRowProps): ReactNode {
  const t = useText();
  const { suffix, query } = rung;
  return (
    <div
      className={css.rung}
      style={{ gridRow: index + 2 }}
      aria-current={isCurrent}
      data-tried={query !== null}
      data-subject={`query-${index + 1}`}
    >
      <div className={css.messages}>
        <FlowArrow wire="dns" state={queryState(rung)}>
          <code>
            <small>{index + 1}</small>
            <b>{name}</b>
            {suffix !== '' && <span>.{suffix}</span>}
          </code>
        </FlowArrow>
        {query === null ? (
          <p className={css.silence}>{result === 'found' && t('dns.notNeeded')}</p>
        ) : (
          <Response rung={rung} query={query} />
        )}
      </div>
      {query !== null && query.server !== '' && <ServerCells rung={rung} query={query} />}
    </div>
  );
}
