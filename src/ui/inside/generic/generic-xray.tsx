import { type ComponentType, Suspense } from 'react';
import type { ViewStateDetail } from '../../../protocol/view-state.ts';
import { useText } from '../../kit/i18n.ts';
import { useViewState } from '../../session/hooks.ts';
import { Charts } from '../charts/charts.tsx';
import { ResponseCounts } from './response-counts.tsx';
import { Apiserver, WatchCache } from './apiserver.tsx';
import { Controllers } from './controllers.tsx';
import css from './generic-xray.module.css';
import { KubeProxy } from './kube-proxy.tsx';
import { Kubectl } from './kubectl.tsx';
import { Kubelet } from './kubelet.tsx';
import { LoadBalancer } from './load-balancer.tsx';
import { Process } from './process.tsx';
import { Runtime } from './runtime.tsx';
import { StatusCard } from './status-card.tsx';
import { fromAddons } from '../../widgets/addon-registry.ts';

/** A part from its face alone: at the left what it waits for, its timers and numbers; beside it what is in it, and its charts. */
export function GenericXray({ part }: { readonly part: string }) {
  const t = useText();
  const viewState = useViewState(part);
  if (!viewState) return <p className="t3">{t('xray.stopped')}</p>;
  return (
    <div className={css.whole}>
      <div className={css.side}>
        <StatusCard viewState={viewState} />
        {viewState.detail.kind === 'kube-apiserver' && <WatchCache detail={viewState.detail} />}
      </div>
      <div className={css.main}>
        {viewState.kind === 'kube-proxy' && <KubeProxy part={part} />}
        <Lists part={part} detail={viewState.detail} />
        <Charts part={part} />
      </div>
    </div>
  );
}

/** The queues, caches and tables of the parts that have no picture of their own. */
function Lists({ part, detail }: { readonly part: string; readonly detail: ViewStateDetail }) {
  switch (detail.kind) {
    case 'kube-apiserver':
      return <Apiserver detail={detail} />;
    case 'load-balancer':
      return <LoadBalancer detail={detail} />;
    case 'kube-controller-manager':
      return <Controllers detail={detail} />;
    case 'kubelet':
      return <Kubelet detail={detail} />;
    case 'runtime':
      return <Runtime detail={detail} />;
    case 'kubectl':
      return <Kubectl detail={detail} />;
    case 'process':
      return <Process part={part} detail={detail} />;
    case 'clients':
      return <ResponseCounts answers={detail.answers} />;
    default:
      return <AddonCards detail={detail} />;
  }
}

interface AddonCardsProps {
  readonly detail: ViewStateDetail;
}

function AddonCards({ detail }: AddonCardsProps) {
  // The table is keyed by the detail's kind, so the component found takes this detail.
  const [Cards] = fromAddons(
    ({ xrayCards }) => xrayCards?.[detail.kind] as ComponentType<AddonCardsProps> | undefined,
  );
  return Cards === undefined ? null : (
    <Suspense fallback={<span hidden aria-busy />}>
      <Cards detail={detail} />
    </Suspense>
  );
}
