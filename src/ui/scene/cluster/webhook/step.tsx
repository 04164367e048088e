/** In a step about a webhook, the review goes to its Pod and the reply comes back. */

import { ramp } from '../../../diagram/easing.ts';
import { lerp } from '../../../diagram/geometry.ts';
import { MOVED_AT } from '../../../diagram/tween.ts';
import { progressAt, type StoryStep } from '../../../narration/story-step.ts';
import { useAtPlayhead, useSession } from '../../../session/hooks.ts';
import type { Routes } from '../../stage/layout/routes.ts';
import { reviewWayOf } from './geometry.ts';
import { Detour } from './shapes.tsx';
import { callOfStep } from './waiting.ts';

export function WebhookStep({ step, routes }: { readonly step: StoryStep; readonly routes: Routes }) {
  const call = callOfStep(useSession().trace, step);
  const played = useAtPlayhead((_, us) => (call ? progressAt(step, us) : 0));
  if (call === undefined) return null;
  const { subjects = [] } = step;
  const [from, to] = [subjects.includes('webhook:call') ? 0 : 1, subjects.includes('webhook:reply') ? 2 : 1];
  return (
    <Detour
      call={call}
      progress={lerp(from, to, ramp(played, from === 0 ? MOVED_AT : 0, 1))}
      {...reviewWayOf(routes, call)}
      restAt={86}
      scale={1.15}
    />
  );
}
