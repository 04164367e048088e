/** A mistake in a file that somebody wrote, such as a lesson or a lab. */
export interface FileProblem {
  readonly file: string;
  readonly line: number;
  readonly text: string;
}
