/** A fake engine for storage tests: it tracks branches and simulates nothing. */
import type { SessionStep } from '../../../protocol/action.ts';
import type { Command } from '../../../protocol/command.ts';
import type { TraceUpdate, Update } from '../../../protocol/update.ts';
import { branchRegistryOf } from '../../storage/branch-registry.ts';
import type { EnginePort } from '../engine-port.ts';

export interface FakeEngine extends EnginePort {
  /** Every step that the engine carries out, or was started with, in order. */
  readonly steps: () => readonly SessionStep[];
  readonly end: () => void;
}

/**
 * An engine that keeps book of branches and computes nothing: for tests of a session's way through slow storages, in which a real one would take
 * minutes. Answers `inMs` after it was asked, in order.
 */
export function fakeEngine(inMs = 0): FakeEngine {
  let listen: (update: Update) => void = () => undefined;
  let steps: readonly SessionStep[] = [];
  let frontierUs = 0;
  let hasEnded = false;
  const tell = (update: Update) => listen(update);

  const tellAll = (id: number, rewindToUs: number) => {
    const book = branchRegistryOf(steps);
    const branches = book.branches.map((name) => ({
      id: name,
      name,
      parent: '',
      forkAtUs: 0,
      frontierUs,
      journal: [],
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
    respawn: () => undefined,
    post: (command) => void setTimeout(() => hasEnded || handle(command), inMs),
  };
}

function traceOf(branch: string, rewindToUs: number, frontierUs: number): TraceUpdate {
  const nothing = { events: [], viewStates: [], objects: [], faults: [] };
  return { kind: 'trace', branch, rewindToUs, keptEvents: 0, ...nothing, frontierUs, hash: '' };
}
