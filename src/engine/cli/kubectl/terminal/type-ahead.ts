/**
 * A new line interrupts the running command, but first gives a pending request a moment to finish. Lessons enter
 * a line at the very instant when the previous one ends, and another release may replay such a run slightly
 * slower.
 */
import type { Action } from '../../../../protocol/action.ts';
import { changeSession, type Draft, findJob, type TerminalTimer } from './draft.ts';
import { takeConfirmation } from './machine-calls.ts';
import { enterLine, interruptAttached } from './session.ts';

const GRACE_IN_US = 200_000;
const POLL_IN_US = 1_000;
/** After Ctrl-C, `kubectl run -it --rm` waits for its Pod to end and then deletes it. */
const DETACH_IN_US = 5_000_000;
const DETACH_POLL_IN_US = 50_000;
const ENDLESS: readonly unknown[] = ['table', 'events', 'log', 'port-forward'];

type LineAction = Extract<Action, { kind: 'kubectl' }>;
type HeldLine = Extract<TerminalTimer, { for: 'line' }>;

const isAwaitingResponse = (draft: Draft, id: string): boolean =>
  draft.state.sessions.get(id)?.running === true &&
  findJob(
    draft,
    ({ session, pending }) => session === id && pending !== null && !ENDLESS.includes(pending.follow?.kind),
  ) !== undefined;

const heldIn = ({ state }: Draft, id: string): readonly number[] => state.sessions.get(id)?.heldLines ?? [];

/** A timer keeps the action as the cause of the line, which the end of the previous command would not. */
function poll({ context }: Draft, line: HeldLine): void {
  context.timer({
    name: `line ${line.action.session} ${line.ticket}`,
    afterInUs: line.awaitsEnd ? DETACH_POLL_IN_US : POLL_IN_US,
    data: line,
  });
}

export function enterOrHoldLine(draft: Draft, action: LineAction): void {
  if (takeConfirmation(draft, action.session, action.line)) return;
  const held = heldIn(draft, action.session);
  const awaitsEnd = interruptAttached(draft, action.session);
  if (held.length === 0 && !awaitsEnd && !isAwaitingResponse(draft, action.session))
    return enterLine(draft, action);
  const ticket = (held.at(-1) ?? 0) + 1;
  changeSession(draft, action.session, { heldLines: [...held, ticket] });
  poll(draft, {
    for: 'line',
    action,
    ticket,
    awaitsEnd,
    untilUs: draft.context.nowUs + (awaitsEnd ? DETACH_IN_US : GRACE_IN_US),
  });
}

export function onHeldLineTimer(draft: Draft, line: HeldLine): void {
  const { action, ticket, untilUs } = line;
  const [first = ticket, ...rest] = heldIn(draft, action.session);
  const isRunning = line.awaitsEnd
    ? draft.state.sessions.get(action.session)?.running
    : isAwaitingResponse(draft, action.session);
  const isBusy = draft.context.nowUs < untilUs && isRunning;
  if (first !== ticket || isBusy) return poll(draft, line);
  enterLine(draft, action);
  changeSession(draft, action.session, { heldLines: rest });
}
