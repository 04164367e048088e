/** Reads the pictures of the add-ons, other than the log pipeline. */
import type { Pod } from '../../../kube/types/pod.ts';
import type { Service } from '../../../kube/types/service.ts';
import { evidenceAt } from '../../trace/evidence-at.ts';
import { lastMessage } from '../../trace/connections.ts';
import { observed, observedAll, stateOf, stored } from '../../../protocol/evidence.ts';
import { etcdCallOf, watchEventOf } from '../../cluster-model/objects/write-messages.ts';
import { arrowsOf, checksOf, storingOf } from './citations.ts';
import { BROWSER } from '../../cluster-model/components/topology.ts';
import { viewStateDetailOf } from '../../cluster-model/components/view-state-detail.ts';
import { elide } from '../../diagram/measure-text.ts';
import { keepTop } from '../../forms/parts/fold.ts';
import { clusterAt } from '../../replay/parts/places.ts';
import { type ProxiedClick, proxiedClickAt } from '../../trace/api-requests/dashboard-click.ts';
import {
  cardOfPart,
  deliveriesAfter,
  deliveryOf,
  lastSegmentOf,
  nextHop,
  responseTo,
  SECOND_IN_US,
} from '../../trace/hop-search.ts';
import { lookupAt } from '../../trace/traffic/dns-lookup.ts';
import { federationPoseOf } from '../federation-layout.ts';
import { federationStoryline } from '../storylines/federation.ts';
import { scrapeStoryline } from '../storylines/metrics.ts';
import { deliveredResponseOf, requestStoryline } from '../storylines/requests.ts';
import { lookupPicture } from '../tour-pictures/coredns.ts';
import { clickPicture } from '../tour-pictures/dashboard.ts';
import { routingPicture } from '../tour-pictures/ingress.ts';
import { divisionPicture } from '../tour-pictures/karmada.ts';
import { usagePicture } from '../tour-pictures/metrics-server.ts';
import { type Picture, tourPodOf } from '../tour-pictures/parts.ts';
import { scrapePicture } from '../tour-pictures/prometheus.ts';
import { appPodsOf, neighboursOf, NODES_MAX, otherPodsOn, SETTLED_IN_US, type Source } from './source.ts';

const RECORDS_MAX = 3;
const RULES_MAX = 2;
const BACKENDS_MAX = 3;
const BARS_MAX = 2;
const SCRAPE_ANNOTATION = 'prometheus.io/scrape';

const partOf = ({ trace, us }: Source, kind: string): string =>
  trace.dynamicComponents.presentAt(us).find((part) => part.kind === kind)?.id ?? '';

const lookupStepOf = ({ trace, us }: Source) =>
  requestStoryline(trace, us - SETTLED_IN_US, us).find(({ id }) => id === 'lookup');

/** The browser's request reaches the Dashboard, which sends it on to kube-apiserver. */
function proxiedOf(source: Source, request: ProxiedClick) {
  const { trace, us } = source;
  const part = partOf(source, 'dashboard');
  const call = nextHop(
    trace,
    request,
    us,
    ({ from, to, verb }) => from === part && to === request.apiserver && verb === request.method,
  );
  const arrival = call && trace.hopById(call.cause);
  const click = arrival && deliveryOf(trace, arrival);
  const checks = checksOf(trace, call);
  const response = call && responseTo(trace, call, us);
  const show = click && deliveredResponseOf(trace, click, us);
  const arrows = arrowsOf({ click, call, checks: checks?.phase, response, show });
  if (!arrows || !checks || !response || !show) return undefined;
  const reading = observedAll([etcdCallOf(trace, call, 'Range')]);
  return { arrows, access: checks.access, reading, listedUs: response.atUs, shownUs: show.dueAtUs };
}

/** The picture shows the cluster as the response lists it, before a watch has changed the table. */
export function readClick(source: Source): Picture | undefined {
  const { trace, us } = source;
  const request = proxiedClickAt(trace, us);
  const proxied = request && proxiedOf(source, request);
  if (!request || !proxied) return undefined;
  const cluster = clusterAt(trace, proxied.listedUs);
  const page = viewStateDetailOf(trace.viewStateAt(BROWSER, proxied.shownUs), 'browser')?.page;
  const pod = cluster.index.get<Pod>(cardOfPart(partOf(source, 'dashboard')));
  if (page === undefined || pod === undefined) return undefined;
  const rows = (page.view?.rows ?? []).flatMap(({ on }) => {
    const listed = cluster.index.get<Pod>(on) ?? cluster.index.get<Pod>(`pods/${on}`);
    return listed ? { ...tourPodOf(listed, cluster), phase: listed.status?.phase ?? '' } : [];
  });
  const dashboard = tourPodOf(pod, cluster);
  const user = page.user.split(':').at(-1) ?? '';
  return clickPicture({
    ...proxied,
    request,
    user,
    rows,
    dashboard,
    neighbours: neighboursOf(dashboard, cluster),
  });
}

