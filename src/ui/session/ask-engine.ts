/** Sends one command and waits for its answer. Both functions reject if the engine refuses or fails. */
import type { Command } from '../../protocol/command.ts';
import type { Update } from '../../protocol/update.ts';
import type { NewCommand } from './engine-connection.ts';
import type { DisposableEngine, UpdateOf } from './engine-port.ts';
import type { Session } from './session.ts';

type AnswerKind = Extract<Update, { id: number }>['kind'];

/** Undefined if the update says nothing about the command. */
function outcomeOf<Kind extends AnswerKind>(
  update: Update,
  id: number,
  kind: Kind,
): UpdateOf<Kind> | Error | undefined {
  if (update.kind === kind && 'id' in update && update.id === id) return update as UpdateOf<Kind>;
  if (update.kind === 'broken' || (update.kind === 'refused' && update.id === id))
    return new Error(update.message);
  return update.kind === 'started' && update.id > id ? new Error('the engine was restarted') : undefined;
}

export function askSession<Kind extends AnswerKind>(
  session: Session,
  command: NewCommand,
  kind: Kind,
): Promise<UpdateOf<Kind>> {
  return new Promise((resolve, reject) => {
    const id = session.ask(command, (update) => {
      const outcome = outcomeOf(update, id, kind);
      if (outcome instanceof Error) reject(outcome);
      else if (outcome !== undefined) resolve(outcome);
      return outcome !== undefined;
    });
  });
}

/** For a command that brings its own record. The engine is ended afterwards. */
export function askOnce<Kind extends AnswerKind>(
  engine: DisposableEngine,
  command: NewCommand,
  kind: Kind,
): Promise<UpdateOf<Kind>> {
  return new Promise<UpdateOf<Kind>>((resolve, reject) => {
    engine.onUpdate((update) => {
      const outcome = outcomeOf(update, 1, kind);
      if (outcome instanceof Error) reject(outcome);
      else if (outcome !== undefined) resolve(outcome);
    });
    engine.post({ ...command, id: 1 } as Command);
  }).finally(() => engine.end());
}
