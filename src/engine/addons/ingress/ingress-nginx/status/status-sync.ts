/**
 * Rounds that write the controller's addresses to the status of Ingresses: it reads its own Pods, then their
 * nodes, then reads and updates each Ingress whose status differs. Models internal/ingress/status/status.go.
 */
import type { Ingress } from '../../../../../kube/types/network.ts';
import type { Node } from '../../../../../kube/types/node.ts';
import type { Pod } from '../../../../../kube/types/pod.ts';
import type { BalancerIngress, Service } from '../../../../../kube/types/service.ts';
import { listReason } from '../../../../client-go/reasons.ts';
import type { Context } from '../../../../sim/part.ts';
import {
  type ClientEvent,
  type ClientState,
  type Purpose,
  request,
  type RequestSpec,
} from '../../../../client-go/client.ts';
import {
  addressesOfNode,
  addressesOfService,
  hasStatusAddresses,
  isRunningAndReady,
  toBalancerIngresses,
} from './addresses.ts';
import type { Reporting, ReportingEnv } from './types.ts';

const FOR = 'reporting';
/** Labels that differ between Pods of one Deployment. */
const OF_ONE_TEMPLATE = ['pod-template-hash', 'controller-revision-hash', 'pod-template-generation'];

export function withClient({ recorder, pod, round, places }: Reporting, client: ClientState): Reporting {
  return { client, recorder, pod, round, places };
}

/** `step` comes back with the answer. */
export function send(
  reporting: Reporting,
  spec: Omit<RequestSpec, 'purpose'>,
  step: string,
  context: Context,
): Reporting {
  const purpose = { for: FOR, step, round: reporting.round?.id };
  return withClient(reporting, request(reporting.client, context, { ...spec, purpose }));
}

const selectorOf = ({ metadata: { labels = {} } }: Pod, leavesOut: readonly string[]): string =>
  Object.entries(labels)
    .filter(([name]) => !leavesOut.includes(name))
    .map(([name, value]) => `${name}=${value}`)
    .sort()
    .join();

/** Begins a round; one that is under way is left alone, unless this is the last. */
export function beginRound(
  reporting: Reporting,
  { flags, namespace, ingresses }: ReportingEnv,
  isLeaving: boolean,
  context: Context,
): Reporting {
  const { pod, round } = reporting;
  if (pod === null || (round !== null && !isLeaving)) return reporting;
  const begun = {
    ...reporting,
    round: { id: reporting.client.nextId, isLeaving, waitsFor: 1, addresses: [] },
  };
  if (!isLeaving && flags.publishStatusAddress !== '')
    return write(begun, ingresses(), toBalancerIngresses(flags.publishStatusAddress.split(/,\s*/)), context);
  if (!isLeaving && flags.publishService !== '') {
    const [home = '', name = ''] = flags.publishService.split('/');
    return send(
      begun,
      { method: 'GET', path: `/api/v1/namespaces/${home}/services/${name}` },
      'service',
      context,
    );
  }
  const selector = selectorOf(pod, isLeaving ? OF_ONE_TEMPLATE : []);
  const path = `/api/v1/namespaces/${namespace}/pods`;
  return send(begun, { method: 'GET', path, query: [['labelSelector', selector]] }, 'pods', context);
}

const ingressPath = ({ metadata: { namespace, name } }: Ingress) =>
  `/apis/networking.k8s.io/v1/namespaces/${namespace}/ingresses/${name}`;
const subjectOf = ({ metadata: { namespace, name } }: Ingress) =>
  `ingresses.networking.k8s.io/${namespace}/${name}`;

/** Asks for every Ingress that has other addresses; without any the round is over. */
function write(
  reporting: Reporting,
  ingresses: readonly Ingress[],
  places: readonly BalancerIngress[],
  context: Context,
): Reporting {
  const { round } = reporting;
  const stale = ingresses.filter((ingress) => !hasStatusAddresses(ingress, places));
  if (round === null || stale.length === 0) return { ...reporting, round: null, places };
  let now: Reporting = { ...reporting, round: { ...round, waitsFor: stale.length }, places };
  for (const ingress of stale) {
    const spec: RequestSpec = {
      method: 'GET',
      path: ingressPath(ingress),
      purpose: { for: FOR, step: 'read', round: round.id, places },
      subject: subjectOf(ingress),
    };
    now = withClient(now, request(now.client, context, spec));
  }
  return now;
}

