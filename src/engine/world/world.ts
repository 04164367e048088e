import type { ChartPicture } from '../../protocol/view-state.ts';
import type { LinkEntry, RosterEntry } from '../../protocol/update.ts';
import type { SimulatorConfig } from '../sim/simulator-core.ts';
import { type Summarizer, Timeline } from '../sim/timeline.ts';
import { routeAction } from './actions.ts';
import { bootstrapObjects } from './bootstrap/bootstrap.ts';
import { federationBlueprint, type WorldBlueprint } from './federation/federation.ts';
import { latencyOf } from './network/latency.ts';
import { keyOfObject } from './bootstrap/object-key.ts';
import { linksOf, joiningMachineOf, dynamicComponentsOf, partsOf, serviceLauncherOf } from './roster.ts';
import { presetOf } from './presets.ts';
import type { Topology } from './topology.ts';

export { routeAction } from './actions.ts';
export { answerAddOnQuery } from './add-ons.ts';
export { Timeline } from '../sim/timeline.ts';
export type { SavedCheckpoint } from '../sim/checkpoints.ts';
export type { Simulator } from '../sim/simulator.ts';
export { EXTERNAL_RESPONSE_CODE } from '../sim/part-context.ts';
export { requestFrom } from '../cli/kubectl/external-clients.ts';
export { planDocument } from '../control-plane/apiserver/stages/non-resource.ts';
export type { HttpMessage, HttpResponse, HttpStreamEvent } from '../wires/http.ts';

/** A world ready to run: its parts, who talks to whom, and what etcd held at the start. */
export interface World {
  readonly config: SimulatorConfig;
  readonly roster: readonly RosterEntry[];
  readonly links: readonly LinkEntry[];
  readonly charts: readonly ChartPicture[];
  readonly epochSeconds: number;
  readonly objects: WorldBlueprint['objects'];
}

function groundOf(topology: Topology, seed: number): WorldBlueprint {
  const bootstrap = bootstrapObjects(topology, seed);
  const parts = partsOf(topology, bootstrap);
  return {
    parts,
    links: linksOf(topology),
    latency: latencyOf,
    dynamicComponents: dynamicComponentsOf(topology, parts),
    machine: joiningMachineOf(topology),
    launchService: serviceLauncherOf(topology, parts),
    objects: bootstrap.map(([, object]) => [keyOfObject(object), object]),
  };
}

/** Builds the world that a session names. Throws an Error with a sentence when there is no such preset. */
export function createWorld(preset: string, seed: number, settings: Partial<Topology> = {}): World {
  const topology = { ...presetOf(preset), ...settings };
  const { objects, ...ground } =
    topology.clusters === undefined ? groundOf(topology, seed) : federationBlueprint(topology, seed);
  const { parts, links } = ground;
  const charts = new Map<string, ChartPicture>();
  for (const part of parts) for (const picture of part.charts ?? []) charts.set(picture.id, picture);
  const { epochSeconds } = topology;
  return {
    config: { seed, ...ground, epochSeconds, routeAction },
    roster: parts.map(({ id, kind, title, machine, charts: own }) => ({
      id,
      kind,
      title,
      machine,
      charts: own?.map((picture) => picture.id) ?? [],
    })),
    links,
    charts: [...charts.values()],
    epochSeconds,
    objects,
  };
}

/** A world's first branch, booted. */
export function createTimeline(world: World, summarize?: Summarizer): Timeline {
  return Timeline.start(world.config, summarize);
}
