/** Explains a connection that NetworkPolicies block. */
import { peersOf } from '../../../kube/api/network-policy.ts';
import type { LabelSelector } from '../../../kube/json/value.ts';
import { formatLabels, formatLabelSelector, type Labels } from '../../../kube/notation/labels.ts';
import { podLabelsOf } from '../../../kube/relations/workloads.ts';
import type { NetworkPolicyPeer, NetworkPolicyRule } from '../../../kube/types/network.ts';
import type { Fix, RootCause } from '../../chain.ts';
import { linkAt, setField } from '../../findings.ts';
import { codeList, kubectl, nameOf, namespaceOf, run, titleOf } from '../../objects.ts';
import { podSourceOf } from '../../pod-source.ts';
import { relationsFrom } from '../../relations.ts';
import type { Finding } from '../../rule.ts';
import type { Snapshot } from '../../snapshot.ts';
import { text } from '../../texts.ts';
import {
  type Blocked,
  type Connection,
  type KeyedPolicy,
  type Peer,
  sidesThatBlock,
} from './policy-verdict.ts';

const DNS_PORT = 53;

const selectorText = (selector: LabelSelector | undefined): string =>
  formatLabelSelector(selector ?? {}).replace('<none>', '{}');

function peerText({ ipBlock, namespaceSelector, podSelector }: NetworkPolicyPeer): string {
  if (ipBlock !== undefined)
    return `ipBlock: ${ipBlock.cidr}${ipBlock.except?.length ? ` except ${ipBlock.except.join()}` : ''}`;
  const inNamespaces =
    namespaceSelector === undefined ? [] : [`namespaceSelector: ${selectorText(namespaceSelector)}`];
  return [
    ...inNamespaces,
    ...(podSelector === undefined ? [] : [`podSelector: ${selectorText(podSelector)}`]),
  ].join(' + ');
}

const portTexts = ({ ports = [] }: NetworkPolicyRule): readonly string[] =>
  ports.map(
    ({ port = '*', endPort, protocol = 'TCP' }) =>
      `${port}${endPort === undefined ? '' : `-${endPort}`}/${protocol}`,
  );

/** Without the labels that differ between the Pods of one workload. */
const stableLabelsOf = ({ pod }: Peer, snapshot: Snapshot): Labels =>
  (pod && podLabelsOf(podSourceOf(pod, snapshot))) ?? {};

const peerTitle = ({ pod, address }: Peer, snapshot: Snapshot): string =>
  pod === undefined ? `\`${address}\`` : podSourceOf(pod, snapshot).title;

/** A new policy that allows this connection and nothing else; for DNS, over both protocols. */
function allowFix({ direction, pod }: Blocked, connection: Connection, snapshot: Snapshot): Fix {
  const other = direction === 'ingress' ? connection.from : connection.to;
  const { protocol, port } = connection;
  const isDns = port === DNS_PORT;
  const peer =
    other.pod === undefined
      ? { ipBlock: { cidr: direction === 'ingress' ? '0.0.0.0/0' : `${other.address}/32` } }
      : {
          namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': namespaceOf(other.pod) } },
          podSelector: { matchLabels: stableLabelsOf(other, snapshot) },
        };
  const ports = (isDns ? ['UDP', 'TCP'] : [protocol]).map((one) => ({ protocol: one, port }));
  const [from, to] = [connection.from, connection.to].map((end) =>
    end.pod ? nameOf(podSourceOf(end.pod, snapshot)) : 'external',
  );
  const name = `allow-${from}-to-${to}-${port}-${direction}`;
  const policy = {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name, namespace: namespaceOf(pod) },
    spec: {
      podSelector: { matchLabels: stableLabelsOf({ address: '', pod }, snapshot) },
      policyTypes: [direction === 'ingress' ? 'Ingress' : 'Egress'],
      [direction]: [{ [direction === 'ingress' ? 'from' : 'to']: [peer], ports }],
    },
  };
  return {
    title: text(isDns ? 'policy.fix.dns' : 'policy.fix'),
    note: text('policy.fix.note'),
    actions: [run(`kubectl apply -f ${name}.json`, { [`${name}.json`]: JSON.stringify(policy, null, 2) })],
  };
}