/** Undefined unless the latest lookup has found a Service. */
export function readLookup(source: Source): Picture | undefined {
  const [{ trace }, step] = [source, lookupStepOf(source)];
  if (step === undefined) return undefined;
  const atUs = step.atUs + SECOND_IN_US / 2;
  const [lookup, cluster] = [lookupAt(trace, atUs, step.stops[0] ?? ''), clusterAt(trace, atUs)];
  const found = lookup?.rungs.find(({ outcome }) => outcome === 'found');
  const [client, answer] = [cluster.index.get<Pod>(lookup?.pod ?? ''), found?.query?.records?.[0]];
  if (!lookup || found === undefined || client === undefined || answer === undefined) return undefined;
  const rankOf = (key: string) =>
    Number(key === found.service) + Number(key.includes(`/${client.metadata.namespace}/`));
  const records = keepTop(cluster.index.list<Service>('services'), RECORDS_MAX, ({ key }) => rankOf(key)).map(
    ({ key, object }) => ({
      key,
      evidence: stored(key, object),
      name: elide(object.metadata.name ?? '', 12),
      colour: cluster.colourOf(object),
      domain: `.${object.metadata.namespace}.svc.cluster.local`,
      address: object.spec.clusterIP ?? '',
      isFound: key === found.service,
    }),
  );
  const pod = tourPodOf(client, cluster);
  const arrows = arrowsOf({
    watch: watchEventOf(trace, step.hop.to, found.service, step.atUs),
    query: step.hop,
    answer: step.response,
  });
  return (
    arrows &&
    lookupPicture({
      arrows,
      storing: storingOf(trace, found.service, atUs),
      pod,
      records,
      answer,
      query: elide(lookup.name, 12),
      neighbours: neighboursOf(pod, cluster),
    })
  );
}

/** The request is the one that the map shows, and whose lookup the tour has just shown. */
export function readRouting(source: Source): Picture | undefined {
  const [{ trace }, us] = [source, lookupStepOf(source)?.atUs ?? source.us];
  const part = partOf(source, 'ingress');
  const { rules = [], latest } = viewStateDetailOf(trace.viewStateAt(part, us), 'ingress') ?? {};
  if (!latest) return undefined;
  const all = appPodsOf(clusterAt(trace, us));
  const routes = keepTop(rules, RULES_MAX, ({ id }) => Number(id === latest.rule)).map((rule) => {
    const backend = rule.backends.find(({ name }) => name === latest.backend) ?? rule.backends[0];
    const pods = all
      .filter(({ address }) => backend?.addresses.includes(address))
      .toSorted((a, b) => Number(a.address === latest.address) - Number(b.address === latest.address));
    return {
      rule,
      evidence: stateOf(part, us),
      isChosen: rule.id === latest.rule,
      pods: pods.slice(-BACKENDS_MAX),
      service: lastSegmentOf(backend?.service ?? ''),
    };
  });
  const ingress = rules.find(({ id }) => id === latest.rule)?.source ?? '';
  const request = trace.byExchange(latest.exchange).findLast(({ to, atUs }) => to === part && atUs <= us);
  const arrows = arrowsOf({
    request,
    proxy:
      request &&
      deliveriesAfter(trace, request, source.us).find(
        ({ from, verb }) => from === part && verb === latest.method,
      ),
    watch: watchEventOf(trace, part, ingress, us),
  });
  return (
    arrows &&
    routingPicture(
      routes.toSorted((a, b) => Number(a.isChosen) - Number(b.isChosen)),
      latest,
      evidenceAt(trace, ingress, us),
      arrows,
    )
  );
}

export function readUsage(source: Source): Picture | undefined {
  const { trace, us } = source;
  const part = partOf(source, 'metrics-server');
  const detail = viewStateDetailOf(trace.viewStateAt(part, us), 'metrics-server');
  const cluster = clusterAt(trace, us);
  const measured = appPodsOf(cluster).flatMap((pod) => {
    const milliCpu = detail?.milliCpu[pod.key.replace(/^pods\//, '')];
    return milliCpu === undefined ? [] : { ...pod, milliCpu };
  });
  const usages = [...new Set(measured.map(({ node }) => node))].slice(0, NODES_MAX).flatMap((node) => {
    const poll = lastMessage(
      trace,
      { from: [part], to: [`kubelet/${node}`], test: ({ role }) => role === 'request' },
      us,
    );
    const pods = keepTop(
      measured.filter((pod) => pod.node === node),
      BARS_MAX,
      ({ milliCpu }) => milliCpu,
    );
    const rest = otherPodsOn(node, cluster, pods);
    return poll ? { node, pods, rest, poll: observed(poll), evidence: stateOf(part, us) } : [];
  });
  return usages.length > 0 ? usagePicture(usages) : undefined;
}

export function readScrape({ trace, us }: Source): Picture | undefined {
  const steps = scrapeStoryline(trace, us - SECOND_IN_US, us);
  const series = steps.map(({ corner }) => corner).find((corner) => corner?.kind === 'series');
  const cluster = clusterAt(trace, us);
  const target = cluster.index.get<Pod>(steps.flatMap(({ pinned = [] }) => pinned)[0] ?? '');
  if (series === undefined || target === undefined) return undefined;
  const [pod, value] = [tourPodOf(target, cluster), target.metadata.annotations?.[SCRAPE_ANNOTATION]];
  const annotation = value === undefined ? undefined : ([SCRAPE_ANNOTATION, value] as const);
  const scrape = steps.find(({ id }) => id === 'scrape');
  const arrows = arrowsOf({
    watch: scrape && watchEventOf(trace, scrape.hop.from, pod.key, scrape.atUs),
    scrape: scrape?.hop,
    sample: scrape?.response,
  });
  const storing = storingOf(trace, pod.key, us);
  return (
    arrows &&
    scrapePicture({ arrows, storing, series, pod, annotation, neighbours: neighboursOf(pod, cluster) })
  );
}

export function readDivision({ federation: source, t }: Source): Picture | undefined {
  if (source === undefined) return undefined;
  const steps = federationStoryline(source.federation.names.slice(1))(source.trace, source.us, source.us);
  const pose = federationPoseOf(source, steps, steps.length, '', t);
  return pose && divisionPicture(pose);
}
