/** Lists, adds and removes the user's bookmarks on the current branch. */
import type { UserBookmark } from './user-bookmark.ts';
import type { BranchInfo } from '../../protocol/update.ts';

interface BookmarkState {
  readonly bookmarks: readonly UserBookmark[];
  readonly branches: readonly BranchInfo[];
  /** The current branch. */
  readonly branch: string;
}

/** The reader's own bookmarks that lie on the current branch, by time: its own, and those of the past that it shares with others. */
export function userBookmarksOnBranch({
  bookmarks,
  branches,
  branch,
}: BookmarkState): readonly UserBookmark[] {
  const found: UserBookmark[] = [];
  let untilUs = Number.POSITIVE_INFINITY;
  for (let at = branches.find(({ id }) => id === branch); at !== undefined;) {
    const { id, parent, forkAtUs } = at;
    for (const mark of bookmarks) if (mark.branch === id && mark.atUs <= untilUs) found.push(mark);
    untilUs = Math.min(untilUs, forkAtUs);
    at = branches.find((known) => known.id === parent);
  }
  return found.sort((a, b) => a.atUs - b.atUs);
}

/** All bookmarks after an instant of the current branch was named; an empty name takes the one there away. */
export function withUserBookmark(known: BookmarkState, atUs: number, name: string): readonly UserBookmark[] {
  const there = userBookmarkAt(known, atUs);
  const others = known.bookmarks.filter((mark) => mark !== there);
  return name === '' ? others : [...others, { branch: there?.branch ?? known.branch, atUs, name }];
}

/** The bookmark that stands at an instant, if any. */
export function userBookmarkAt(known: BookmarkState, us: number): UserBookmark | undefined {
  return userBookmarksOnBranch(known).find((mark) => mark.atUs === us);
}
