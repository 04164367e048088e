import type { ScrapedCounter } from '../../../../../protocol/addons/metrics.ts';
import type { SmallMap } from '../../../../../base/collections/small-map.ts';
import type { SortedMap } from '../../../../../base/collections/sorted-map.ts';
import type { PartId, PartKind } from '../../../../../protocol/ids.ts';
import type { InformerSet } from '../../../../client-go/informer.ts';
import type { WebClient } from '../../../../os/net/web-client.ts';
import type { ServerConfig as Place } from '../../../../wires/program.ts';
import type { Files, ServerConfig } from '../config/server-config.ts';
import type { Discovery } from '../discovery/discovery.ts';
import type { GroupState } from '../rules/group.ts';
import type { ScrapeMemory } from '../scrape/scrape.ts';
import type { Target } from '../scrape/target.ts';
import type { Store } from '../store/store.ts';
import type { Flags } from './flags.ts';
import type { ClientState } from '../../../../client-go/client.ts';

export interface PrometheusOptions {
  readonly id: PartId;
  readonly kind: PartKind;
  readonly apiserver: PartId;
  /** Components of Kubernetes by the addresses at which they serve metrics: `192.0.2.10:10250` → `kubelet/node-1`. */
  readonly components: ReadonlyMap<string, PartId>;
  readonly place: Place;
  readonly flags: Flags;
}

export interface ActiveTarget {
  readonly target: Target;
  readonly memory: ScrapeMemory;
  readonly health: 'unknown' | 'up' | 'down';
  readonly error: string;
  /** Of the last scrape that has ended; 0 before the first. */
  readonly scrapedAtMs: number;
  readonly durationInS: number;
  readonly counter?: ScrapedCounter;
}

export interface RunningGroup {
  readonly file: string;
  readonly state: GroupState;
  readonly evaluatedAtMs: number;
}

/** Targets of one job as discovery has found them. */
export interface Job {
  readonly name: string;
  readonly discoveries: readonly Discovery[];
  /** How many rules have dropped. */
  readonly dropped: number;
  /** Why there are none. */
  readonly error: string;
}

export interface PrometheusState {
  readonly phase: 'serving' | 'ended';
  readonly failure: string;
  /** It has found the data of a time before, and has not looked for its alerts there yet. */
  readonly isRestart: boolean;
  readonly startedAtMs: number;
  readonly files: Files;
  readonly config: ServerConfig;
  /** Empty when the last reading of the configuration went well. */
  readonly reloadError: string;
  readonly reloadedAtMs: number;
  readonly informers: InformerSet;
  readonly jobs: readonly Job[];
  readonly alertmanagerJobs: readonly Job[];
  readonly isDiscoveryDue: boolean;
  readonly store: Store;
  /** By job and labels. */
  readonly targets: SortedMap<ActiveTarget>;
  readonly alertmanagers: readonly Target[];
  /** By file and name. */
  readonly groups: SmallMap<string, RunningGroup>;
  readonly web: WebClient;
  readonly components: ComponentClients;
  /** Messages to Alertmanagers: all, and those that failed. */
  readonly notifications: { readonly sent: number; readonly failed: number };
}

/** One HTTP client per Kubernetes component that has been scraped. */
export type ComponentClients = SmallMap<PartId, ClientState>;
