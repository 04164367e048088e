/** The fields of kinds whose meaning lies in a list or in several fields together. */
import { lookupTable } from '../../../base/lookup.ts';
import { type SigningRequest, signingStateOf } from '../../../kube/api/signing-request.ts';
import type { KubeObject, LabelSelector } from '../../../kube/json/value.ts';
import { policyTypesOf, peersOf, rulesOf } from '../../../kube/api/network-policy.ts';
import { formatLabelSelector } from '../../../kube/notation/labels.ts';
import { fieldsAt, stringIn } from '../../../kube/relations/fields.ts';
import { isReleaseSecret } from '../../../kube/relations/helm-releases.ts';
import type {
  Ingress,
  IngressBackend,
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyRule,
} from '../../../kube/types/network.ts';
import type { EnvVar, PodSpec } from '../../../kube/types/pod.ts';
import type { Role, RoleBinding } from '../../../kube/types/rbac.ts';
import type { Translate } from '../../kit/i18n.ts';

export type Entry = readonly [name: string, value: string];

export const isTokenSecret = ({ kind, type }: KubeObject): boolean =>
  kind === 'Secret' && type === 'kubernetes.io/service-account-token';

const roleEntries = (role: KubeObject): readonly Entry[] =>
  ((role as Role).rules ?? []).map(({ verbs, resources, apiGroups = [], nonResourceURLs = [] }) => {
    const groups = apiGroups.includes('*') ? '' : ` (${apiGroups.map((one) => one || 'core').join()})`;
    const names = resources?.includes('*') ? `*${groups}` : resources?.join();
    return [names ?? `URL ${nonResourceURLs.join()}`, verbs.join()];
  });

/** A role's wildcards in words. */
export function spelledOut({ kind }: KubeObject, [name, value]: Entry, t: Translate): Entry {
  if (!/^(?:Cluster)?Role$/.test(kind)) return [name, value];
  if (name === '*' && value === '*') return ['rule', t('stage.rule.all')];
  return [
    name.replace(/^\*(?= |$)/, t('stage.rule.resources')),
    value === '*' ? t('stage.rule.verbs') : value,
  ];
}

function bindingEntries(binding: KubeObject): readonly Entry[] {
  const { subjects = [], roleRef } = binding as RoleBinding;
  return [roleRef, ...subjects].map(({ kind, name }) => [kind, name]);
}

const backendText = ({ service, resource }: IngressBackend = {}): string =>
  service ? `${service.name}:${service.port?.number ?? service.port?.name}` : (resource?.name ?? '');

function ingressEntries(ingress: KubeObject): readonly Entry[] {
  const { rules = [], defaultBackend } = (ingress as Ingress).spec ?? {};
  return [
    ...rules.flatMap(({ host = '*', http }): readonly Entry[] => [
      ['host', host],
      ...(http?.paths ?? []).map(({ path = '/', backend }): Entry => [`path ${path}`, backendText(backend)]),
    ]),
    ...(defaultBackend ? [['defaultBackend', backendText(defaultBackend)] as const] : []),
  ];
}

/** Empty if it selects everything. A comma would read as "or". */
export const selectorText = (selector: LabelSelector = {}): string =>
  formatLabelSelector(selector)
    .replace('<none>', '')
    .replaceAll(/,(?![^(]*\))/g, ' & ');

/** Without a `namespaceSelector`, a peer is in the policy's own namespace. */
export function peerScopeText({ namespaceSelector }: NetworkPolicyPeer, home: string, t: Translate): string {
  const labels = selectorText(namespaceSelector);
  const namespace = namespaceSelector ? /^kubernetes\.io\/metadata\.name=(\S+)$/.exec(labels)?.[1] : home;
  if (namespace !== undefined) return t('stage.peer.namespace', { namespace });
  return labels ? t('stage.peer.labelled', { labels }) : t('stage.peer.everywhere');
}

export function peerText(peer: NetworkPolicyPeer, home: string, t: Translate): string {
  const { cidr, except = [] } = peer.ipBlock ?? {};
  if (cidr) return except.length > 0 ? t('stage.peer.except', { cidr, except: except.join(' & ') }) : cidr;
  const [labels, scope] = [selectorText(peer.podSelector), peerScopeText(peer, home, t)];
  return labels ? t('stage.peer.some', { labels, scope }) : t('stage.peer.pods', { scope });
}

