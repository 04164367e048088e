/** A world that clients outside talk to: it takes their requests, lets its time follow the wall's, and hands out what it answers. */
import { performance } from 'node:perf_hooks';
import { createTimeline, createWorld, type Timeline } from '../../engine/world/world.ts';
import type { Fault } from '../../protocol/fault.ts';
import { endsExchange, type ExternalRequest } from '../../protocol/external-client.ts';
import { ExternalBridge } from '../worker/external-bridge.ts';
import type { Api, Listener } from './api.ts';
import { logError } from './http-server.ts';
import { Pace, type Speed } from './pace.ts';
import type { ScenarioFile } from './scenario-file.ts';

/** By then every part of a new world has found its place: a leader of etcd, of the controllers and of the scheduler, and all nodes in touch. */
const BOOTED_US = 12_000_000;
const TICK_IN_MS = 20;
/** How far a request may take the world ahead of the wall before it waits like everybody. */
const AHEAD_IN_US = 250_000;
/** Queue entries between two looks at the network. */
const EVENTS_PER_TICK = 20_000;
/** The history that `/history` can report: about an hour of an idle cluster. */
const STORED_EVENTS_MAX = 600_000;
const SECOND = 1_000_000;
const SETTLE_MAX_IN_US = 60 * SECOND;

export interface ClusterConfig {
  readonly preset: string;
  readonly seed: number;
  readonly speed: Speed;
  readonly scenario?: ScenarioFile | undefined;
}

export class Cluster implements Api {
  readonly timeline: Timeline;
  private readonly door: ExternalBridge;
  private readonly pace: Pace;
  private readonly listeners = new Map<number, Listener>();
  private readonly ticking: NodeJS.Timeout;
  private readonly scenario: ScenarioFile | undefined;
  /** Steps that are still to come. */
  private steps: ScenarioFile['steps'];

  constructor({ preset, seed, speed, scenario }: ClusterConfig) {
    this.timeline = createTimeline(createWorld(preset, seed));
    this.timeline.storedMax = STORED_EVENTS_MAX;
    this.scenario = scenario;
    this.steps = scenario?.steps ?? [];
    this.run(BOOTED_US);
    this.door = new ExternalBridge(this.timeline);
    this.pace = new Pace(speed, performance.now(), BOOTED_US);
    this.ticking = setInterval(() => this.contain(() => this.tick()), TICK_IN_MS);
  }

  /** Sends a request to kube-apiserver. Returns a function that cancels it. */
  ask(request: Omit<ExternalRequest, 'id'>, listener: Listener): () => void {
    this.contain(() => this.tick());
    const id = this.door.ask(request);
    let isAnswered = false;
    this.listeners.set(id, (message) => {
      isAnswered = true;
      listener(message);
    });
    const untilUs = this.timeline.frontierUs + AHEAD_IN_US;
    this.contain(() => {
      while (!isAnswered && this.timeline.frontierUs < untilUs) {
        this.run(Math.min(untilUs, this.timeline.simulator.nextDueUs()));
        this.handOut();
      }
    });
    return () => {
      if (this.listeners.delete(id)) this.door.giveUp(id);
    };
  }

  /** Lets time pass at once. */
  advance(inUs: number): void {
    this.runTo(this.timeline.frontierUs + inUs);
  }

  /** Goes on until no object but Leases and what nodes say of themselves has changed for `quietInUs`; a minute at most. */
  settle(quietInUs: number): void {
    const { trace } = this.timeline.simulator;
    const startUs = this.timeline.frontierUs;
    let place = trace.size;
    let changedUs = startUs;
    while (
      this.timeline.frontierUs < changedUs + quietInUs &&
      this.timeline.frontierUs < startUs + SETTLE_MAX_IN_US
    ) {
      this.runTo(this.timeline.frontierUs + SECOND / 10);
      for (; place < trace.size; place += 1) {
        const event = trace.rareAt(place);
        if (event?.kind === 'object' && !event.background && !event.key.startsWith('leases.'))
          changedUs = event.atUs;
      }
    }
  }

  break(fault: Fault): void {
    this.timeline.act(this.timeline.frontierUs, { kind: 'fault', fault });
  }

  close(): void {
    clearInterval(this.ticking);
  }

  /** Takes the world to an instant, or as far as `eventsMax` entries reach, with the steps that lie on the way. */
  private run(us: number, eventsMax?: number): void {
    for (let step = this.steps[0]; step !== undefined && step.atUs <= us; step = this.steps[0]) {
      this.timeline.run(step.atUs);
      this.steps = this.steps.slice(1);
      this.scenario?.actOrWarn(this.timeline, step);
    }
    this.timeline.run(us, eventsMax);
  }

  private runTo(us: number): void {
    // In slices, so that responses are sent before the trace drops them.
    do {
      this.run(us, EVENTS_PER_TICK);
      this.handOut();
    } while (this.timeline.frontierUs < us || this.timeline.simulator.nextDueUs() <= us);
    this.pace.skipTo(us);
  }

  /**
   * If the engine throws, the event that it was handling is lost and the simulation continues. Any open
   * request may have depended on that event, so all of them are disconnected instead of left waiting.
   */
  private contain(simulate: () => void): void {
    try {
      simulate();
    } catch (error) {
      logError(error);
      this.timeline.frontierUs = Math.max(this.timeline.frontierUs, this.timeline.simulator.nowUs);
      for (const listener of this.listeners.values()) listener(null);
    }
  }

  private tick(): void {
    const targetUs = this.pace.at(performance.now(), this.listeners.size > 0);
    if (targetUs <= this.timeline.frontierUs) return;
    this.run(targetUs, EVENTS_PER_TICK);
    this.handOut();
  }

  private handOut(): void {
    for (const { request, message } of this.door.heard()) {
      const listener = this.listeners.get(request);
      if (endsExchange(message)) this.listeners.delete(request);
      listener?.(message);
    }
  }
}
