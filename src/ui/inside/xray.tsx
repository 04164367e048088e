import { ChevronLeft, X } from 'lucide-react';
import { lazy, Suspense } from 'react';
import type { ViewState } from '../../protocol/view-state.ts';
import type { RosterEntry } from '../../protocol/update.ts';
import { Button, IconButton } from '../kit/button.tsx';
import { type Translate, useText } from '../kit/i18n.ts';
import { PartIcon } from '../kit/part-icon.tsx';
import { Slot } from '../kit/slot.tsx';
import { insideOf } from '../session/canvas.ts';
import { closeOnCanvas, setInside } from '../session/change-canvas.ts';
import {
  useAtPlayhead,
  useViewState,
  useRosterEntry,
  useSession,
  useSessionState,
} from '../session/hooks.ts';
import { Charts } from './charts/charts.tsx';
import { roundPlayhead, formatTimeSpan } from './time-format.ts';
import './etcd/texts.ts';
import { useEtcdClusterSummary } from './etcd/use-cluster-summary.ts';
import { useIsPresenting, XrayBody, XrayFrame } from './frame/frame.tsx';
import { xrayViewOf } from './views.ts';
import css from './xray.module.css';
import './frame/texts.ts';
import { waitingTextOf } from './waiting-text.ts';

/** The inside of one part. */
export function XRay({ part }: { readonly part: string }) {
  return part === RUNTIMES ? (
    <Suspense fallback={<span hidden aria-busy />}>
      <Runtimes />
    </Suspense>
  ) : (
    <PartXray part={part} />
  );
}

/** Used instead of a part id to show the runtime chains of all nodes side by side. */
const RUNTIMES = 'runtimes';
const Runtimes = lazy(async () => ({ default: (await import('./runtimes/runtimes.tsx')).Runtimes }));

/** These views show no state charts of their own. */
const WITH_CHARTS = new Set(['etcd', 'kube-scheduler']);

function PartXray({ part }: { readonly part: string }) {
  const t = useText();
  const entry = useRosterEntry(part);
  const isPresenting = useIsPresenting();
  if (!entry) return null;
  const View = xrayViewOf(entry.kind);
  return (
    <XrayFrame id={part} label={t('xray.title', { part: entry.title })}>
      <Header entry={entry} isPresenting={isPresenting} />
      <XrayBody>
        <Suspense fallback={<span hidden aria-busy />}>
          <View part={part} />
        </Suspense>
        {!isPresenting && WITH_CHARTS.has(entry.kind) && (
          <details className={css.charts}>
            <summary>{t('xray.charts')}</summary>
            <Charts part={part} />
          </details>
        )}
      </XrayBody>
    </XrayFrame>
  );
}

function Header({ entry, isPresenting }: { readonly entry: RosterEntry; readonly isPresenting: boolean }) {
  const t = useText();
  const session = useSession();
  const viewState = useViewState(entry.id);
  const cluster = useEtcdClusterSummary();
  const isPicture = useSessionState((state) => Boolean(insideOf(state)?.picture));
  const close = () => closeOnCanvas(session, 'inside');
  const waiting = viewState && waitingTextOf(viewState);
  const isEtcd = entry.kind === 'etcd';
  const where = entry.kind === 'node-kernel' ? t('xray.kernel.hint') : whereText(t, entry.machine, viewState);
  return (
    <header className={css.head}>
      <Button icon={ChevronLeft} look="fill" onClick={close}>
        {t('xray.map')}
      </Button>
      <PartIcon kind={entry.kind} size={24} coloured />
      <h2 className="type-xray">{isEtcd ? t('xray.etcd.title') : titleOf(t, entry)}</h2>
      <span className={css.where} data-optional={isPresenting && (isEtcd || entry.kind === 'node-kernel')}>
        {isEtcd ? cluster : where}
      </span>
      <Slot name="xray-controls" className={css.controls} />
      {!isPresenting && (
        <>
          {!isPicture && <Neighbour part={entry.id} machine={entry.machine} kind={entry.kind} />}
          {!isEtcd && entry.kind !== 'js-controller' && waiting && (
            <span className={css.waits}>{t.say(waiting)}</span>
          )}
          {!isEtcd && viewState && <NextTimer viewState={viewState} />}
          <IconButton icon={X} className={css.close} label={t('xray.close')} onClick={close} />
        </>
      )}
    </header>
  );
}

function titleOf(t: Translate, { kind, title, machine }: RosterEntry): string {
  if (kind === 'node-kernel') return t('xray.kernel.title', { node: machine });
  return kind === 'kubelet' ? kind : title;
}

/** `on cp-1, holds the lease`. */
function whereText(t: Translate, machine: string, viewState: ViewState | undefined): string {
  const place = machine === '' ? '' : t('xray.on', { place: machine });
  const detail = viewState?.detail;
  if (detail === undefined || !('leader' in detail) || typeof detail.leader !== 'boolean') return place;
  const lease = t(detail.leader ? 'xray.scheduler.holdsLease' : 'xray.scheduler.waitsLease');
  return [place, lease].filter((word) => word !== '').join(', ');
}

const ON_NODES = new Set([
  'kubelet',
  'runtime',
  'node-kernel',
  'kube-proxy',
  'network-agent',
  'dockershim',
  'cri-dockerd',
  'containerd',
  'shim',
  'conmon',
  'runc',
]);

/** The other parts of the same node, one click away: the scene beside the view does not show them. */
function Neighbour({
  part,
  machine,
  kind,
}: {
  readonly part: string;
  readonly machine: string;
  readonly kind: string;
}) {
  const session = useSession();
  const roster = useSessionState((s) => s.roster);
  if (!ON_NODES.has(kind)) return null;
  const here = roster.filter((entry) => entry.machine === machine && entry.id !== part);
  return (
    <span className={css.beside}>
      {here.map((entry) => {
        const name = entry.kind === 'kubelet' ? entry.kind : entry.title;
        return (
          <Button key={entry.id} title={name} onClick={() => setInside(session, { part: entry.id })}>
            <PartIcon kind={entry.kind} size={14} coloured />
            <span>{name}</span>
          </Button>
        );
      })}
    </span>
  );
}

/** What a person waits for: the timer that is due first. */
function NextTimer({ viewState }: { readonly viewState: ViewState }) {
  const t = useText();
  const us = useAtPlayhead((_, now) => roundPlayhead(now, 50_000));
  const next = viewState.timers
    .filter((timer) => timer.dueAtUs >= us)
    .sort((a, b) => a.dueAtUs - b.dueAtUs)[0];
  if (!next) return null;
  const [kind = next.name] = next.name.split(' ');
  const code = `xray.timer.${kind}`;
  const name = t.has(code) ? t.say({ code }) : next.name;
  return (
    <span className={css.timer}>
      {t('xray.nextTimer', { name, left: formatTimeSpan(next.dueAtUs - us) })}
    </span>
  );
}
