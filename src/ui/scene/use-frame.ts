/** Reads the frame at the playhead. */
import { useMemo } from 'react';
import { appOf } from '../../kube/relations/app.ts';
import type { Pod } from '../../kube/types/pod.ts';
import type { Size } from '../diagram/geometry.ts';
import { useText } from '../kit/i18n.ts';
import { useAtPlayhead, useRoster, useSession, useSessionState } from '../session/hooks.ts';
import { type AppColours, useAppColours } from '../widgets/objects/app-colour.ts';
import { type Frame, frameOf } from './frame.ts';
import { NodeReader } from './model/node-reader.ts';
import type { PodRecord } from './story/motion.ts';
import { podRecordOf } from './story/pod-record.ts';
import type { PodStory } from './story/pod-story.ts';
import { Timeline } from './timeline.ts';
import { useWhatIf, type WhatIf } from './use-what-if.ts';

interface SceneState {
  readonly frame: Frame | undefined;
  readonly whatIf: WhatIf;
  /** The Pod's record once the playhead is past the story. */
  readonly later: PodRecord | undefined;
  /** The playhead is past the story, and the Pod has been deleted without a motion that shows it. */
  readonly isGone: boolean;
}

const FIRST_COLOUR = 'var(--app-1)';

/** The subject trades colours with the app that has the first and most prominent one. */
function withSubjectFirst(colours: AppColours, timeline: Timeline): AppColours {
  const pod = timeline.latest('submit')?.motion.pod;
  const own = pod === undefined ? FIRST_COLOUR : colours(appOf(pod));
  const traded = { [own]: FIRST_COLOUR, [FIRST_COLOUR]: own };
  return (app) => traded[colours(app)] ?? colours(app);
}

/** With `isAlone`, no other view shows the same apps, so their colours need not match. */
export function useFrame(story: PodStory, canvas: Size, isAlone: boolean): SceneState {
  const t = useText();
  const { trace } = useSession();
  const us = useAtPlayhead((_, now) => now);
  const motions = useAtPlayhead((current) => story.motions(current));
  const isStill = useSessionState((state) => state.reducedMotion);
  const colours = useAppColours();
  const roster = useRoster();
  const reader = useMemo(() => new NodeReader(), []);
  const timeline = new Timeline(motions, us, isStill);
  const whatIf = useWhatIf(timeline.whatIf > 0 ? timeline.latest('whatIf')?.motion : undefined);
  const isRestoring = useSessionState((state) => state.isRestoring);
  const frame = isRestoring
    ? undefined
    : frameOf({
        timeline,
        canvas,
        t,
        colours: isAlone ? withSubjectFirst(colours, timeline) : colours,
        nodes: reader.read(trace, timeline, us),
        alternative: whatIf.decision,
        runtimeOf: (node) =>
          roster.find(({ kind, machine }) => kind === 'runtime' && machine === node)?.id.split('/')[0] ?? '',
      });
  const isPast = us > (timeline.motions.at(-1)?.untilUs ?? us);
  const pod = isPast ? (trace.objectAt(story.key, us)?.object as Pod | undefined) : undefined;
  const isGone = isPast && pod === undefined && timeline.latest('remove') === undefined;
  return { frame, whatIf, later: pod && podRecordOf(pod), isGone };
}
