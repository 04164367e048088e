/** The suggestions for the current run, once it has finished. */
import { useMemo } from 'react';
import { useFaults, useObjects, useSession } from '../../session/hooks.ts';
import type { StoryStep } from '../../narration/story-step.ts';
import { latestActionAt } from '../../session/latest-action.ts';
import { canRerunWithPreStop } from '../../widgets/lost-requests/rerun-with-pre-stop.ts';
import { suggestionsFor, type Suggestion } from './suggestions.ts';

/** What to try after the run that is told; empty while it goes on. */
export function useSuggestions({ ending, subject, atUs }: StoryStep): readonly Suggestion[] {
  const pods = useObjects('pods/');
  const deployments = useObjects('deployments.apps/');
  const nodes = useObjects('nodes/');
  const faults = useFaults();
  const session = useSession();
  const line = String(latestActionAt(session.trace, atUs)?.params['line'] ?? '');
  return useMemo(
    () =>
      ending === undefined
        ? []
        : suggestionsFor({
            ending,
            subject,
            line,
            pods,
            deployments,
            nodes,
            faults,
            canPause: canRerunWithPreStop(session),
          }),
    [session, ending, subject, line, pods, deployments, nodes, faults],
  );
}
