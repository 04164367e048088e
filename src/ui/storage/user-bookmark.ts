/** A timeline bookmark that the user has named. */

/** A place on the timeline that the reader has named. */
export interface UserBookmark {
  readonly branch: string;
  readonly atUs: number;
  readonly name: string;
}
