import type { Action } from '../../../protocol/action.ts';

/** A kubectl command line, with the files that it refers to. */
export interface Command {
  readonly line: string;
  readonly files?: Readonly<Record<string, string>>;
  /** The label of its button, shown when several commands are listed together. */
  readonly title?: string;
  /** The line already names its cluster, as the commands of lessons do. */
  readonly isAsIs?: boolean;
}

/** The kubectl commands among the actions. */
export const commandsOf = (
  actions: readonly (Action | null | undefined)[],
  title?: string,
): readonly Command[] =>
  actions.flatMap((action) =>
    action?.kind === 'kubectl' ? [{ line: action.line, files: action.files, title }] : [],
  );
