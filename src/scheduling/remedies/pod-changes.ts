/** Changes to the rules in a Pod spec. */
import type { TextParams } from '../../base/template.ts';
import { formatLabels, type Labels } from '../../kube/notation/labels.ts';
import type { Taint } from '../../kube/types/node.ts';
import type { PodAffinityTerm, PodSpec, TopologySpreadConstraint } from '../../kube/types/pod.ts';
import { mapContainers } from '../draft.ts';
import { REQUIRED } from '../node-requirements.ts';
import { taintText } from '../nodes.ts';
import { text } from '../texts.ts';
import type { Change } from './change.ts';
import { unlessEmpty, withoutKeys } from './manifest.ts';

const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution';
const MAX_WEIGHT = 100;

/** `fields` returns the fields to set. */
export function podChange(
  kind: Change['kind'],
  field: string,
  subject: string,
  fields: (spec: PodSpec) => Partial<PodSpec>,
  params?: TextParams,
): Change {
  return {
    kind,
    field,
    subject,
    title: text(`change.${kind}`, params),
    edit: (spec) => ({ ...spec, ...fields(spec) }),
  };
}

export const removeGates = podChange('gates', 'schedulingGates', '', () => ({ schedulingGates: undefined }));

export const toDefaultScheduler = podChange('scheduler', 'schedulerName', '', () => ({
  schedulerName: undefined,
}));

export function tolerate(taints: readonly Taint[]): Change {
  const added = taints.map(({ key, value, effect }) =>
    value ? { key, value, effect } : { key, operator: 'Exists', effect },
  );
  return podChange(
    'tolerate',
    'tolerations',
    taints.map(taintText).join(),
    ({ tolerations = [] }) => ({ tolerations: [...tolerations, ...added] }),
    { count: taints.length },
  );
}

export const dropSelector = (keys: readonly string[]): Change =>
  podChange('drop-selector', 'nodeSelector', keys.join(), ({ nodeSelector }) => ({
    nodeSelector: withoutKeys(nodeSelector, keys),
  }));

export const correctSelector = (wrongKeys: readonly string[], labels: Labels): Change =>
  podChange(
    'correct-selector',
    'nodeSelector',
    wrongKeys.join(),
    ({ nodeSelector }) => ({ nodeSelector: { ...withoutKeys(nodeSelector, wrongKeys), ...labels } }),
    { labels: formatLabels(labels) },
  );

export const preferNodes = podChange('prefer-nodes', 'nodeAffinity', '', ({ affinity }) => {
  const { [REQUIRED]: required, [PREFERRED]: preferred = [] } = affinity?.nodeAffinity ?? {};
  if (!required) return {};
  const added = required.nodeSelectorTerms.map((preference) => ({ weight: MAX_WEIGHT, preference }));
  return { affinity: { ...affinity, nodeAffinity: { [PREFERRED]: [...preferred, ...added] } } };
});

/** Makes the required terms with this topology key preferred. */
export function preferPods(kind: 'affinity' | 'anti-affinity', topologyKey: string): Change {
  const field = kind === 'affinity' ? 'podAffinity' : 'podAntiAffinity';
  return podChange(`prefer-${kind}`, field, topologyKey, ({ affinity }) => {
    const { [REQUIRED]: required = [], [PREFERRED]: preferred = [] } = affinity?.[field] ?? {};
    const relaxed = required.filter((term) => term.topologyKey === topologyKey);
    if (relaxed.length === 0) return {};
    const rules = {
      [REQUIRED]: unlessEmpty(required.filter((term) => !relaxed.includes(term))),
      [PREFERRED]: [
        ...preferred,
        ...relaxed.map((podAffinityTerm) => ({ weight: MAX_WEIGHT, podAffinityTerm })),
      ],
    };
    return { affinity: { ...affinity, [field]: rules } };
  });
}

export function searchNamespace(namespace: string): Change {
  const widen = (term: PodAffinityTerm) => ({ ...term, namespaces: [...(term.namespaces ?? []), namespace] });
  return podChange(
    'namespaces',
    'podAffinity',
    namespace,
    ({ affinity }) => {
      const terms = affinity?.podAffinity?.[REQUIRED]?.map(widen);
      return terms
        ? { affinity: { ...affinity, podAffinity: { ...affinity?.podAffinity, [REQUIRED]: terms } } }
        : {};
    },
    { namespace },
  );
}

const SPREAD_FIELDS = {
  'honor-taints': { nodeTaintsPolicy: 'Honor' },
  'min-domains': { minDomains: undefined },
  // Validation allows `minDomains` only with DoNotSchedule.
  'prefer-spread': { whenUnsatisfiable: 'ScheduleAnyway', minDomains: undefined },
} as const;

export function relaxSpread(kind: keyof typeof SPREAD_FIELDS, topologyKey: string): Change {
  const fields = SPREAD_FIELDS[kind];
  const pairOf = (one: TopologySpreadConstraint) => `${one.topologyKey} ${one.whenUnsatisfiable}`;
  return podChange(kind, Object.keys(fields)[0] ?? '', topologyKey, ({ topologySpreadConstraints }) => ({
    topologySpreadConstraints: topologySpreadConstraints
      ?.map((one) => (pairOf(one) === `${topologyKey} DoNotSchedule` ? { ...one, ...fields } : one))
      // Validation allows each pair once.
      .filter((one, i, all) => all.findIndex((other) => pairOf(other) === pairOf(one)) === i),
  }));
}

export const removeHostPort = (port: number): Change =>
  podChange('host-port', 'hostPort', String(port), (spec) =>
    mapContainers(spec, (container) => ({
      ...container,
      ports: container.ports?.map((one) => (one.hostPort === port ? { ...one, hostPort: undefined } : one)),
    })),
  );
