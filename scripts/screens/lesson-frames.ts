/** Plays a lesson in Node, and draws its steps in the Cluster view as SVG. */
import { createElement as h } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import type { Lesson } from '../../src/lessons/format/lesson.ts';
import type { Size } from '../../src/ui/diagram/geometry.ts';
import { tween } from '../../src/ui/diagram/tween.ts';
import { TextProvider, type Translate } from '../../src/ui/kit/i18n.ts';
import { runLesson } from '../../src/ui/learn/player/testing/run-lesson.ts';
import { isInScene } from '../../src/ui/lesson-state/step-subjects.ts';
import { instantAtProgress, type StoryStep } from '../../src/ui/narration/story-step.ts';
import { storyReader } from '../../src/ui/scene/cluster/model/story-frame.ts';
import { topologyOf } from '../../src/ui/scene/cluster/model/topology.ts';
import { TOPICS } from '../../src/ui/scene/cluster/topics.ts';
import { WebhookStep } from '../../src/ui/scene/cluster/webhook/step.tsx';
import { FrameView } from '../../src/ui/scene/stage/frame-view.tsx';
import { arrangementOf } from '../../src/ui/scene/stage/layout/cluster-places.ts';
import { Messages } from '../../src/ui/scene/stage/overlays/messages.tsx';
import { TopicBox } from '../../src/ui/scene/stage/overlays/topic-box.tsx';
import { Trails } from '../../src/ui/scene/stage/overlays/trails.tsx';
import { clusterProblems, lessonDrawer } from '../../src/ui/scene/stage/testing/cluster-frames.ts';
import { SessionProvider } from '../../src/ui/session/hooks.ts';

export interface LessonPicture {
  readonly step: StoryStep;
  readonly svg: string;
  readonly problems: readonly string[];
}

/** One picture for each share of each step's motion. */
export async function lessonPictures(
  lesson: Lesson,
  t: Translate,
  area: Size,
  shares: readonly number[],
): Promise<readonly LessonPicture[]> {
  const { session, played } = await runLesson(lesson, 'step');
  const { trace, playhead, state } = session;
  const steps = played.reading.storySteps(session.wholeTrace);
  const isNarrow = arrangementOf(area) === 'stacked';
  const read = storyReader({ trace, topology: topologyOf(state.roster, state.links), isNarrow }, TOPICS);
  const draw = lessonDrawer(session, t, area);
  const shown = steps.filter(
    (_, i) =>
      lesson.steps[i] &&
      isInScene(lesson.steps[i]) &&
      lesson.steps[i].kind !== 'end' &&
      state.clusters.length === 0,
  );
  return shown.flatMap((step) =>
    shares.map((progress) => {
      const us = instantAtProgress(step, progress);
      playhead.place(us, playhead.playedToUs);
      const { current, previous } = read(steps, us) ?? {};
      const [scene, before] = [draw(current, us), draw(previous, step.atUs)];
      const { width, height } = scene.frame.size;
      const picture = h(
        'svg',
        {
          width: scene.canvas.width,
          height: area.height,
          viewBox: `0 0 ${width} ${height}`,
          fill: 'none',
          strokeLinecap: 'round',
        },
        h(FrameView, { frame: tween(before.frame, scene.frame)(progress) }),
        h(TopicBox, { scene, before, previous, progress, isNarrow }),
        !current?.topic && h(WebhookStep, { step, routes: scene.routes }),
        h(Trails, { story: () => read(steps, us), drawn: scene }),
        !current?.topic &&
          h(Messages, { story: () => read(steps, us), routes: scene.routes, onSelectedAt: () => undefined }),
      );
      const page = { session, children: h(TextProvider, { locale: t.locale, children: picture }) };
      return {
        step,
        svg: renderToStaticMarkup(h(SessionProvider, page)),
        problems: progress === 1 ? clusterProblems(scene) : [],
      };
    }),
  );
}
