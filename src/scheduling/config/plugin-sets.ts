/** Resolves a profile's `plugins`. Models mergePlugins in default_plugins.go, and NewFramework in framework/runtime. */
import type { WeightedPlugin } from '../../protocol/scheduler-profile.ts';
import { defaultProfile } from '../framework/profile.ts';

/** In the order in which upstream checks them. */
export const EXTENSION_POINTS = [
  'preFilter',
  'filter',
  'postFilter',
  'reserve',
  'preScore',
  'score',
  'preBind',
  'bind',
  'postBind',
  'permit',
  'preEnqueue',
  'queueSort',
  'placementGenerate',
  'placementScore',
] as const;

export type ExtensionPoint = (typeof EXTENSION_POINTS)[number];

interface Plugin {
  readonly name: string;
  readonly weight?: number | undefined;
}

interface PluginSet {
  readonly enabled?: readonly Plugin[];
  readonly disabled?: readonly Plugin[];
}

export type Plugins = Readonly<Partial<Record<ExtensionPoint | 'multiPoint', PluginSet>>>;

const FILTER = ['preFilter', 'filter'] as const;
const SCORE = ['preScore', 'score'] as const;

/** The default plugins in their order, with the extension points that each implements. */
const REGISTRY = new Map<string, readonly ExtensionPoint[]>([
  ['SchedulingGates', ['preEnqueue']],
  ['PrioritySort', ['queueSort']],
  ['NodeUnschedulable', ['filter']],
  ['NodeName', ['filter']],
  ['TaintToleration', ['filter', ...SCORE]],
  ['NodeAffinity', [...FILTER, ...SCORE]],
  ['NodePorts', FILTER],
  ['NodeResourcesFit', [...FILTER, ...SCORE]],
  ['VolumeRestrictions', FILTER],
  ['NodeVolumeLimits', FILTER],
  ['VolumeBinding', [...FILTER, ...SCORE, 'reserve', 'preBind']],
  ['VolumeZone', FILTER],
  ['PodTopologySpread', [...FILTER, ...SCORE]],
  ['InterPodAffinity', [...FILTER, ...SCORE]],
  ['DynamicResources', ['preEnqueue', ...FILTER, 'postFilter', 'score', 'reserve', 'preBind']],
  ['DefaultPreemption', ['preEnqueue', 'postFilter']],
  ['NodeResourcesBalancedAllocation', SCORE],
  ['ImageLocality', ['score']],
  ['DefaultBinder', ['bind']],
  ['NodeDeclaredFeatures', FILTER],
]);

const find = (plugins: readonly Plugin[], name: string): Plugin | undefined =>
  plugins.findLast((plugin) => plugin.name === name);

const isDisabled = ({ disabled = [] }: PluginSet, name: string): boolean =>
  disabled.some((plugin) => plugin.name === name || plugin.name === '*');

/** A default plugin that is enabled again keeps its position, and takes the new weight. */
function multiPointOf({ multiPoint = {} }: Plugins): readonly Plugin[] {
  const { enabled = [] } = multiPoint;
  const defaults = [...REGISTRY.keys()]
    .filter((name) => !isDisabled(multiPoint, name))
    .map((name) => find(enabled, name) ?? { name, weight: find(defaultProfile.scorers, name)?.weight });
  return [...defaults, ...enabled.filter((plugin) => !defaults.includes(plugin))];
}

/** Plugins that override a multiPoint entry come first, and additional ones last. */
export function pluginsAt(plugins: Plugins, point: ExtensionPoint): readonly WeightedPlugin[] {
  const set = plugins[point] ?? {};
  const { enabled = [] } = set;
  const inherited = multiPointOf(plugins).filter(
    // An unknown plugin stays, so that it is reported.
    ({ name }) => (REGISTRY.get(name)?.includes(point) ?? true) && !isDisabled(set, name),
  );
  return [
    ...enabled.filter(({ name }) => find(inherited, name)),
    ...inherited.filter(({ name }) => !find(enabled, name)),
    ...enabled.filter(({ name }) => !find(inherited, name)),
  ].map(({ name, weight }) => ({ name, weight: weight || 1 }));
}

export const namesAt = (plugins: Plugins, point: ExtensionPoint): readonly string[] =>
  pluginsAt(plugins, point).map(({ name }) => name);

function listErrors(plugins: readonly Plugin[], point: ExtensionPoint): readonly string[] {
  const type = `${point.charAt(0).toUpperCase()}${point.slice(1)}Plugin`;
  return plugins.flatMap(({ name }, i) => {
    const points = REGISTRY.get(name);
    if (points === undefined) return `${type} "${name}" does not exist`;
    if (!points.includes(point)) return `plugin "${name}" does not extend ${type} plugin`;
    return find(plugins.slice(0, i), name) ? `plugin "${name}" already registered as "${type}"` : [];
  });
}

export function pluginsError(plugins: Plugins, schedulerName: string): string | undefined {
  const [error] = [
    ...EXTENSION_POINTS.flatMap((point) => listErrors(plugins[point]?.enabled ?? [], point)),
    ...EXTENSION_POINTS.flatMap((point) => listErrors(pluginsAt(plugins, point), point)),
  ];
  if (error !== undefined) return error;
  const profile = `profile with scheduler name "${schedulerName}"`;
  if (pluginsAt(plugins, 'queueSort').length === 0)
    return `only one queue sort plugin required for ${profile}, but got 0`;
  return pluginsAt(plugins, 'bind').length === 0
    ? `at least one bind plugin is needed for ${profile}`
    : undefined;
}

/** The model runs a plugin at the first point exactly if it is enabled at the second. */
const COUPLED = [
  ['preFilter', 'filter'],
  ['preScore', 'score'],
  ['reserve', 'filter'],
  ['preBind', 'filter'],
] as const;

/** The extension points at which the model runs a plugin that the profile has disabled. */
export function ignoredPoints(plugins: Plugins): readonly ExtensionPoint[] {
  const split = COUPLED.filter(([point, main]) =>
    namesAt(plugins, main).some(
      (name) => REGISTRY.get(name)?.includes(point) && !namesAt(plugins, point).includes(name),
    ),
  ).map(([point]) => point);
  return namesAt(plugins, 'preEnqueue').includes('SchedulingGates') ? split : ['preEnqueue', ...split];
}
