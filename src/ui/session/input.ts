import type { Action } from '../../protocol/action.ts';

/** Something that the user asked for, described well enough to list it while it waits. */
export type Input =
  | Action
  | { readonly kind: 'switch-branch' | 'rename-branch' | 'delete-branch'; readonly branch: string }
  | { readonly kind: 'undo' | 'redo' | 'begin' | 'fork' | 'bookmark' | 'arrange' | 'playback' }
  /** A link or an earlier session, another world, and a moment that becomes a branch. */
  | { readonly kind: 'open-session' | 'open-world' | 'open-branch' };

const PAGE_INPUT =
  /^(?:(?:switch|rename|delete)-branch|undo|redo|begin|fork|bookmark|arrange|playback|open-.*)$/;

export const isAction = (input: Input): input is Action => !PAGE_INPUT.test(input.kind);
