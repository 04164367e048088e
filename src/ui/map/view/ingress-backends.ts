/** The Services that an ingress controller forwards requests to, with their response counts. */
import type { TraceWindow } from '../../trace/trace-window.ts';
import { responseCountOfPod } from '../../trace/traffic/responses.ts';
import { endpointsAt, servicesAt } from '../../trace/traffic/services.ts';
import { ingressRoutesOf } from './ingress-routes.ts';

/** A Service that an ingress controller sends requests on to. */
export interface IngressBackendView {
  readonly key: string;
  readonly name: string;
  readonly answers: number;
}

/** True for a Pod that answers nothing itself: it sends requests on, as an ingress controller does. */
export function isProxyPod(trace: TraceWindow, us: number, pod: string): boolean {
  const programs = trace.dynamicComponents.inPod(pod, us);
  return (
    programs.length > 0 && programs.every((part) => trace.viewStateAt(part, us)?.title === 'ingress-nginx')
  );
}

/** To whom Ingresses send requests, and how many were answered there. */
export function ingressBackendViews(trace: TraceWindow, us: number): readonly IngressBackendView[] {
  const named = new Set(
    trace.objectsAt(us, 'ingresses').flatMap(({ key, object }) => {
      const namespace = key.split('/')[1] ?? '';
      return ingressRoutesOf(object).map(({ service }) => `services/${namespace}/${service}`);
    }),
  );
  return servicesAt(trace, us)
    .filter(({ key }) => named.has(key))
    .map((service) => ({
      key: service.key,
      name: service.name,
      answers: endpointsAt(trace, us, service).reduce(
        (sum, { pod }) => sum + responseCountOfPod(trace, pod, us),
        0,
      ),
    }));
}
