/** Fetches the views of a lesson's steps when it starts, so that no step waits for one, and then the next lesson. */
import { useEffect } from 'react';
import { lessonAfter } from '../lessons/catalog.ts';
import type { LessonStep } from '../lessons/format/lesson.ts';
import { preloadView } from '../ui/kit/lazy-view.ts';
import { useCurrentLesson } from '../ui/lesson-state/current-lesson.ts';
import { prefetchLesson } from '../ui/lesson-state/lesson-lifecycle.ts';
import { detailsOf } from '../ui/lesson-state/old-views/convert.ts';
import { useSession } from '../ui/session/hooks.ts';
import { PREFETCH_AFTER_MS } from '../ui/session/prepared.ts';
import { ArchitectureView, Exhibits, ObjectsView, OutageView, XRay } from './canvas-views.ts';

async function viewsOf(step: LessonStep): Promise<readonly object[]> {
  const [{ view }, xray] = [step, detailsOf(step)];
  if (xray === null)
    return view === 'cluster' ? [Exhibits] : [view === 'objects' ? ObjectsView : ArchitectureView];
  if (xray.part === 'outage') return [OutageView];
  const { xrayViewOf } = await import('../ui/inside/views.ts');
  const kind = xray.part.replace(/\/.*|-\d+$/, '');
  return [XRay, xrayViewOf(kind === 'kernel' ? 'node-kernel' : kind)];
}

export function LessonPreloader(): null {
  const lesson = useCurrentLesson();
  useEffect(() => {
    for (const step of lesson?.steps ?? [])
      viewsOf(step).then(
        (views) => views.forEach(preloadView),
        // The step reports the failure when it opens its view.
        () => undefined,
      );
  }, [lesson]);
  const session = useSession();
  useEffect(() => {
    const next = lesson && session.prepared && lessonAfter(lesson.id);
    if (!next) return undefined;
    const timer = setTimeout(() => void prefetchLesson(session, next.id), PREFETCH_AFTER_MS);
    return () => clearTimeout(timer);
  }, [session, lesson]);
  return null;
}
