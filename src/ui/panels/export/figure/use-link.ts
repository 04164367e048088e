/** The link of a figure: a `#run=` link once that is known to tell the same story, and else the share link. */
import { useCallback } from 'react';
import type { Choice } from './draw.ts';
import { type ExportedRun, rerunOf, runLinkFor } from './rerun.ts';
import { useResult } from '../../../widgets/use-result.ts';

export interface FigureLink {
  /** Empty if the run is too long for a link, and undefined until that is known. */
  readonly address: string | undefined;
  /** A `#run=` link may yet replace it. */
  readonly isPending: boolean;
}

/** `commandUs` is the time of the latest command, and `choice` what has been drawn. */
export function useLink(
  run: ExportedRun | undefined,
  commandUs: number | undefined,
  choice: Choice | undefined,
  shareLink: string | undefined,
): FigureLink {
  // A failure only means that the share link stays.
  const { value: rerun, isPending } = useResult(
    useCallback(
      async (signal: AbortSignal) =>
        run && commandUs !== undefined ? rerunOf(run, commandUs, signal) : undefined,
      [run, commandUs],
    ),
  );
  const runLink = useResult(
    useCallback(
      async (signal: AbortSignal) => rerun && choice?.subject.action && runLinkFor(rerun, choice, signal),
      [rerun, choice],
    ),
  );
  return rerun && runLink.value
    ? { address: runLink.value, isPending: false }
    : { address: shareLink, isPending: isPending || runLink.isPending };
}
