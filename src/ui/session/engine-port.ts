/** The message interface between the page and the engine. */
import type { Command, Prefetch } from '../../protocol/command.ts';
import type { Update } from '../../protocol/update.ts';

export type UpdateOf<Kind extends Update['kind']> = Extract<Update, { kind: Kind }>;

/** Commands go to the engine and updates come back, as one-way messages. */
export interface EnginePort {
  readonly post: (command: Command) => void;
  readonly prefetch?: (request: Prefetch) => void;
  /** Only one listener: the session. */
  readonly onUpdate: (listen: (update: Update) => void) => void;
  /** Ends the engine, however stuck it is, and makes an empty one; what it was doing is lost. */
  readonly respawn: () => void;
  /** True while commands are held back on purpose, so that silence says nothing about the engine. */
  readonly isHeld?: () => boolean;
  /** Starts a second engine, for work that must not delay this one. */
  readonly connectAnother?: () => DisposableEngine;
}

/** An extra engine, for a rehearsal or for grading. Its user ends it. */
export interface DisposableEngine extends EnginePort {
  readonly end: () => void;
}
