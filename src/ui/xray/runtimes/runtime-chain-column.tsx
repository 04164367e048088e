/** One node's runtime chain, from the kubelet down to the OCI runtime. */
import { Scissors } from 'lucide-react';
import type { MouseEvent } from 'react';
import { useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { subjectAttribute } from '../../kit/subject.ts';
import { useAtPlayhead, useSession, useSessionState } from '../../session/hooks.ts';
import { highlightHandlers } from '../../session/highlight.ts';
import { formatTimeSpan } from '../time-format.ts';
import type { CallSnapshot } from './call-snapshot.ts';
import { type RuntimeChain, CHAIN_ROWS, type ChainRow, type ChainStage } from './runtime-chains.ts';
import css from './runtimes.module.css';

type ColumnNow = CallSnapshot['columns'][number];

/** Rows of the sheet: the heading, the kubelet, the call, then one station after the other. */
const LINE: Readonly<Record<ChainRow, number>> = {
  kubelet: 2,
  adapter: 4,
  dockerd: 5,
  runtime: 6,
  keeper: 7,
  runc: 8,
};
const CALL_LINE = 3;
const LAST_LINE = 9;

interface ColumnProps {
  readonly road: RuntimeChain;
  readonly now: ColumnNow | undefined;
  /** From 1 on. */
  readonly at: number;
  readonly lights: readonly string[];
  /** Between it and the road before lies the release without dockershim. */
  readonly isSince: boolean;
}

/** One node's chain of components, and the call that is passing through it. */
export function RuntimeChainColumn({ road, now, at, lights, isSince }: ColumnProps) {
  const t = useText();
  const { kind, stations } = road;
  const isInKubelet = kind === 'dockershim';
  return (
    <>
      <h3
        className={css.title}
        data-subject={`chain:${kind} nodes/${road.node}`}
        style={{ gridColumn: at, gridRow: 1 }}
      >
        {t(`xray.roads.${kind}`)}
        <small>{t('xray.roads.node', { node: road.node, version: now?.version ?? '' })}</small>
      </h3>
      {isInKubelet && <div className={css.around} style={{ gridColumn: at, gridRow: '2 / 5' }} aria-hidden />}
      {isSince && <Release at={at} />}
      <Wires stations={stations} at={at} now={now} />
      <CallChip now={now} at={at} />
      {stations.map((station) => (
        <StageCard
          key={station.part}
          station={station}
          now={now}
          at={at}
          isBare={isInKubelet}
          isLit={lights.includes(station.part)}
        />
      ))}
      {!stations.some(({ row }) => row === 'dockerd') && (
        <span className={css.none} style={{ gridColumn: at, gridRow: `${LINE.adapter} / ${LINE.runtime}` }}>
          {t('xray.roads.noDocker')}
        </span>
      )}
    </>
  );
}

function Release({ at }: { readonly at: number }) {
  return (
    <span className={css.release} style={{ gridColumn: at, gridRow: `1 / ${LAST_LINE}` }}>
      <b>1.24</b>
    </span>
  );
}

type WireName = 'cri' | 'docker' | 'local';

function wireTo({ row, kind }: ChainStage): WireName {
  if (row === 'adapter') return 'cri';
  if (row === 'dockerd') return 'docker';
  return kind === 'runtime' ? 'cri' : 'local';
}

/** Lines behind the cards; the one to whoever works now is lit. */
function Wires({
  stations,
  at,
  now,
}: Pick<ColumnProps, 'at' | 'now'> & { readonly stations: readonly ChainStage[] }) {
  const main = stations.filter(({ kind }) => kind !== 'conmon');
  const aside = stations.find(({ kind }) => kind === 'conmon');
  const runc = stations.find(({ row }) => row === 'runc');
  const isBusy = (station: ChainStage | undefined) => now?.call?.visits[station?.part ?? '']?.isOpen === true;
  return (
    <>
      {main.slice(1).map((station, i) => (
        <i
          key={station.part}
          className={css.wire}
          data-wire={wireTo(station)}
          data-subject={subjectAttribute(`${main[i]?.part}~${station.part}`, `wire:${wireTo(station)}`)}
          data-now={isBusy(station)}
          style={{
            gridColumn: at,
            gridRow: `${LINE[(main[i] as ChainStage).row]} / ${LINE[station.row] + 1}`,
          }}
          aria-hidden
        />
      ))}
      {aside && runc && (
        <i
          className={`${css.wire} ${css.aside}`}
          data-wire="local"
          data-now={isBusy(aside)}
          style={{ gridColumn: at, gridRow: `${LINE.runtime} / ${LINE.runc + 1}` }}
          aria-hidden
        />
      )}
      <i
        className={css.wire}
        data-wire="local"
        style={{ gridColumn: at, gridRow: `${LINE.runc} / ${LAST_LINE + 1}` }}
        aria-hidden
      />
    </>
  );
}

function CallChip({ now, at }: Pick<ColumnProps, 'now' | 'at'>) {
  const t = useText();
  const session = useSession();
  const call = now?.call ?? null;
  const place = { gridColumn: at, gridRow: CALL_LINE };
  if (call === null)
    return (
      <span className={css.notYet} style={place}>
        {t('xray.roads.notYet')}
      </span>
    );
  const took = formatTimeSpan(call.tookInUs);
  return (
    <span className={css.call} style={place}>
      <button
        type="button"
        data-over={call.isOver}
        data-subject="cri-call"
        onClick={() => session.select({ kind: 'hop', id: String(call.hop) })}
      >
        {call.verb}
      </button>
      <span className={css.wide}>
        {t(call.isOver ? 'xray.roads.took' : 'xray.roads.held', { time: took })}
      </span>
      <span className={css.narrow}>{took}</span>
    </span>
  );
}

/** Whether somebody stopped it, and it is down. */
const useIsDown = (part: string): boolean =>
  useAtPlayhead((trace, us) =>
    trace
      .faultsAt(us)
      .some(({ fault }) => 'part' in fault && fault.part === part && /^(stop|crash)$/.test(fault.kind)),
  );

interface StationProps extends Pick<ColumnProps, 'now' | 'at'> {
  readonly station: ChainStage;
  /** The kubelet's card is drawn around it and its dockershim. */
  readonly isBare: boolean;
  readonly isLit: boolean;
}

function StageCard({ station, now, at, isBare, isLit }: StationProps) {
  const session = useSession();
  const { part, row, kind, name } = station;
  const isDown = useIsDown(part);
  const isSelected = useSessionState((state) => state.selection?.id === part);
  const target = { kind: 'part', id: part } as const;
  const menu = (event: MouseEvent) => {
    event.preventDefault();
    session.openFaultMenu(target, event.clientX, event.clientY);
  };
  const names = [
    css.station,
    isBare && row === 'kubelet' ? css.bare : '',
    kind === 'dockershim' ? css.inside : '',
    kind === 'conmon' ? css.small : '',
  ];
  return (
    <div
      className={names.filter(Boolean).join(' ')}
      style={{ gridColumn: at, gridRow: LINE[row] }}
      data-subject={row === 'runc' ? `${part} oci-runtime` : part}
      data-row={CHAIN_ROWS.indexOf(row)}
      data-now={now?.call?.at === part}
      data-down={isDown}
      data-lit={isLit}
      aria-current={isLit ? 'step' : undefined}
      data-selected={isSelected}
    >
      <button
        type="button"
        className={css.name}
        title={part}
        {...highlightHandlers(session, [part])}
        onClick={() => session.select(target)}
        onDoubleClick={() => session.set({ xray: part })}
        onContextMenu={menu}
      >
        <PartIcon kind={name === 'dockerd' ? name : kind} />
        <span>{name}</span>
      </button>
      <Said station={station} now={now} isDown={isDown} />
    </div>
  );
}

/** At the right: what the station was asked last, or what else there is to know of it. */
function Said({
  station,
  now,
  isDown,
}: Pick<StationProps, 'station' | 'now'> & { readonly isDown: boolean }) {
  const t = useText();
  const session = useSession();
  const { part, kind } = station;
  const visit = now?.call?.visits[part];
  if (isDown) return <em className={css.down}>{t('xray.roads.down')}</em>;
  if (kind === 'dockershim')
    return (
      <em className={css.removed}>
        <Scissors size={14} aria-hidden /> <span className={css.wide}>{t('xray.roads.removed')}</span>
        <span className={css.narrow}>{t('xray.roads.removed.short')}</span>
      </em>
    );
  // What it was asked is the call itself.
  if (kind === 'kubelet' || kind === 'cri-dockerd') return null;
  if (visit === undefined)
    return kind === 'conmon' && now?.call?.verb === 'StartContainer' ? (
      <em className={css.before}>{t('xray.roads.ranCreate')}</em>
    ) : null;
  return (
    <button
      type="button"
      className={visit.asked === now?.call?.verb ? `${css.asked} ${css.wide}` : css.asked}
      title={kind === 'runc' ? undefined : visit.asked}
      onClick={() => session.select({ kind: 'hop', id: String(visit.hop) })}
    >
      {shortRequest(station, visit.asked)}
    </button>
  );
}

function shortRequest({ kind, name }: ChainStage, request: string): string {
  // The trace calls every OCI runtime runc.
  return kind === 'runc' ? request.replace('runc', name) : request.replace(/ \/\w+(\/…)?\//, ' …/');
}
