/** Combines kube-scheduler's flags and its `--config` file. Models cmd/kube-scheduler/app/options ApplyTo. */
import { DEFAULT_SCHEDULER } from '../../protocol/scheduler-names.ts';
import type { SchedulerProfile } from '../../protocol/scheduler-profile.ts';
import {
  type Configuration,
  decodeConfiguration,
  type LeaderElection,
  type ProfileConfiguration,
} from './configuration.ts';
import { DEFAULT_OPTIONS, type SchedulerOptions } from './options.ts';
import { ignoredPoints, namesAt, pluginsAt } from './plugin-sets.ts';
import { configurationError } from './validate.ts';

type Flags = ReadonlyMap<string, string>;

export interface LoadedOptions {
  readonly options: SchedulerOptions;
  /** Empty for the in-cluster configuration. */
  readonly kubeconfig: string;
  /** Fields of the file that the model does not act on. */
  readonly ignored: readonly string[];
}

/** The flags that `loadOptions` acts on. */
export const OPTION_FLAGS: readonly string[] = [
  'config',
  'kubeconfig',
  'kube-api-qps',
  'kube-api-burst',
  'leader-elect',
  'leader-elect-resource-name',
  'leader-elect-resource-namespace',
];

/** These flags are deprecated, and count only without a file. */
const fromFlags = (flags: Flags): Configuration => ({
  clientConnection: {
    kubeconfig: flags.get('kubeconfig') ?? '',
    qps: Number(flags.get('kube-api-qps')),
    burst: Number(flags.get('kube-api-burst')),
  },
});

/** Leader election flags override the file. */
function electionOf(flags: Flags, file: LeaderElection = {}): LeaderElection {
  const elect = flags.get('leader-elect');
  return {
    ...file,
    leaderElect: elect === undefined ? file.leaderElect !== false : !/^(?:0|f|false)$/i.test(elect),
    resourceName: flags.get('leader-elect-resource-name') || file.resourceName || 'kube-scheduler',
    resourceNamespace:
      flags.get('leader-elect-resource-namespace') || file.resourceNamespace || 'kube-system',
  };
}

const leaseOf = ({ leaderElect, resourceNamespace, resourceName }: LeaderElection): string | null =>
  leaderElect ? `${resourceNamespace}/${resourceName}`.replace(/^kube-system\//, '') : null;

function resolve(
  { schedulerName = '', plugins, ...rest }: ProfileConfiguration,
  { percentageOfNodesToScore }: Configuration,
): SchedulerProfile {
  return {
    schedulerName,
    ...(percentageOfNodesToScore !== undefined && { percentageOfNodesToScore }),
    ...rest,
    ...(plugins && {
      filters: namesAt(plugins, 'filter'),
      postFilters: namesAt(plugins, 'postFilter'),
      scorers: pluginsAt(plugins, 'score'),
    }),
  };
}

/** Settings for which the model always uses the default. */
const FIXED = {
  parallelism: 16,
  podInitialBackoffSeconds: 1,
  podMaxBackoffSeconds: 10,
  delayCacheUntilActive: false,
};
const FIXED_ELECTION = { leaseDuration: '15s', renewDeadline: '10s', retryPeriod: '2s' };
const CONFIGURABLE = new Set([
  'InterPodAffinity',
  'NodeAffinity',
  'NodeResourcesBalancedAllocation',
  'NodeResourcesFit',
  'PodTopologySpread',
]);

const changedFields = (given: object, fixed: Readonly<Record<string, unknown>>): readonly string[] =>
  Object.entries(given).flatMap(([field, value]) => (field in fixed && value !== fixed[field] ? field : []));

function ignoredFields(configuration: Configuration): readonly string[] {
  const { leaderElection = {}, extenders = [], profiles = [] } = configuration;
  return [
    ...changedFields(configuration, FIXED),
    ...changedFields(leaderElection, FIXED_ELECTION).map((field) => `leaderElection.${field}`),
    ...(extenders.length > 0 ? ['extenders'] : []),
    ...profiles.flatMap(({ plugins = {}, pluginConfig = [] }, i) => [
      ...ignoredPoints(plugins).map((point) => `profiles[${i}].plugins.${point}`),
      ...pluginConfig.flatMap(({ name }, j) =>
        CONFIGURABLE.has(name) ? [] : `profiles[${i}].pluginConfig[${j}] (${name})`,
      ),
    ]),
  ];
}

export function loadOptions(flags: Flags, fileText?: string): LoadedOptions | { readonly error: string } {
  const given = fileText === undefined ? fromFlags(flags) : decodeConfiguration(fileText);
  if (typeof given === 'string') return { error: given };
  const { profiles: listed = [], clientConnection: { kubeconfig = '', qps, burst } = {} } = given;
  const profiles = listed.length > 1 ? listed : [{ schedulerName: DEFAULT_SCHEDULER, ...listed[0] }];
  const leaderElection = electionOf(flags, given.leaderElection);
  const error = configurationError({ ...given, profiles, leaderElection });
  if (error !== undefined) return { error };
  const options = {
    ...DEFAULT_OPTIONS,
    profiles: profiles.map((profile) => resolve(profile, given)),
    lease: leaseOf(leaderElection),
    // A negative rate turns the limit off.
    qps: Math.max(0, qps || DEFAULT_OPTIONS.qps),
    burst: burst || DEFAULT_OPTIONS.burst,
  };
  return { options, kubeconfig, ignored: ignoredFields(given) };
}
