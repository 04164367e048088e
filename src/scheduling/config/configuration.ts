/** The KubeSchedulerConfiguration file, and its strict decoding. Models kube-scheduler/config/v1. */
import { durationError } from '../../base/go/duration.ts';
import { lookupTable } from '../../base/lookup.ts';
import { isObject, type JsonObject } from '../../kube/json/value.ts';
import { parseSchema, type Schema, schemaOf } from '../../kube/kinds/schema.ts';
import { parseManifest } from '../../kube/manifest/manifest.ts';
import { decodeReportAs, strictErrorText } from '../../kube/schema/validation/decode.ts';
import type { PluginConfig } from '../../protocol/scheduler-profile.ts';
import { EXTENSION_POINTS, type Plugins } from './plugin-sets.ts';

export interface ProfileConfiguration {
  readonly schedulerName?: string;
  readonly percentageOfNodesToScore?: number;
  readonly plugins?: Plugins;
  readonly pluginConfig?: readonly PluginConfig[];
}

export interface LeaderElection {
  readonly leaderElect?: boolean;
  readonly leaseDuration?: string;
  readonly renewDeadline?: string;
  readonly retryPeriod?: string;
  readonly resourceLock?: string;
  readonly resourceName?: string;
  readonly resourceNamespace?: string;
}

export interface Configuration {
  readonly parallelism?: number;
  readonly leaderElection?: LeaderElection;
  readonly clientConnection?: {
    readonly kubeconfig?: string;
    readonly qps?: number;
    readonly burst?: number;
  };
  readonly percentageOfNodesToScore?: number;
  readonly podInitialBackoffSeconds?: number;
  readonly podMaxBackoffSeconds?: number;
  readonly profiles?: readonly ProfileConfiguration[];
  readonly extenders?: readonly unknown[];
  readonly delayCacheUntilActive?: boolean;
}

const API_VERSION = 'kubescheduler.config.k8s.io/v1';
const KIND = 'KubeSchedulerConfiguration';
const TYPE_META = { apiVersion: 's', kind: 's' };

/** In the notation of kube/kinds/schemas.json. */
const FIELDS: Readonly<Record<string, Readonly<Record<string, string>>>> = lookupTable({
  'v1.KubeSchedulerConfiguration': {
    ...TYPE_META,
    parallelism: 'i',
    leaderElection: '@v1alpha1.LeaderElectionConfiguration',
    clientConnection: '@v1alpha1.ClientConnectionConfiguration',
    enableProfiling: 'b',
    enableContentionProfiling: 'b',
    percentageOfNodesToScore: 'i',
    podInitialBackoffSeconds: 'l',
    podMaxBackoffSeconds: 'l',
    profiles: '[]@v1.KubeSchedulerProfile',
    extenders: '[]@v1.Extender',
    delayCacheUntilActive: 'b',
  },
  'v1alpha1.LeaderElectionConfiguration': {
    leaderElect: 'b',
    leaseDuration: 's',
    renewDeadline: 's',
    retryPeriod: 's',
    resourceLock: 's',
    resourceName: 's',
    resourceNamespace: 's',
  },
  'v1alpha1.ClientConnectionConfiguration': {
    kubeconfig: 's',
    acceptContentTypes: 's',
    contentType: 's',
    qps: 'n',
    burst: 'i',
  },
  'v1.KubeSchedulerProfile': {
    schedulerName: 's',
    percentageOfNodesToScore: 'i',
    plugins: '@v1.Plugins',
    pluginConfig: '[]@v1.PluginConfig',
  },
  'v1.Plugins': Object.fromEntries(
    [...EXTENSION_POINTS, 'multiPoint'].map((point) => [point, '@v1.PluginSet']),
  ),
  'v1.PluginSet': { enabled: '[]@v1.Plugin', disabled: '[]@v1.Plugin' },
  'v1.Plugin': { name: 's', weight: 'i' },
  'v1.PluginConfig': { name: 's', args: '@runtime.RawExtension' },
  'v1.DefaultPreemptionArgs': {
    ...TYPE_META,
    minCandidateNodesPercentage: 'i',
    minCandidateNodesAbsolute: 'i',
  },
  'v1.DynamicResourcesArgs': { ...TYPE_META, filterTimeout: 's', bindingTimeout: 's' },
  'v1.InterPodAffinityArgs': {
    ...TYPE_META,
    hardPodAffinityWeight: 'i',
    ignorePreferredTermsOfExistingPods: 'b',
  },
  'v1.NodeAffinityArgs': { ...TYPE_META, addedAffinity: '@core/v1.NodeAffinity' },
  'v1.NodeResourcesBalancedAllocationArgs': { ...TYPE_META, resources: '[]@v1.ResourceSpec' },
  'v1.NodeResourcesFitArgs': {
    ...TYPE_META,
    ignoredResources: '[]s',
    ignoredResourceGroups: '[]s',
    scoringStrategy: '@v1.ScoringStrategy',
  },
  'v1.PodTopologySpreadArgs': {
    ...TYPE_META,
    defaultConstraints: '[]@core/v1.TopologySpreadConstraint',
    defaultingType: 's',
  },
  'v1.VolumeBindingArgs': { ...TYPE_META, bindTimeoutSeconds: 'l', shape: '[]@v1.UtilizationShapePoint' },
  'v1.ScoringStrategy': {
    type: 's',
    resources: '[]@v1.ResourceSpec',
    requestedToCapacityRatio: '@v1.RequestedToCapacityRatioParam',
  },
  'v1.RequestedToCapacityRatioParam': { shape: '[]@v1.UtilizationShapePoint' },
  'v1.ResourceSpec': { name: 's', weight: 'l' },
  'v1.UtilizationShapePoint': { utilization: 'i', score: 'i' },
});

