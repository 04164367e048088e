import { ChevronLeft, X } from 'lucide-react';
import { lazy, Suspense } from 'react';
import type { ViewState } from '../../protocol/view-state.ts';
import type { RosterEntry } from '../../protocol/update.ts';
import { Button, IconButton } from '../kit/button.tsx';
import { type Translate, useText } from '../kit/i18n.ts';
import { partDisplayName } from '../kit/part-display-name.ts';
import { PartIcon } from '../kit/part-icon.tsx';
import {
  useAtPlayhead,
  useViewState,
  useRosterEntry,
  useSession,
  useSessionState,
} from '../session/hooks.ts';
import { Charts } from './charts/charts.tsx';
import { roundPlayhead, formatTimeSpan } from './time-format.ts';
import { EtcdXray } from './etcd/etcd-xray.tsx';
import { useEtcdClusterSummary } from './etcd/use-cluster-summary.ts';
import { GenericXray } from './generic/generic-xray.tsx';
import { KernelXray } from './node-kernel/kernel-xray.tsx';
import { SchedulerXray } from './scheduler/scheduler-xray.tsx';
import { Strip } from './strip/strip.tsx';
import css from './xray.module.css';
import { fromAddons } from '../widgets/addon-registry.ts';

/** The inside of one part, in place of the map: the strip keeps the map's order, Esc and the button lead back. */
export function XRay({ part }: { readonly part: string }) {
  return part === RUNTIMES ? (
    <Suspense fallback={null}>
      <Runtimes />
    </Suspense>
  ) : (
    <PartXray part={part} />
  );
}

/** In the place of a part's id: the ways from all kubelets to their containers, side by side. */
const RUNTIMES = 'runtimes';
const Runtimes = lazy(async () => ({ default: (await import('./runtimes/runtimes.tsx')).Runtimes }));

function PartXray({ part }: { readonly part: string }) {
  const t = useText();
  const session = useSession();
  const entry = useRosterEntry(part);
  const viewState = useViewState(part);
  const close = () => session.set({ xray: null });
  const cluster = useEtcdClusterSummary();
  if (!entry) return null;
  const etcd = entry.kind === 'etcd';
  const bespoke = etcd || entry.kind === 'kube-scheduler';
  const [AddonXray] = fromAddons(({ xrays }) => xrays?.[entry.kind]);
  return (
    <section className={css.whole} aria-label={t('xray.title', { part: entry.title })} data-xray={part}>
      <Strip part={part} />
      <header className={css.head}>
        <Button icon={ChevronLeft} look="fill" onClick={close}>
          {t('xray.map')}
        </Button>
        <PartIcon kind={entry.kind} size={24} coloured />
        <h2 className="type-xray">{etcd ? t('xray.etcd.title') : titleOf(t, entry)}</h2>
        <span className={css.where}>
          {etcd
            ? cluster
            : entry.kind === 'node-kernel'
              ? t('xray.kernel.hint')
              : whereText(t, entry.machine, viewState)}
        </span>
        <Neighbour part={part} machine={entry.machine} kind={entry.kind} />
        <span className={css.waits}>{!etcd && viewState?.waitingFor ? t.say(viewState.waitingFor) : ''}</span>
        {!etcd && viewState && <NextTimer viewState={viewState} />}
        <IconButton icon={X} label={t('xray.close')} onClick={close} />
      </header>
      <div className={css.body}>
        {etcd ? (
          <EtcdXray />
        ) : entry.kind === 'kube-scheduler' ? (
          <SchedulerXray part={part} />
        ) : entry.kind === 'node-kernel' ? (
          <KernelXray part={part} />
        ) : AddonXray !== undefined ? (
          <Suspense fallback={null}>
            <AddonXray part={part} />
          </Suspense>
        ) : (
          <GenericXray part={part} />
        )}
        {bespoke && (
          <details className={css.charts}>
            <summary>{t('xray.charts')}</summary>
            <Charts part={part} />
          </details>
        )}
      </div>
    </section>
  );
}

function titleOf(t: Translate, { kind, title, machine }: RosterEntry): string {
  if (kind === 'node-kernel') return t('xray.kernel.title', { node: machine });
  return kind === 'kubelet' ? kind : partDisplayName(title);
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

/** The other parts of the same node, one click away: the strip has one box for all. */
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
          <Button key={entry.id} title={name} onClick={() => session.set({ xray: entry.id })}>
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
