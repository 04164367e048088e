/** The responses to client requests, counted by status code and by Pod. */
import { ingressBackendViews, isProxyPod } from '../../cluster-model/traffic/ingress-backends.ts';
import { useText } from '../../kit/i18n.ts';
import { useThrottledAtPlayhead } from '../../session/hooks.ts';
import { responseCountOfPod, clientsAt } from '../../trace/traffic/responses.ts';
import { serviceForAddress, endpointsAt, servicesAt } from '../../trace/traffic/services.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import css from './traffic.module.css';

/** What came back, until the instant shown; after a stop what had come until then. */
function lastInstant(trace: TraceWindow, us: number): number {
  const clients = clientsAt(trace, us);
  return clients !== null && clients.perSecond === 0 ? trace.traffic.sinceUs(us) - 1 : us;
}

function byPod(trace: TraceWindow, us: number) {
  const atUs = lastInstant(trace, us);
  const service = serviceForAddress(servicesAt(trace, atUs), clientsAt(trace, atUs)?.url ?? '');
  if (service === undefined) return [];
  const endpoints = endpointsAt(trace, atUs, service);
  // An ingress controller answers nothing itself.
  if (endpoints.some(({ pod }) => isProxyPod(trace, atUs, pod)))
    return ingressBackendViews(trace, atUs).map(({ name, answers }) => ({
      name: `Service ${name}`,
      count: answers,
    }));
  return endpoints.map(({ name, pod }) => ({ name, count: responseCountOfPod(trace, pod, atUs) }));
}

/** Answers by code and by Pod. */
export function ResponseCounts() {
  const t = useText();
  const clients = useThrottledAtPlayhead((trace, us) => clientsAt(trace, lastInstant(trace, us)));
  const pods = useThrottledAtPlayhead(byPod);
  if (clients === null || clients.sent === 0) return null;
  return (
    <div className={css.answers}>
      <table>
        <caption>{t('traffic.answers')}</caption>
        <tbody>
          {clients.answers.map(({ code, count }) => (
            <Line key={code} name={code} count={count} />
          ))}
        </tbody>
      </table>
      <table>
        <caption>{t('traffic.answers.pod')}</caption>
        <tbody>
          {pods.map(({ name, count }) => (
            <Line key={name} name={name} count={count} />
          ))}
        </tbody>
      </table>
    </div>
  );
}

function Line({ name, count }: { readonly name: string; readonly count: number }) {
  return (
    <tr>
      <th scope="row">{name}</th>
      <td className="numbers">{count.toLocaleString('en')}</td>
    </tr>
  );
}
