import type { LatestAction } from './use-latest-action.ts';

/** Reads a command to screen readers, and then its result. */
export function Announcement({ latest }: { readonly latest: LatestAction | null }) {
  return (
    <div className="unseen" aria-live="polite">
      <p>{latest?.text}</p>
      <p>{latest?.error ?? latest?.output.at(-1)}</p>
    </div>
  );
}
