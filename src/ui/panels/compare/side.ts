import type { BranchInfo } from '../../../protocol/update.ts';
import type { Session } from '../../session/session.ts';

/** A branch as one half of the comparison. */
export interface CompareSide {
  readonly letter: 'A' | 'B';
  readonly branch: BranchInfo;
  readonly view: Session;
}
