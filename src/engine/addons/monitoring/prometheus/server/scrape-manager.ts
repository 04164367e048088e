/**
 * Turns discovered objects into targets: starts scraping new ones and ends those that are gone. Models
 * scrape/manager.go and scrape.go (Sync).
 */
import type { SortedMap } from '../../../../../base/collections/sorted-map.ts';
import { isObject } from '../../../../../kube/json/value.ts';
import type { Context } from '../../../../sim/part.ts';
import { addInformer, type InformerSet, storeOf } from '../../../../client-go/informer.ts';
import { dropCall } from '../../../../os/net/web-client.ts';
import type { ScrapeConfig } from '../config/scrape-config.ts';
import { type Discovery, readDiscovery } from '../discovery/discovery.ts';
import { groupsOf } from '../discovery/groups.ts';
import type { DiscoveryCaches, TargetGroup } from '../discovery/metadata.ts';
import { keyOf } from '../labels.ts';
import { readTarget } from '../relabel/target.ts';
import { endTarget, NO_MEMORY, targetLimitProblem } from '../scrape/scrape.ts';
import { type Target, timingOf } from '../scrape/target.ts';
import { offsetInMs } from './interval-offset.ts';
import { nowMsOf, printSlogLine } from '../../../../os/slog.ts';
import type { ActiveTarget, Job, PrometheusOptions, PrometheusState } from './types.ts';

export const DISCOVERY_TIMER = 'discover';
export const SCRAPE_TIMER = 'scrape/';
/** Changes are gathered for so long. */
const REST_IN_US = 5_000_000;

const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

export function jobOf({ place }: PrometheusOptions, { jobName, discoveries }: ScrapeConfig): Job {
  const [namespace = ''] = place.container.split('/');
  const read = listOf(discoveries['kubernetes_sd_configs']).map((entry) => readDiscovery(entry, namespace));
  const errors = read.flatMap((each) => ('error' in each ? [each.error] : []));
  return {
    name: jobName,
    discoveries: read.filter((each) => 'role' in each),
    dropped: 0,
    error: errors[0] ?? '',
  };
}

export function watchFor(set: InformerSet, jobs: readonly Job[], context: Context): InformerSet {
  let next = set;
  for (const { discoveries } of jobs)
    for (const { informers } of discoveries)
      for (const informer of informers) next = addInformer(next, informer, context);
  return next;
}

/** Something has changed: targets are looked at again soon. */
export function discoverSoon(state: PrometheusState, context: Context): PrometheusState {
  if (state.isDiscoveryDue) return state;
  context.timer({ name: DISCOVERY_TIMER, afterInUs: REST_IN_US, periodic: true, background: true });
  return { ...state, isDiscoveryDue: true };
}

function knownOf(set: InformerSet, { sources }: Discovery): DiscoveryCaches {
  return {
    *all(resource) {
      for (const name of sources[resource] ?? []) yield* storeOf(set, name).values();
    },
    find(resource, key) {
      for (const name of sources[resource] ?? []) {
        const found = storeOf(set, name).get(key);
        if (found !== undefined) return found;
      }
      return undefined;
    },
    isWatched: (resource) => sources[resource] !== undefined,
  };
}

function isSynced(set: InformerSet, { informers }: Discovery): boolean {
  return informers.every(({ name }) => set.informers.get(name)?.synced === true);
}

function staticGroups({ discoveries }: ScrapeConfig): readonly TargetGroup[] {
  return listOf(discoveries['static_configs']).map((entry, i) => {
    const { targets, labels } = isObject(entry) ? entry : {};
    const own = Object.entries(isObject(labels) ? labels : {}).map(([name, value]) => [name, String(value)]);
    return {
      source: String(i),
      labels: Object.fromEntries(own) as Record<string, string>,
      targets: listOf(targets).map((address) => ({ __address__: String(address) })),
    };
  });
}

interface Found {
  readonly job: Job;
  readonly targets: readonly Target[];
}

/** Targets of a job as things are now; of equal ones there is one. */
function find(set: InformerSet, config: ScrapeConfig, job: Job): Found {
  const groups = [
    ...staticGroups(config),
    ...job.discoveries
      .filter((each) => isSynced(set, each))
      .flatMap((each) => groupsOf(each, knownOf(set, each))),
  ];
  const targets = new Map<string, Target>();
  let dropped = 0;
  let error = '';
  for (const group of groups)
    for (const labels of group.targets) {
      const read = readTarget(config, labels, group.labels);
      if ('dropped' in read) dropped += 1;
      else if ('error' in read) error = read.error;
      else targets.set(`${keyOf(read.labels)} ${read.url}`, { config, labels: read.labels, url: read.url });
    }
  const problem = targetLimitProblem(targets.size, config.targetLimit);
  return { job: { ...job, dropped, error: problem ?? error }, targets: [...targets.values()] };
}

const targetKey = ({ config, labels, url }: Target) => `${config.jobName} ${keyOf(labels)} ${url}`;

function begin(target: Target, key: string, context: Context): ActiveTarget {
  const afterInMs = offsetInMs(key, timingOf(target).intervalInMs, nowMsOf(context));
  context.timer({
    name: SCRAPE_TIMER + key,
    afterInUs: Math.round(afterInMs * 1000),
    periodic: true,
    background: true,
  });
  return { target, memory: NO_MEMORY, health: 'unknown', error: '', scrapedAtMs: 0, durationInS: 0 };
}

/** A target is no longer there: what is under way is given up, and its series end. */
function end(
  { place }: PrometheusOptions,
  state: PrometheusState,
  key: string,
  { target, memory }: ActiveTarget,
  context: Context,
): PrometheusState {
  context.cancel(SCRAPE_TIMER + key);
  return {
    ...state,
    web: dropCall(state.web, place, SCRAPE_TIMER + key, context),
    store: endTarget(state.store, target, memory, nowMsOf(context)),
    targets: state.targets.without(key),
  };
}

export function discover(
  options: PrometheusOptions,
  before: PrometheusState,
  context: Context,
): PrometheusState {
  const { config, informers } = before;
  const found = config.scrapes.map((scrape, i) => find(informers, scrape, before.jobs[i] as Job));
  const managers = config.alertmanagers.map((each, i) =>
    find(informers, each, before.alertmanagerJobs[i] as Job),
  );
  for (const { job } of found)
    if (job.error !== '' && !before.jobs.some(({ name, error }) => name === job.name && error === job.error))
      printSlogLine(
        options.place,
        'ERROR',
        'scrape.go:447',
        'Creating target failed',
        { scrape_pool: job.name, err: job.error },
        context,
      );
  const wanted = new Map(
    found.flatMap(({ targets }) => targets.map((each) => [targetKey(each), each] as const)),
  );
  let state: PrometheusState = {
    ...before,
    isDiscoveryDue: false,
    jobs: found.map(({ job }) => job),
    alertmanagerJobs: managers.map(({ job }) => job),
    alertmanagers: managers.flatMap(({ targets }) => targets),
  };
  for (const [key, active] of before.targets)
    if (!wanted.has(key)) state = end(options, state, key, active, context);
  let targets: SortedMap<ActiveTarget> = state.targets;
  for (const [key, target] of wanted) {
    const known = targets.get(key);
    if (known === undefined) targets = targets.with(key, begin(target, key, context));
    else if (known.target.config !== target.config) {
      // Other rules may have come with the new configuration: every series is looked at again.
      const memory = { ...NO_MEMORY, current: known.memory.current };
      targets = targets.with(key, { ...known, target, memory });
    }
  }
  return { ...state, targets };
}
