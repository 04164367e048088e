/** Plays the example replays like `playCase`, but runs what several of them begin with only once. */
import { createWorld } from '../../src/engine/world/world.ts';
import { forkRecorded, TRACE_LIMITS } from '../../src/host/worker/branch-window.ts';
import { Branches } from '../../src/host/worker/branches.ts';
import { SessionHost } from '../../src/host/worker/session-host.ts';
import { BOOT_UNTIL_US } from '../../src/protocol/default-world.ts';
import type { NoteEvent } from '../../src/protocol/trace.ts';
import {
  type Case,
  CASE_PRESET,
  CASE_SEED,
  type Driver,
  makeUntidy,
  perform,
} from '../../src/ui/scene/testing/cases.ts';
import { TraceWindow } from '../../src/ui/trace/trace-window.ts';

const EVENTS_MAX = 20_000;

export type PlayedCase = Driver & { readonly action: NoteEvent };

function driverOf(preset: string, branches: Branches): Driver {
  const trace = new TraceWindow();
  const host = new SessionHost(
    (update) => {
      if (update.kind === 'trace') trace.apply(update);
      else if (update.kind === 'refused') throw new Error(update.message);
    },
    TRACE_LIMITS,
    { booted: () => branches },
  );
  const untilUs = Math.max(BOOT_UNTIL_US, branches.current.timeline.frontierUs);
  host.handle({ kind: 'start', id: 1, record: { version: 2, seed: CASE_SEED, preset, steps: [] }, untilUs });
  return {
    trace,
    roster: branches.world.roster,
    act: (action, atUs = trace.frontierUs) =>
      host.handle({ kind: 'act', id: 1, atUs, playedToUs: atUs, action }),
    runTo(us) {
      while (trace.frontierUs < us) host.handle({ kind: 'run', id: 1, untilUs: us, eventsMax: EVENTS_MAX });
    },
  };
}

const copyOf = ({ world, current }: Branches): Branches =>
  new Branches(world, TRACE_LIMITS, forkRecorded(current, current.timeline.frontierUs));

/** One key for the cluster before each line. */
const keysOf = ({ preset = CASE_PRESET, lines }: Case): readonly string[] =>
  lines.map((_, i) => JSON.stringify([preset, ...lines.slice(0, i)]));

export function casePlayer(cases: readonly Case[]): {
  readonly play: (example: Case) => PlayedCase;
  readonly forget: () => void;
} {
  const shared = new Set(cases.flatMap(keysOf).filter((key, i, all) => all.indexOf(key) < i));
  const saved = new Map<string, Branches>();
  const play = (example: Case): PlayedCase => {
    const { preset = CASE_PRESET, lines } = example;
    const keys = keysOf(example);
    const start = keys.findLastIndex((key) => saved.has(key));
    const known = saved.get(keys[start] ?? '');
    const branches = known ? copyOf(known) : new Branches(createWorld(preset, CASE_SEED));
    const driver = driverOf(preset, branches);
    if (!known) makeUntidy(driver);
    const actions = lines.flatMap((line, i) => {
      if (i < start) return [];
      const key = keys[i] ?? '';
      if (i > start && shared.has(key)) saved.set(key, copyOf(branches));
      return perform(driver, line);
    });
    return { ...driver, action: actions.at(-1) as NoteEvent };
  };
  return { play, forget: () => saved.clear() };
}
