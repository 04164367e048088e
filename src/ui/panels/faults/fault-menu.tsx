import type { Selection } from '../../session/state.ts';
import { ANY_TARGET } from '../../session/any-target.ts';
import { BreakMenu } from './break-menu.tsx';
import { TargetMenu } from './target-menu.tsx';

interface FaultMenuProps {
  readonly target: Selection;
  readonly onDone: () => void;
}

/** What may go wrong with `target`, only what applies to it now; calls `onDone` when something was chosen. */
export function FaultMenu({ target, onDone }: FaultMenuProps) {
  return target.id === ANY_TARGET.id ? (
    <BreakMenu onDone={onDone} />
  ) : (
    <TargetMenu target={target} onDone={onDone} />
  );
}
