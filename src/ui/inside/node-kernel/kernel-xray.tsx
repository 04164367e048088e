import { useRef } from 'react';
import type { NodeKernelDetail, RuleTraversal } from '../../../protocol/view-state.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { Button } from '../../kit/button.tsx';
import { Chip } from '../../kit/chip.tsx';
import { useText } from '../../kit/i18n.ts';
import { setInside } from '../../session/change-canvas.ts';
import { useViewState, useSession, useSessionState } from '../../session/hooks.ts';
import { useIsPresenting } from '../frame/frame.tsx';
import { useXrayView, XrayViewSwitch } from '../frame/view-switch.tsx';
import { useEventDetail } from '../stages/use-event-detail.ts';
import { ChainCard } from './chain-card.tsx';
import { ChainLinks } from './chain-links.tsx';
import { useEndpointNames } from './endpoint-names.ts';
import css from './kernel-xray.module.css';
import { ListCost } from './list-cost.tsx';
import { RandomDraws } from './random-draw.tsx';
import { PacketOutcome } from './packet-outcome.tsx';
import { chainPurposeOf, type ChainPurpose } from './describe-rule.ts';
import { Rejection } from './rejection.tsx';
import { RulesOrigin } from './rules-origin.tsx';
import { useRequest } from './use-request.ts';

const PRESENTED_VIEWS = ['rules', 'sync', 'cost'] as const;

/** Why a connection went where it did, rule by rule. Present splits this into three views. */
export function KernelXray({ part }: { readonly part: string }) {
  const t = useText();
  const viewState = useViewState(part);
  const request = useRequest(part);
  const passage = useTraversal(request?.id);
  const proxy = useSessionState((state) =>
    state.roster.find(({ kind, machine }) => kind === 'kube-proxy' && machine === viewState?.place),
  );
  const mode = useProxyMode(proxy?.id);
  const box = useRef<HTMLDivElement>(null);
  const isPresenting = useIsPresenting();
  const view = useXrayView(PRESENTED_VIEWS);
  if (viewState === undefined || viewState.detail.kind !== 'node-kernel')
    return <p className="t3">{t('xray.stopped')}</p>;
  const own = passage?.kernel === part ? passage : undefined;
  const rules =
    own === undefined ? (
      <Untouched request={request} passage={passage} />
    ) : (
      <Chains passage={own} mode={mode} isBrief={isPresenting} key={own.event} />
    );
  const origin = (
    <>
      {proxy !== undefined && <RulesOrigin proxy={proxy.id} />}
      <Recent detail={viewState.detail} />
    </>
  );
  if (isPresenting)
    return (
      <div
        className={`${css.whole} ${css.presented}`}
        ref={box}
        data-request={request?.id ?? ''}
        data-view={view}
        data-mode={mode}
      >
        <XrayViewSwitch views={PRESENTED_VIEWS} labelOf={(id) => t(`xray.kernel.view.${id}`)}>
          <ProxyMode mode={mode} />
        </XrayViewSwitch>
        {{ rules, sync: origin, cost: <ListCost /> }[view]}
        <ChainLinks box={box} of={own} key={view} />
      </div>
    );
  return (
    <div className={css.whole} ref={box} data-request={request?.id ?? ''}>
      <div className={css.side}>
        {own !== undefined && <FirstPacket passage={own} />}
        {origin}
      </div>
      <div className={css.main}>
        {rules}
        <ListCost />
      </div>
      <ChainLinks box={box} of={own} />
    </div>
  );
}

/** The rules that rewrote or rejected the connection. Null until the engine has answered. */
function useTraversal(event: number | undefined): RuleTraversal | null | undefined {
  const detail = useEventDetail(event);
  return detail && (detail.passage ?? detail.rejection);
}

function useProxyMode(proxy = ''): string {
  return useViewState(proxy)?.rows.find(({ name }) => name === 'mode')?.value ?? '';
}

function ProxyMode({ mode }: { readonly mode: string }) {
  const t = useText();
  if (mode === '') return null;
  return (
    <span className={css.mode}>
      <Chip>{mode === 'ipvs' ? 'IPVS' : mode}</Chip>
      {mode === 'ipvs' && t('xray.kernel.deprecated')}
    </span>
  );
}

function FirstPacket({ passage }: { readonly passage: RuleTraversal }) {
  const t = useText();
  return (
    <section className={css.packet} data-linked>
      <h3>
        {t('xray.kernel.first', {
          packet: passage.protocol === 'tcp' ? 'SYN' : passage.protocol.toUpperCase(),
        })}
      </h3>
      <dl>
        <dt>{t('xray.kernel.packet.from')}</dt>
        <dd>{passage.from}</dd>
        <dt>{t('xray.kernel.packet.to')}</dt>
        <dd>
          <b>{passage.to}</b>
        </dd>
      </dl>
    </section>
  );
}

const COLUMNS: readonly (readonly ChainPurpose[])[] = [
  ['service', 'nodePort', 'outside'],
  ['pod'],
  ['address'],
];

interface ChainsProps {
  readonly passage: RuleTraversal;
  readonly mode: string;
  /** Leaves out all that did not decide where the packet went. */
  readonly isBrief: boolean;
}

