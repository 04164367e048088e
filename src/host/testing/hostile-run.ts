/** Runs hostile input against a cluster, and throws at an exception or at runaway work. */
import { streamSeed, WordStream } from '../../base/hashing/random-stream.ts';
import { createTimeline, createWorld, type Timeline, type World } from '../../engine/world/world.ts';
import type { Action } from '../../protocol/action.ts';
import type { TraceEvent } from '../../protocol/trace.ts';
import { viewStateOf } from '../worker/view-state-of.ts';
import { HostileUser, ODD_NAMES } from './hostile-actions.ts';
import { randomAction } from './monkey-actions.ts';

const SECOND = 1_000_000;

/** Work that counts as a runaway: in a burst, and per second over the ten seconds after the last action. */
const BURST_STEPS_MAX = 150_000;
const STEPS_PER_SECOND_MAX = 25_000;
const LOG_LENGTH_MAX = 5_000_000;

/** Signs that a JavaScript value or error has reached the user. */
const LEAK = /\[native code\]|\[object Object\]|Cannot read properties|is not a function|is not iterable/;

export function problemIn(event: TraceEvent): string | undefined {
  if (event.kind !== 'log') return undefined;
  if (event.text.length > LOG_LENGTH_MAX) return `${event.source} printed ${event.text.length} characters`;
  const at = event.text.search(LEAK);
  return at < 0 ? undefined : `${event.source} printed: ${event.text.slice(Math.max(0, at - 200), at + 100)}`;
}

export class HostileRun {
  readonly timeline: Timeline;
  private readonly world: World;
  private readonly random: WordStream;
  private readonly user: HostileUser;
  /** The stored objects, by resource and key. */
  private readonly objects = new Map<string, Map<string, object>>();

  constructor(preset: string, seed: number, names = ODD_NAMES) {
    this.world = createWorld(preset, seed);
    this.timeline = createTimeline(this.world);
    this.random = new WordStream(new Int32Array(streamSeed(seed, 'hostile')), 0);
    this.user = new HostileUser(this.random, names);
    for (const [key, object] of this.world.objects) this.store(key, object);
  }

  /** Plays `count` actions. `samples` are valid actions, such as a lesson's, which it plays in order with typos. */
  play(count: number, samples: readonly Action[]): void {
    const { random, user } = this;
    this.wait(5 * SECOND);
    this.act(
      user.type('kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80'),
    );
    this.act(user.type('kubectl run shell --image=busybox -- sleep infinity'));
    this.wait(6 * SECOND);
    const left = [...samples];
    for (let n = 0; n < count; n += 1) {
      const sample = random.next() < 0.4 ? left.shift() : undefined;
      this.act(sample === undefined ? this.nextAction() : this.withTypo(sample));
      this.wait(random.pick([0.1, 0.3, 0.3, 1, 3]) * SECOND);
    }
    let steps = 0;
    for (let n = 0; n < 10; n += 1) steps += this.wait(SECOND);
    if (steps > 10 * STEPS_PER_SECOND_MAX) throw new Error(`runaway: ${steps / 10} steps a second`);
  }

  private withTypo(sample: Action): Action {
    const { random, user } = this;
    if (sample.kind !== 'kubectl') return sample;
    const garble = (text: string) => (random.next() < 0.3 ? user.garble(text) : text);
    const files = Object.entries(sample.files ?? {}).map(([name, text]) => [name, garble(text)] as const);
    return user.type(files.length === 0 ? garble(sample.line) : sample.line, Object.fromEntries(files));
  }

  private nextAction(): Action {
    const { random, user, world } = this;
    const chance = random.next();
    if (chance < 0.05) return randomAction(random, { ...world, hops: [], faults: [] });
    if (chance < 0.55) return user.anything();
    const [key, object] = random.pick([...random.pick([...this.objects.values()])]);
    return user.edit(key, object);
  }

  private store(key: string, object: object): void {
    const resource = key.slice(0, key.indexOf('/'));
    this.objects.set(resource, (this.objects.get(resource) ?? new Map<string, object>()).set(key, object));
  }

  private act(action: Action): void {
    this.timeline.act(this.timeline.frontierUs, action);
  }

  /** Returns the number of steps that the simulator took. */
  private wait(inUs: number): number {
    const { timeline } = this;
    const { simulator } = timeline;
    const from = simulator.trace.size;
    const steps = timeline.run(timeline.frontierUs + Math.round(inUs), BURST_STEPS_MAX);
    if (steps === BURST_STEPS_MAX) throw new Error(`runaway: ${steps} steps in ${inUs / SECOND} s`);
    for (const event of simulator.trace.events(from)) {
      const problem = problemIn(event);
      if (problem !== undefined) throw new Error(problem);
      if (event.kind === 'object') this.store(event.key, simulator.trace.payloadOf(event.id) as object);
    }
    for (const [number] of simulator.present()) viewStateOf(simulator, number);
    return steps;
  }
}
