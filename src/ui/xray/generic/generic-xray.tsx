import type { ViewStateDetail } from '../../../protocol/view-state.ts';
import { useText } from '../../kit/i18n.ts';
import { useViewState } from '../../session/hooks.ts';
import { Charts } from '../charts/charts.tsx';
import { LogAgent } from '../../addons/logs/pipeline/log-agent.tsx';
import { Logstash } from '../../addons/logs/pipeline/logstash.tsx';
import { ResponseCounts } from './response-counts.tsx';
import { Apiserver, WatchCache } from './apiserver.tsx';
import { Controllers } from './controllers.tsx';
import css from './generic-xray.module.css';
import { Karmada, KarmadaScheduler } from './karmada.tsx';
import { KubeProxy } from './kube-proxy.tsx';
import { Kubectl } from './kubectl.tsx';
import { Kubelet } from './kubelet.tsx';
import { LoadBalancer } from './load-balancer.tsx';
import { Process } from './process.tsx';
import { Runtime } from './runtime.tsx';
import { StatusCard } from './status-card.tsx';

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
    case 'karmada-controller-manager':
      return <Karmada detail={detail} />;
    case 'karmada-scheduler':
      return <KarmadaScheduler detail={detail} />;
    case 'clients':
      return <ResponseCounts answers={detail.answers} />;
    case 'log-agent':
      return <LogAgent detail={detail} />;
    case 'logstash':
      return <Logstash detail={detail} />;
    default:
      return null;
  }
}