function Chains({ passage, mode, isBrief }: ChainsProps) {
  const t = useText();
  const nameOf = useEndpointNames();
  const isCounted = passage.chains.some(({ rules }) => rules.some(({ count }) => count !== null));
  // Once kube-proxy has replaced the rules that matched, only their result is known.
  const areRulesGone = passage.chains.every(({ name }) => chainPurposeOf(name) === undefined);
  const inColumns = new Set(COLUMNS.flat());
  const rest = passage.chains.filter(({ table, name }) => {
    const purpose = chainPurposeOf(name);
    return purpose !== undefined && (table === 'filter' || !inColumns.has(purpose));
  });
  return (
    <section className={css.box} aria-label={t('xray.kernel.table')}>
      <header className={css.boxHead}>
        {isBrief ? (
          <FirstPacket passage={passage} />
        ) : (
          <>
            <h3>{t(passage.isRejected ? 'xray.kernel.filtering' : 'xray.kernel.table')}</h3>
            <ProxyMode mode={mode} />
          </>
        )}
        {isCounted && !isBrief && <span>{t('xray.kernel.counters')}</span>}
        <span data-checked>{t('xray.kernel.read', { read: passage.readCount, all: passage.ruleCount })}</span>
        {passage.isRewritten && !areRulesGone && <span>{t('xray.kernel.rewritten')}</span>}
      </header>
      {passage.isRejected ? (
        <Rejection passage={passage} />
      ) : areRulesGone ? (
        <div className={css.outcome}>
          <PacketOutcome passage={passage} nameOf={nameOf} />
          <p>{t('xray.kernel.rulesGone')}</p>
        </div>
      ) : (
        <div className={css.columns}>
          {COLUMNS.map((purposes) => {
            const chains = passage.chains.filter(({ table, name }) => {
              const purpose = chainPurposeOf(name);
              return table !== 'filter' && purpose !== undefined && purposes.includes(purpose);
            });
            const choice = chains.find(({ name }) => chainPurposeOf(name) === 'pod');
            return (
              <div key={purposes.join()} className={css.column}>
                {chains.map((chain) => (
                  <ChainCard
                    key={chain.name}
                    chain={chain}
                    nameOf={nameOf}
                    isStep
                    isBrief={isBrief}
                    showsSkipped={mode === 'iptables' && chain.name === 'KUBE-SERVICES'}
                  />
                ))}
                {choice !== undefined && <RandomDraws chain={choice} nameOf={nameOf} />}
                {purposes.includes('address') && <PacketOutcome passage={passage} nameOf={nameOf} />}
              </div>
            );
          })}
        </div>
      )}
      {rest.length > 0 && !isBrief && !passage.isRejected && (
        <details className={css.later}>
          <summary>{t('xray.kernel.later', { n: rest.length })}</summary>
          <div className={css.columns}>
            {rest.map((chain) => (
              <div key={`${chain.table} ${chain.name}`} className={css.column}>
                <ChainCard chain={chain} nameOf={nameOf} />
              </div>
            ))}
          </div>
        </details>
      )}
    </section>
  );
}

const REFUSALS = new Set(['RST', 'unreachable', 'ECONNREFUSED']);

interface UntouchedProps {
  readonly request: HopEvent | undefined;
  /** What another kernel did, if one did; null while the engine is asked. */
  readonly passage: RuleTraversal | null | undefined;
}

/** What there is to say of a connection whose addresses this kernel did not change. */
function Untouched({ request, passage }: UntouchedProps) {
  const t = useText();
  const session = useSession();
  const nameOf = useEndpointNames();
  if (request === undefined) return <p className={css.none}>{t('xray.kernel.none')}</p>;
  if (passage === null) return <p className={css.none}>{t('inspector.asking')}</p>;
  const isRefused = session.trace.byExchange(request.exchange).some(({ verb }) => REFUSALS.has(verb));
  const to = request.label.split(' → ').at(-1) ?? '';
  const knewItsPod = nameOf(to) !== to;
  return (
    <section className={css.none}>
      <p>
        {passage?.isRejected
          ? t('xray.kernel.rejectedElsewhere', { node: nodeIn(passage.kernel) })
          : t(
              isRefused
                ? 'xray.kernel.refused'
                : knewItsPod
                  ? 'xray.kernel.untouched'
                  : 'xray.kernel.unknown',
            )}
      </p>
      <p className={css.ends}>{request.label.split(' · ').at(-1)}</p>
      {passage !== undefined && (
        <>
          {!passage.isRejected && <p>{t('xray.kernel.elsewhere', { node: nodeIn(passage.kernel) })}</p>}
          <Button onClick={() => setInside(session, { part: passage.kernel })}>
            {t('inspector.road.rules', { node: nodeIn(passage.kernel) })}
          </Button>
        </>
      )}
    </section>
  );
}

const nodeIn = (kernel: string) => kernel.slice(kernel.indexOf('/') + 1);

function Recent({ detail }: { readonly detail: NodeKernelDetail }) {
  const t = useText();
  const nameOf = useEndpointNames();
  if (detail.connections.length === 0) return null;
  return (
    <section className={css.recent}>
      <h3>{t('xray.kernel.recent')}</h3>
      <ul>
        {detail.connections.map(({ from, asked, became }) => (
          <li key={`${from} ${became}`}>
            <span>{asked}</span> {became !== asked && <b>{nameOf(became)}</b>}
          </li>
        ))}
      </ul>
    </section>
  );
}
