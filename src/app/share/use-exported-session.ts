/** A picture shows commands and their output, so it is drawn from a replay of the run with its placeholders. */
import { useCallback } from 'react';
import { exportedMomentRecord } from '../../ui/session/current-moment.ts';
import { preferencesOf } from '../../ui/session/follow-preferences.ts';
import type { Session } from '../../ui/session/session.ts';
import { openWatchedSession } from '../../ui/session/watched-session.ts';
import { whenReady } from '../../ui/session/when-ready.ts';
import { memoryJournal } from '../../ui/storage/journal.ts';
import { parseMomentRecord } from '../../ui/storage/link/moment-record.ts';
import type { RunExport } from '../../ui/storage/privacy/export-run.ts';
import { type Result, useResult } from '../../ui/widgets/use-result.ts';
import { connectEngine } from '../connect.ts';
import { openSharedStory } from '../steps/open-story.ts';

async function replayOf(original: Session, exported: RunExport, signal: AbortSignal): Promise<Session> {
  const moment = parseMomentRecord(exportedMomentRecord(original, exported, { lesson: null }));
  const { state } = original;
  const engine = connectEngine();
  const { session, stopWatching } = openWatchedSession(engine, {
    preset: exported.record.preset,
    seed: exported.record.seed,
    prepared: original.prepared,
    journal: memoryJournal(),
    // A lab's place carries its rules, such as that a figure must not give away the solution.
    settings: { ...preferencesOf(state), ...(state.place.kind !== 'lesson' && { place: state.place }) },
  });
  signal.addEventListener('abort', () => {
    stopWatching();
    session.playhead.pause();
    session.close();
    engine.end();
  });
  const isUp = whenReady(session.store);
  void session.start(moment);
  await isUp;
  if (state.clusters.length > 0) session.lookInto(state.cluster, { fromAfar: state.allClusters });
  session.set({ canvas: state.canvas });
  await openSharedStory(session, moment);
  session.playhead.pause();
  return session;
}

export function useExportedSession(
  original: Session,
  exported: RunExport | undefined,
): Result<Session | undefined> {
  const replayed = useResult(
    useCallback(
      async (signal: AbortSignal) =>
        exported?.hasPlaceholders ? replayOf(original, exported, signal) : undefined,
      [original, exported],
    ),
  );
  return exported?.hasPlaceholders === false ? { value: original, isPending: false } : replayed;
}