type Params = Readonly<Record<string, string | number>>;

/** An allowing policy that selects no Pod at all was probably meant for this one. */
function mistypedPolicy(
  blocked: Blocked,
  params: Params,
  snapshot: Snapshot,
): Pick<Finding, 'rootCause' | 'fix'> | undefined {
  const policy = blocked.unselecting.find(({ key }) => relationsFrom(key, 'selects', snapshot)[0]?.broken);
  if (policy === undefined) return undefined;
  const matchLabels = stableLabelsOf({ address: '', pod: blocked.pod }, snapshot);
  const [field, value, labels] = [
    'spec.podSelector',
    selectorText(policy.object.spec.podSelector),
    formatLabels(matchLabels),
  ];
  const cause = text('policy.unselecting.cause', { ...params, meant: titleOf(policy.object), value, labels });
  return {
    rootCause: { subject: policy.key, field, value, text: cause },
    fix: setField(policy.object, field, { matchLabels }, labels),
  };
}

function rootCauseOf(
  { direction, policies, rules }: Blocked,
  connection: Connection,
  params: Params,
  snapshot: Snapshot,
): RootCause {
  const near =
    rules.find(({ matchesPeer }) => matchesPeer) ?? rules.find(({ matchesPort }) => matchesPort) ?? rules[0];
  const { key, object } = near?.policy ?? (policies[0] as KeyedPolicy);
  const own = { ...params, policy: titleOf(object) };
  if (
    direction === 'egress' &&
    connection.port === DNS_PORT &&
    !rules.some(({ rule, matchesPort }) => matchesPort && rule.ports?.length)
  )
    return { subject: key, field: 'spec.egress', text: text('policy.dns.cause', own) };
  if (near === undefined)
    return {
      subject: key,
      field: `spec.${direction}`,
      text: text(`policy.${direction}.deny-all.cause`, own),
    };
  const { rule, i, matchesPeer } = near;
  const field = `spec.${direction}[${i}].${matchesPeer ? 'ports' : direction === 'ingress' ? 'from' : 'to'}`;
  const values = matchesPeer ? portTexts(rule) : peersOf(rule).map(peerText);
  const other = direction === 'ingress' ? connection.from : connection.to;
  const more = {
    field,
    allowed: codeList(values),
    other: peerTitle(other, snapshot),
    labels: formatLabels(stableLabelsOf(other, snapshot)),
    namespace: other.pod ? namespaceOf(other.pod) : '',
  };
  const code = matchesPeer ? 'policy.port.cause' : other.pod ? 'policy.peer.cause' : 'policy.address.cause';
  return { subject: key, field, value: values.join(', '), text: text(code, { ...own, ...more }) };
}

/** One finding for each side that blocks the connection. */
export function policyFindings(connection: Connection, snapshot: Snapshot): readonly Finding[] {
  return sidesThatBlock(connection, snapshot.objects).map((blocked) => {
    const { direction, policies } = blocked;
    const params = {
      from: peerTitle(connection.from, snapshot),
      to: peerTitle(connection.to, snapshot),
      port: `${connection.port}/${connection.protocol}`,
      direction,
      policies: codeList(policies.map(nameOf)),
    };
    const rootCause = rootCauseOf(blocked, connection, params, snapshot);
    const policy = policies.find(({ key }) => key === rootCause.subject) as KeyedPolicy;
    const claim = text(`policy.${direction}`, { ...params, policy: titleOf(policy.object) });
    return {
      links: [
        linkAt(
          policy.key,
          claim,
          kubectl('describe', policy.object),
          text(`policy.${direction}.why`, params),
        ),
      ],
      ...(mistypedPolicy(blocked, params, snapshot) ?? {
        rootCause,
        fix: allowFix(blocked, connection, snapshot),
      }),
    };
  });
}
