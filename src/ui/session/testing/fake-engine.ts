/** A fake engine for storage tests: it tracks branches and simulates nothing. */
import { type SessionStep, stepsOf } from '../../../protocol/action.ts';
import type { Command } from '../../../protocol/command.ts';
import type { TraceUpdate, Update } from '../../../protocol/update.ts';
import { branchRegistryOf } from '../../storage/branch-registry.ts';
import type { EnginePort } from '../engine-port.ts';

export interface FakeEngine extends EnginePort {
  /** Every step that the engine carries out, or was started with, in order. */
  readonly steps: () => readonly SessionStep[];
  readonly end: () => void;
  /** Reports a crash, and handles no command until it is respawned. */
  readonly crash: () => void;
}

/** Responds in order, `inMs` after each command. Replaying a session takes `replayInMs` longer. */
export function fakeEngine(inMs = 0, replayInMs = 0): FakeEngine {
  let listen: (update: Update) => void = () => undefined;
  let steps: readonly SessionStep[] = [];
  let frontierUs = 0;
  let hasEnded = false;
  let hasCrashed = false;
  let generation = 0;
  let busyUntilMs = 0;
  const tell = (update: Update) => listen(update);

  const tellAll = (id: number, rewindToUs: number) => {
    const book = branchRegistryOf(steps);
    const branches = book.branches.map((name) => ({
      id: name,
      name,
      parent: '',
      forkAtUs: 0,
      frontierUs,
      journal: name === book.current ? book.actions : [],
      canUndo: true,
      canRedo: true,
    }));
    tell({ kind: 'branches', id, current: book.current, branches });
    tell(traceOf(book.current, rewindToUs, frontierUs));
  };

  const handle = (command: Command) => {
    const { id } = command;
    switch (command.kind) {
      case 'start':
        steps = command.record.version === 2 ? command.record.steps : [];
        frontierUs = command.untilUs;
        tell({ kind: 'started', id, roster: [], links: [], charts: [], epochSeconds: 0, branch: 'main' });
        return tellAll(id, -1);
      case 'run':
        frontierUs = Math.max(frontierUs, command.untilUs);
        tell(traceOf(branchRegistryOf(steps).current, -1, frontierUs));
        return tell({ kind: 'frontier', id, branch: branchRegistryOf(steps).current, frontierUs });
      case 'record':
        return tell({ kind: 'record', id, record: { version: 1, seed: 1, preset: 'standard', journal: [] } });
      case 'get-object':
        return tell({ kind: 'object', id, key: command.key, object: null });
      case 'act':
      case 'begin':
      case 'fork':
      case 'undo':
      case 'redo':
      case 'switch-branch':
      case 'rename-branch':
      case 'delete-branch': {
        const { id: _id, ...step } = command;
        steps = [...steps, step];
        if ('atUs' in step) frontierUs = step.atUs;
        return tellAll(id, 'atUs' in step ? step.atUs : -1);
      }
      default:
        return undefined;
    }
  };

  return {
    steps: () => steps,
    end: () => {
      hasEnded = true;
    },
    onUpdate: (fn) => {
      listen = fn;
    },
    crash: () => {
      hasCrashed = true;
      tell({ kind: 'broken', message: 'crashed', stack: '' });
    },
    respawn: () => {
      generation += 1;
      hasCrashed = false;
      busyUntilMs = 0;
    },
    post: (command) => {
      const sentIn = generation;
      const isReplay = command.kind === 'start' && stepsOf(command.record).length > 0;
      busyUntilMs = Math.max(busyUntilMs, Date.now() + inMs) + (isReplay ? replayInMs : 0);
      const isAlive = () => !hasEnded && !hasCrashed && sentIn === generation;
      setTimeout(() => isAlive() && handle(command), busyUntilMs - Date.now());
    },
  };
}

function traceOf(branch: string, rewindToUs: number, frontierUs: number): TraceUpdate {
  const nothing = { events: [], viewStates: [], objects: [], faults: [] };
  return { kind: 'trace', branch, rewindToUs, keptEvents: 0, ...nothing, frontierUs, hash: '' };
}