function schemaNamed(name: string): Schema | undefined {
  const fields = FIELDS[name];
  return fields === undefined ? schemaOf(name) : parseSchema(name, { f: fields });
}

/** Go's zero values for fields that the plugins read, by the name of the list that holds the item. */
const ZERO_VALUES: ReadonlyMap<string, object> = new Map([
  ...['enabled', 'disabled', 'pluginConfig', 'resources'].map((list): [string, object] => [
    list,
    { name: '' },
  ]),
  ['shape', { utilization: 0, score: 0 }],
  ['defaultConstraints', { maxSkew: 0 }],
  ['preferredDuringSchedulingIgnoredDuringExecution', { weight: 0, preference: {} }],
]);

/** Drops nulls and fills in zero values. */
function normalize(value: unknown, field = ''): unknown {
  if (Array.isArray(value))
    return value.filter((item) => item !== null).map((item) => normalize(item, field));
  if (!isObject(value)) return value;
  const entries = Object.entries(value).filter(([, item]) => item !== null);
  return {
    ...ZERO_VALUES.get(field),
    ...Object.fromEntries(entries.map(([key, item]) => [key, normalize(item, key)])),
  };
}

function typeError({ apiVersion, kind }: JsonObject, text: string): string | undefined {
  if (!kind || !apiVersion) return `Object '${kind ? 'apiVersion' : 'Kind'}' is missing in '${text}'`;
  if (kind === KIND && apiVersion === API_VERSION) return undefined;
  return `no kind ${JSON.stringify(kind)} is registered for version ${JSON.stringify(apiVersion)} in scheme "pkg/scheduler/apis/config/scheme/scheme.go:29"`;
}

function argsError({ name, args = {} }: PluginConfig, path: string): string | undefined {
  const { error, unknownFields } = decodeReportAs(args as JsonObject, `v1.${name}Args`, schemaNamed);
  if (error !== undefined) return `decoding ${path}: decoding args for plugin ${name}: ${error}`;
  if (unknownFields.length === 0) return undefined;
  return `strict decoding error: decoding ${path}: strict decoding error: decoding args for plugin ${name}: ${strictErrorText(unknownFields)}`;
}

function nestedError({ profiles = [], leaderElection = {} }: Configuration): string | undefined {
  const { leaseDuration, renewDeadline, retryPeriod } = leaderElection;
  return [
    ...[leaseDuration, renewDeadline, retryPeriod].map((text = '0') => durationError(text)),
    ...profiles.flatMap(({ pluginConfig = [] }, i) =>
      pluginConfig.map((entry, j) => argsError(entry, `.profiles[${i}].pluginConfig[${j}]`)),
    ),
  ].find((error) => error !== undefined);
}

/** A string is kube-scheduler's error. */
export function decodeConfiguration(text: string): Configuration | string {
  const parsed = parseManifest(text);
  if ('error' in parsed) return parsed.error.message.replace(/^.*?\b(?=(?:yaml|json): (?!error))/, '');
  const { value = {}, duplicates = [] } = parsed.documents[0] ?? {};
  const { error, unknownFields } = decodeReportAs(value, `v1.${KIND}`, schemaNamed);
  const configuration = normalize(value) as Configuration;
  const failure = typeError(value, text) ?? error ?? nestedError(configuration);
  if (failure !== undefined) return failure;
  const repeated = duplicates.map(({ valueLine, message }) => `\n  line ${valueLine}: ${message}`).join('');
  if (repeated !== '') return `strict decoding error: yaml: unmarshal errors:${repeated}`;
  return unknownFields.length > 0 ? strictErrorText(unknownFields) : configuration;
}
