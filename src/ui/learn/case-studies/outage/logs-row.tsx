/** The outage as Elasticsearch sees it: the log lines, those of the failed machine first. */
import { PackageOpen, ScrollText } from 'lucide-react';
import { Button } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { formatDuration } from '../../../kit/template.ts';
import { useSession, useSessionState } from '../../../session/hooks.ts';
import { useLogs } from '../../../addons/logs/panel/use-logs.ts';
import { replayInWorld } from '../../../session/replay-in-world.ts';
import { type OutageAxis, positionOnAxis } from './axis.ts';
import { ObserverRow } from './observer-row.tsx';
import { machineOfFault, type Outage } from './outage-at.ts';
import css from './outage.module.css';
import '../../../addons/logs/texts.ts';

const BARS = 40;
const SECOND = 1_000_000;
const LINES = 5;
const BARS_LEAST = 76;
const LINE_HEIGHT = 16;

interface LogsRowProps {
  readonly outage: Outage;
  readonly axis: OutageAxis;
  readonly widthInPx: number;
  readonly isLarge: boolean;
  readonly spareInPx: number;
}

/** What Elasticsearch has: lines of the machine that is gone, before all others. They end where it went. */
export function LogsRow({ outage, axis, widthInPx, isLarge, spareInPx }: LogsRowProps) {
  const t = useText();
  const us = useSessionState((state) => state.playheadUs);
  const { fault } = outage;
  const machine =
    'machine' in fault || ('part' in fault && fault.part.startsWith('kubelet/')) ? machineOfFault(fault) : '';
  const query = machine === '' ? 'error' : `kubernetes.node.name: ${machine}`;
  const widthUs = axis.toUs - axis.fromUs;
  const stepInUs = Math.max(1, Math.ceil(widthUs / BARS / SECOND)) * SECOND;
  const window = { startUs: axis.fromUs, widthUs, stepInUs };
  const found = useLogs({ query, language: 'kql' }, window).now;
  const all = useLogs({ query: '', language: 'kql' }, window).now;
  const lines = (found?.lines ?? [])
    .filter(({ atUs }) => atUs <= us)
    .slice(0, LINES + Math.floor(spareInPx / LINE_HEIGHT));
  const last = lines[0];
  return (
    <ObserverRow
      subject="logs"
      icon={ScrollText}
      name={t('shell.tab.logs')}
      hint={t('outage.logs.hint')}
      left={
        <>
          {isLarge ? <b className={css.big}>{machine}</b> : <code className={css.query}>{query}</code>}
          {!isLarge && (
            <ol className={css.lines}>
              {lines.map((line) => (
                <li key={`${line.index}/${line.id}`} title={line.message}>
                  <time>{formatDuration(line.atUs)}</time> {line.message}
                </li>
              ))}
            </ol>
          )}
        </>
      }
      right={
        last !== undefined && (
          <p>
            {t('outage.logs.last')}
            <small>{t('outage.at', { time: formatDuration(last.atUs) })}</small>
          </p>
        )
      }
    >
      {found === null || all === null ? (
        <p className={css.nothing}>{t('discover.notRunning')}</p>
      ) : found === undefined || all === undefined ? (
        <p className={css.nothing}>{t('discover.asking')}</p>
      ) : (
        <Bars
          found={found.bars}
          all={all.bars}
          {...{ axis, widthInPx, stepInUs, machine }}
          height={BARS_LEAST + spareInPx}
        />
      )}
    </ObserverRow>
  );
}

interface BarsProps {
  readonly found: readonly number[];
  readonly all: readonly number[];
  readonly axis: OutageAxis;
  readonly widthInPx: number;
  readonly stepInUs: number;
  readonly machine: string;
  readonly height: number;
}

function Bars({ found, all, axis, widthInPx, stepInUs, machine, height: whole }: BarsProps) {
  const t = useText();
  const most = Math.max(1, ...all);
  const xOf = (i: number) => positionOnAxis(axis, axis.fromUs + i * stepInUs) * widthInPx;
  const bars = (counts: readonly number[], look: string) =>
    counts.map((count, i) => {
      const height = (count / most) * (whole - 20);
      return count === 0 ? null : (
        <rect
          key={axis.fromUs + i * stepInUs}
          x={xOf(i) + 0.5}
          width={Math.max(1, xOf(i + 1) - xOf(i) - 1.5)}
          y={whole - height}
          height={height}
          data-look={look}
        />
      );
    });
  const sum = (counts: readonly number[]) => counts.reduce((total, count) => total + count, 0);
  const name = machine === '' ? t('outage.logs.errors') : machine;
  return (
    <figure className={css.bars}>
      <figcaption>
        <i data-look="found" /> {t('outage.logs.found', { name, n: sum(found) })}
        <i data-look="all" /> {t('outage.logs.all', { n: sum(all) })}
      </figcaption>
      <svg width={widthInPx} height={whole} aria-hidden>
        {bars(all, 'all')}
        {bars(found, 'found')}
      </svg>
    </figure>
  );
}

export function NoLogs() {
  const t = useText();
  const session = useSession();
  return (
    <ObserverRow
      subject="logs"
      icon={ScrollText}
      name={t('shell.tab.logs')}
      hint={t('outage.logs.hint')}
      left={null}
      right={null}
    >
      <p className={css.nothing}>
        {t('outage.logs.missing')}
        <Button size="small" icon={PackageOpen} onClick={() => void replayInWorld(session, 'standard+logs')}>
          {t('discover.add')}
        </Button>
      </p>
    </ObserverRow>
  );
}