/** One of the requests of a round is over. */
function settled(reporting: Reporting): Reporting {
  const { round } = reporting;
  if (round === null) return reporting;
  return { ...reporting, round: round.waitsFor > 1 ? { ...round, waitsFor: round.waitsFor - 1 } : null };
}

function onPods(
  reporting: Reporting,
  place: ReportingEnv,
  pods: readonly Pod[],
  context: Context,
): Reporting {
  const { round } = reporting;
  if (round === null) return reporting;
  if (round.isLeaving) {
    // Whoever goes on will write its own addresses.
    if (pods.length > 1) return { ...reporting, round: null };
    return write(reporting, place.ingresses(), [], context);
  }
  const nodes = [...new Set(pods.filter(isRunningAndReady).flatMap(({ spec }) => spec.nodeName ?? []))];
  if (nodes.length === 0) return write(reporting, place.ingresses(), [], context);
  const asking: Reporting = { ...reporting, round: { ...round, waitsFor: nodes.length } };
  return nodes.reduce(
    (now, node) => send(now, { method: 'GET', path: `/api/v1/nodes/${node}` }, 'node', context),
    asking,
  );
}

function onNode(reporting: Reporting, place: ReportingEnv, node: Node | null, context: Context): Reporting {
  const { round } = reporting;
  if (round === null) return reporting;
  const more = node === null ? [] : addressesOfNode(node, place.flags.reportsInternalAddress);
  const addresses = [...round.addresses, ...more];
  if (round.waitsFor > 1)
    return { ...reporting, round: { ...round, addresses, waitsFor: round.waitsFor - 1 } };
  return write(reporting, place.ingresses(), toBalancerIngresses(addresses), context);
}

/** The Ingress as it is now gets the addresses. */
function onIngress(
  reporting: Reporting,
  place: ReportingEnv,
  ingress: Ingress,
  purpose: Purpose,
  context: Context,
): Reporting {
  const places = purpose['places'] as readonly BalancerIngress[];
  const { namespace = '', name = '' } = ingress.metadata;
  place.say(
    `"updating Ingress status" namespace="${namespace}" ingress="${name}" newValue=${JSON.stringify(places)}`,
  );
  const body: Ingress = { ...ingress, status: { ...ingress.status, loadBalancer: { ingress: places } } };
  const path = `${ingressPath(ingress)}/status`;
  const subject = subjectOf(ingress);
  const entries = (all: readonly BalancerIngress[] = []) =>
    all.map(({ hostname, ip }) => ({ name: hostname ?? ip ?? '' }));
  const reason = listReason(
    'address',
    subject,
    entries(places),
    entries(ingress.status?.loadBalancer?.ingress),
  );
  return send(reporting, { method: 'PUT', path, body, subject, reason }, 'written', context);
}

/** What an answer to one of a round's requests leads to. */
export function continueRound(
  reporting: Reporting,
  place: ReportingEnv,
  { purpose, response }: Extract<ClientEvent, { kind: 'answer' }>,
  context: Context,
): Reporting {
  if (purpose['round'] !== reporting.round?.id) return reporting;
  const { body } = response;
  const isGood = response.code < 300;
  const over: Reporting = { ...reporting, round: null };
  switch (purpose['step']) {
    case 'pods':
      return isGood
        ? onPods(reporting, place, (body as { readonly items: readonly Pod[] }).items, context)
        : over;
    case 'service':
      return isGood
        ? write(
            reporting,
            place.ingresses(),
            toBalancerIngresses(addressesOfService(body as Service)),
            context,
          )
        : over;
    case 'node':
      return onNode(reporting, place, isGood ? (body as Node) : null, context);
    case 'read':
      return isGood ? onIngress(reporting, place, body as Ingress, purpose, context) : settled(reporting);
    default:
      return settled(reporting);
  }
}
