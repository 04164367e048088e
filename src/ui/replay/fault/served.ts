/** What still works while the control plane is out: the app's Pods, and the Service that leads to them. */
import type { App } from '../../../kube/relations/app.ts';
import type { Service } from '../../../kube/types/service.ts';
import { type Caption, countOf, fact } from '../../../protocol/cited-text.ts';
import { allOf } from '../../../protocol/evidence.ts';
import type { Translate } from '../../kit/i18n.ts';
import { podId } from '../../shapes/things/pod.ts';
import { evidenceAt } from '../../trace/evidence-at.ts';
import { appStateOf } from './app.ts';
import type { PlaneNeed } from '../parts/health.ts';
import type { Impact } from './impact.ts';
import { type Incident, shownNodesOf } from './incident.ts';
import { servicesAt } from './node/site.ts';
import { userRequestsOf } from './observed.ts';
import { clientCommandOf, predicted } from './predicted.ts';
import { caption } from './texts.ts';
import { type Flow, SERVICE, type ServedBy, USERS } from './view.ts';

export interface Served extends Caption {
  readonly service: ServedBy | undefined;
  readonly flows: readonly Flow[];
}

const NO_TRAFFIC: Pick<Served, 'service' | 'flows'> = { service: undefined, flows: [] };

/** One request to a ready endpoint on each node: a real one, or else one that would still arrive. */
function trafficOf(
  incident: Incident,
  { us, outages }: Impact,
  app: App,
  t: Translate,
): Pick<Served, 'service' | 'flows'> {
  const { trace } = incident;
  const { running } = appStateOf(trace, us, app);
  const runs = (wanted: string) => running.some(({ key }) => key === wanted);
  // An endpoint that is listed but dead would fail its share of the requests.
  const slice = servicesAt(trace, us).find(({ ready }) => ready.length > 0 && ready.every(runs));
  const record = trace.objectAt(`services/${app.namespace}/${slice?.name}`, us)?.object as
    | Service
    | undefined;
  if (slice === undefined || record === undefined) return NO_TRAFFIC;
  const endpoints = running.filter(({ key }) => slice.ready.includes(key));
  const requests = userRequestsOf(incident, us).filter(({ key }) => slice.ready.includes(key));
  // A NetworkPolicy may drop the request, so nothing is predicted beside one.
  const hasPolicy = trace.objectsAt(us, `networkpolicies.networking.k8s.io/${app.namespace}/`).length > 0;
  const test = clientCommandOf(`nc -zv -w 5 ${slice.name}.${app.namespace} ${record.spec?.ports?.[0]?.port}`);
  const flows = shownNodesOf(incident, us)
    .filter((node) => outages.every((outage) => outage.node !== node))
    .flatMap((node) => {
      const here = endpoints.filter(({ object }) => object.spec.nodeName === node);
      const real = requests.findLast(({ key }) => here.some((pod) => pod.key === key));
      if (real) return [{ ...real, verb: t('replay.fault.request') }];
      if (requests.length > 0 || hasPolicy) return [];
      return here.slice(0, 1).map(({ key, evidence }) => ({
        key,
        verb: t('replay.fault.arrive.would'),
        evidence: predicted(incident, us, test, evidence, evidenceAt(trace, slice.key, us)),
      }));
    })
    .map(({ key, ...flow }): Flow => ({ ...flow, stops: [SERVICE, podId(key)], fate: 'confirmed' }));
  const [first] = flows;
  if (first === undefined) return NO_TRAFFIC;
  const verb = t(requests.length > 0 ? 'replay.fault.request' : 'replay.fault.send.would');
  const isExternal = requests.length > 0 || /^(?:NodePort|LoadBalancer)$/.test(record.spec?.type ?? '');
  return {
    service: { key: slice.key, name: slice.name, isExternal },
    flows: [{ ...first, stops: [USERS, SERVICE], verb }, ...flows],
  };
}

/** Undefined if none of the app's Pods is running. */
export function servedOf(
  incident: Incident,
  impact: Impact,
  need: PlaneNeed,
  app: App,
  t: Translate,
): Served | undefined {
  const [first, ...others] = appStateOf(incident.trace, impact.us, app).running.map(
    ({ evidence }) => evidence,
  );
  if (first === undefined) return undefined;
  // Nobody expects requests to pass the scheduler or the controllers.
  const isInDoubt = need === 'api' || need === 'store';
  const { service, flows } = isInDoubt ? trafficOf(incident, impact, app, t) : NO_TRAFFIC;
  const variables = {
    app: fact(app.name, allOf(first, ...others)),
    n: countOf([first, ...others]),
    ...(service && { service: fact(service.name, evidenceAt(incident.trace, service.key, impact.us)) }),
  };
  return { ...caption(service ? 'served' : 'running', `${need}.running`, variables), service, flows };
}
