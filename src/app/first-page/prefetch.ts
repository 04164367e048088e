/** Loads the Playground and the course's next lesson while the user is on the first page. */
import { COURSE } from '../../lessons/course.ts';
import { prefetchLesson } from '../../ui/lesson-state/lesson-lifecycle.ts';
import { preloadClusterPicture } from '../../ui/scene/cluster-picture.tsx';
import { ENTRANCES } from '../../ui/session/prepared.ts';
import type { Session } from '../../ui/session/session.ts';

export const prefetchPlaces = (page: Session): Promise<unknown> =>
  Promise.all([
    preloadClusterPicture(),
    import('./copy-cluster.ts'),
    import('../../ui/panels/terminal/prompt/prompt-line.tsx'),
    page.prefetch(ENTRANCES.sampleApps, 1),
    page.prefetch(ENTRANCES.sampleApps, 2),
    prefetchLesson(page, COURSE[1].id),
  ]);
