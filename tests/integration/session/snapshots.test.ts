/** A session that starts from a snapshot must equal one that replays its steps. */
import { beforeAll, describe, expect, test } from 'vitest';
import { checksumOf } from '../../../src/base/graph/format.ts';
import { Inbox } from '../../../src/host/worker/inbox.ts';
import { SessionHost } from '../../../src/host/worker/session-host.ts';
import type { Snapshot, SnapshotStore } from '../../../src/host/worker/snapshot/snapshot-cache.ts';
import type { SessionStep } from '../../../src/protocol/action.ts';
import type { NewCommand } from '../../../src/ui/session/engine-connection.ts';
import type { UpdateOf } from '../../../src/ui/session/engine-port.ts';
import type { Update } from '../../../src/protocol/update.ts';

const SECOND = 1_000_000;
const LIMITS = { storedMax: 24_000, windowMax: 24_000 };
const KEY = { session: 'nodes-2 1', release: '1.0.0+aaaa' };
const END_US = 130 * SECOND;

const act = (second: number, line: string, playedTo = second): SessionStep => ({
  kind: 'act',
  atUs: second * SECOND,
  playedToUs: playedTo * SECOND,
  action: { kind: 'kubectl', session: 't1', line: `kubectl ${line}` },
});

/** Three branches. One has an action to redo, and a fourth can be reached only by redo. */
const STEPS: readonly SessionStep[] = [
  act(12, 'create deployment shop --image=nginx:1.27 --replicas=2'),
  act(100, 'scale deployment shop --replicas=3'),
  act(20, 'delete deployment shop', 100),
  { kind: 'begin', atUs: 12 * SECOND },
  { kind: 'undo' },
  { kind: 'fork', atUs: 21 * SECOND, name: 'spare' },
  { kind: 'switch-branch', branch: 'main', untilUs: 100 * SECOND },
  act(110, 'run web --image=nginx:1.27'),
  { kind: 'undo' },
];

/** A worker's inbox and host, over a store that holds one snapshot. */
class Engine {
  snapshot: Snapshot | undefined;
  private updates: Update[] = [];
  private readonly inbox: Inbox;
  private id = 0;

  constructor(snapshot?: Snapshot) {
    this.snapshot = snapshot;
    const snapshots: SnapshotStore = {
      read: () => Promise.resolve(structuredClone(this.snapshot)),
      write: (_session, written) => Promise.resolve(void (this.snapshot = written)),
    };
    const host = new SessionHost((update) => this.updates.push(update), LIMITS, { snapshots });
    this.inbox = new Inbox(
      (command) => host.handle(command),
      () => undefined,
    );
  }

  async ask<Kind extends Update['kind']>(command: NewCommand, kind: Kind): Promise<UpdateOf<Kind>> {
    this.updates = [];
    this.id += 1;
    this.inbox.take({ ...command, id: this.id });
    await new Promise((resolve) => setTimeout(resolve));
    return this.updates.findLast((update) => update.kind === kind) as UpdateOf<Kind>;
  }

  /** Returns how many steps it replayed. */
  async start(steps: readonly SessionStep[], untilUs: number, snapshot = KEY): Promise<number> {
    const record = { version: 2, seed: 1, preset: 'nodes-2', steps } as const;
    await this.ask({ kind: 'start', record, untilUs, snapshot }, 'trace');
    // One more `step-begun` follows the last step.
    return this.updates.filter(({ kind }) => kind === 'step-begun').length - 1;
  }

  async save(atUs: number): Promise<boolean> {
    return (await this.ask({ kind: 'save-snapshot', key: KEY, atUs }, 'snapshot-saved')).isWritten;
  }

  async hashesAt(atUs: number): Promise<string> {
    const { stateHash, traceHash } = await this.ask({ kind: 'state-hash', atUs }, 'state-hash');
    return `${stateHash} ${traceHash}`;
  }

  /** The branches after a step, and the hashes of the current one. */
  async after(step: SessionStep, atUs: number): Promise<unknown> {
    const { current, branches } = await this.ask(step, 'branches');
    return [current, branches.map((branch) => ({ ...branch, frontierUs: 0 })), await this.hashesAt(atUs)];
  }
}

let original: Engine;
let snapshot: Snapshot;
let hashesAtEnd: string;

beforeAll(async () => {
  original = new Engine();
  await original.start([], 12 * SECOND);
  for (const step of STEPS) await original.ask(step, 'branches');
  await original.ask({ kind: 'open-at', atUs: END_US }, 'trace');
  await original.save(END_US);
  snapshot = original.snapshot as Snapshot;
  hashesAtEnd = await original.hashesAt(END_US);
}, 120_000);

test('a short run gets no snapshot, and a long one gets the next only when it has moved on', async () => {
  const short = new Engine();
  await short.start(STEPS.slice(0, 1), 20 * SECOND);
  expect(await short.save(20 * SECOND)).toBe(false);
  const long = new Engine(snapshot);
  await long.start(STEPS, END_US);
  await long.save(END_US);
  expect(await long.save(END_US)).toBe(false);
  await long.ask({ kind: 'open-at', atUs: END_US + 150 * SECOND }, 'trace');
  expect(await long.save(END_US + 150 * SECOND)).toBe(true);
});

test('only the steps after the snapshot are replayed', async () => {
  const steps = [...STEPS, act(125, 'delete deployment shop')];
  const [restored, replayed] = [new Engine(snapshot), new Engine()];
  expect(await restored.start(steps, END_US)).toBe(1);
  expect(await replayed.start(steps, END_US)).toBe(steps.length);
  expect(await restored.hashesAt(END_US)).toBe(await replayed.hashesAt(END_US));
});

test('after a restore, the past, undo, redo and the other branches are as before', async () => {
  const restored = new Engine(snapshot);
  expect(await restored.start(STEPS, END_US)).toBe(0);
  for (const us of [END_US, 13 * SECOND, 60 * SECOND])
    expect(await restored.hashesAt(us)).toBe(await original.hashesAt(us));
  const further: readonly (readonly [SessionStep, number])[] = [
    [{ kind: 'redo' }, 115],
    [{ kind: 'undo' }, 115],
    [{ kind: 'undo' }, 105],
    [act(50, 'cordon node-1', 100), 55],
    [{ kind: 'switch-branch', branch: 'branch-2', untilUs: 25 * SECOND }, 25],
    [{ kind: 'redo' }, 14],
    [{ kind: 'undo' }, 26],
  ];
  for (const [step, second] of further)
    expect(await restored.after(step, second * SECOND)).toEqual(await original.after(step, second * SECOND));
});

describe('everything is replayed', () => {
  test('in another release', async () => {
    const engine = new Engine(snapshot);
    expect(await engine.start(STEPS, 0, { ...KEY, release: '1.0.0+bbbb' })).toBe(STEPS.length);
  });

  test.each([
    ['has lost its end', STEPS.slice(0, 1)],
    ['has another step', STEPS.with(0, act(12, 'get pods'))],
  ])('if the journal %s', async (_what, steps) => {
    expect(await new Engine(snapshot).start(steps, 0)).toBe(steps.length);
  });

  test('if the snapshot cannot be decoded', async () => {
    const { strings } = snapshot.graph;
    const bytes = snapshot.graph.bytes.slice(0, 5_000);
    const engine = new Engine({
      ...snapshot,
      graph: { bytes, strings, checksum: checksumOf(bytes, strings) },
    });
    expect(await engine.start(STEPS, END_US)).toBe(STEPS.length);
    expect(await engine.hashesAt(END_US)).toBe(hashesAtEnd);
  });
});