/** Empty if all ports are allowed. */
export const portsText = (ports: NetworkPolicyRule['ports'] = []): string =>
  ports
    .map(({ protocol = 'TCP', port = '*', endPort }) => `${protocol} ${port}${endPort ? `-${endPort}` : ''}`)
    .join(', ');

function policyEntries(object: KubeObject, t: Translate): readonly Entry[] {
  const [policy, home] = [object as NetworkPolicy, object.metadata.namespace ?? ''];
  const ofType = (type: 'Ingress' | 'Egress'): readonly Entry[] => {
    const [rules, field] = [rulesOf(policy, type), type.toLowerCase()];
    if (rules.length === 0) return [[field, t('stage.peer.nothing')]];
    return rules.flatMap((rule, i): readonly Entry[] => {
      // Ports apply only to the peers of their own rule.
      const [path, ports] = [rules.length > 1 ? `${field}[${i}]` : field, portsText(rule.ports)];
      const peers = peersOf(rule).map((peer) => peerText(peer, home, t));
      return [
        [`${path}.${type === 'Ingress' ? 'from' : 'to'}`, peers.join(', ') || t('stage.peer.anywhere')],
        ...(ports ? [[`${path}.ports`, ports] as const] : []),
      ];
    });
  };
  return [
    ['podSelector', selectorText(policy.spec.podSelector) || t('stage.peer.all')],
    ...(['Ingress', 'Egress'] as const)
      .filter((type) => policyTypesOf(policy.spec).includes(type))
      .flatMap(ofType),
  ];
}

function definitionEntries(value: KubeObject): readonly Entry[] {
  const textAt = (path: string, name: string) => stringIn(fieldsAt({ path: '', value }, path)[0], name) ?? '';
  const [group, version] = [textAt('spec', 'group'), textAt('spec.versions[]', 'name')];
  // Without a namespace, the path of a namespaced kind can only list and watch.
  const scope = textAt('spec', 'scope') === 'Namespaced' ? 'namespaces/*/' : '';
  return [
    ['kind', textAt('spec.names', 'kind')],
    ['endpoint', `/apis/${group}/${version}/${scope}${textAt('spec.names', 'plural')}`],
    ['scope', textAt('spec', 'scope')],
  ];
}

/** Each type of object has bounds of its own. */
const limitEntries = (value: KubeObject): readonly Entry[] =>
  fieldsAt({ path: '', value }, 'spec.limits[]').flatMap(({ value: { type, ...bounds } }) =>
    Object.entries(bounds).map(
      ([name, amounts]): Entry => [
        `${String(type)} ${name}`,
        Object.entries(amounts ?? {})
          .map((amount) => amount.join(' '))
          .join(', '),
      ],
    ),
  );

const signingEntries = (request: SigningRequest): readonly Entry[] => [
  ['condition', signingStateOf(request)],
  ['signerName', request.spec?.signerName ?? ''],
  ['usages', request.spec?.usages?.join(', ') ?? ''],
];

const SUMMARIES = lookupTable<(object: KubeObject, t: Translate) => readonly Entry[]>({
  Role: roleEntries,
  ClusterRole: roleEntries,
  RoleBinding: bindingEntries,
  ClusterRoleBinding: bindingEntries,
  Ingress: ingressEntries,
  NetworkPolicy: policyEntries,
  CustomResourceDefinition: definitionEntries,
  LimitRange: limitEntries,
  CertificateSigningRequest: signingEntries,
});

export function summaryOf(object: KubeObject, t: Translate): readonly Entry[] | undefined {
  if (!isReleaseSecret(object)) return SUMMARIES[object.kind]?.(object, t);
  return ['status', 'version'].map((name) => [name, object.metadata.labels?.[name] ?? '']);
}

function sourceOf({ value = '""', valueFrom = {} }: EnvVar): string {
  const reference = valueFrom.configMapKeyRef ?? valueFrom.secretKeyRef;
  if (reference) return `${reference.name}/${reference.key}`;
  return valueFrom.fieldRef?.fieldPath ?? valueFrom.resourceFieldRef?.resource ?? value;
}

export const envEntries = (spec: PodSpec | undefined): readonly Entry[] =>
  (spec?.containers ?? []).flatMap(({ env = [] }) =>
    env.map((one): Entry => [`env.${one.name}`, sourceOf(one)]),
  );

/** The paths that these entries replace. Their indexes shift when an item is added or removed. */
export const SUMMARIZED = /^(?:rules|subjects|spec\.(?:rules|ingress|egress))\[|\.containers\[\d+\]\.env\[/;
