/** The manifest that a lesson step shows beside its record, and what the learner has filled in. */

/** The keys and list indexes that lead to a field. */
export type FieldPath = readonly (string | number)[];

export interface ManifestField {
  readonly path: FieldPath;
  /** Its value as the file has it, on one line. */
  readonly written: string;
  /** Its place among the blanks, which are in the file's order. */
  readonly blank?: number;
}

/** A line of the file. A line with several chosen fields is split into one row for each. */
export interface ManifestRow {
  /** Counted from 1. */
  readonly line: number;
  readonly indent: number;
  /** The text before, of and after a field's value. Any other row has only the first. */
  readonly parts: readonly [before: string, value: string, after: string];
  /** The index of the field that it names, or continues. */
  readonly field?: number;
  readonly isContinued?: boolean;
  /** Where room is short, the rows with the highest rank are left out first. A field's own row has 0. */
  readonly rank: number;
}

export interface StepManifest {
  readonly file: string;
  /** The lesson's command that comes with the file, or empty. */
  readonly command: string;
  readonly object: Readonly<Record<'apiVersion' | 'kind' | 'name' | 'namespace', string>>;
  /** In the file's order. */
  readonly fields: readonly ManifestField[];
  readonly rows: readonly ManifestRow[];
  readonly lineCount: number;
  /** The whole file, cut at the blanks. */
  readonly pieces: readonly string[];
}

/** What kube-apiserver answered to a dry run with these values. */
export interface DryRun {
  readonly values: readonly string[];
  readonly object?: unknown;
  readonly error?: string;
  /** The only blank whose value is rejected even if the others are right, and the end of its path. */
  readonly culprit?: { readonly blank: number; readonly field: string } | undefined;
  /** A blank's own key, if it was typed before the value, as in `app=db`. */
  readonly repeatedKey?: string | undefined;
}

export interface TaskCheckState {
  /** The code of its name. */
  readonly code: string;
  readonly isPassed: boolean | undefined;
}

/** A task with blanks, as far as the learner has come. */
export interface TaskState {
  readonly values: readonly string[];
  /** `applied` lasts until the next keystroke. `solved` is the step after the task. */
  readonly phase: 'editing' | 'applying' | 'applied' | 'solved';
  readonly dryRun?: DryRun | undefined;
  readonly checks: readonly TaskCheckState[];
  /** When the answer's command runs. */
  readonly appliedAtUs?: number | undefined;
}

/** Going back to a task rewinds the cluster to before its answer, which is then only typed. */
export const isRewound = ({ appliedAtUs }: Pick<TaskState, 'appliedAtUs'>, us: number): boolean =>
  appliedAtUs !== undefined && us < appliedAtUs;

export function taskAt(task: TaskState, us: number): TaskState {
  if (!isRewound(task, us)) return task;
  const checks = task.checks.map(({ code }) => ({ code, isPassed: undefined }));
  return { values: task.values, phase: 'editing', dryRun: task.dryRun, checks };
}

export const MANIFEST_ROWS_MAX = 10;

export const blanksOf = ({ fields }: StepManifest): readonly ManifestField[] =>
  fields.filter(({ blank }) => blank !== undefined);

/** The file with these values in its blanks. A blank between quotes stays one string. */
export function filledIn({ pieces }: StepManifest, values: readonly string[]): string {
  return pieces.reduce((text, piece, i) => {
    const value = values[i - 1] ?? '';
    const quote = text.endsWith(piece.charAt(0)) ? piece.charAt(0) : '';
    if (quote === '"') return text + JSON.stringify(value).slice(1, -1) + piece;
    return text + (quote === "'" ? value.replaceAll("'", "''") : value) + piece;
  });
}
