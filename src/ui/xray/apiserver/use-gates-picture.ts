import { factsOf, isGateSubject, STAGES } from '../../scene/stage/forms/api/gate/passage.ts';
import { useAtPlayhead, useSessionState } from '../../session/hooks.ts';
import type { RequestModel } from '../../trace/api-requests/request-model.ts';
import { useSubjects } from '../../widgets/subjects/use-subjects.ts';

/** A request takes milliseconds, so Live holds it at each stage for this long. */
const STAGE_IN_US = 400_000;
/** For a component's request, only the stage cards have these. */
const NEEDS_FACTS = /binding|role|mutat|defaulting/;

/** The subjects with which the scene draws a request. Empty if it cannot. */
export function useGatesPicture(model: RequestModel | null): string {
  const named = useSubjects().filter(isGateSubject).join(' ');
  const isLive = useSessionState(
    ({ pace, playing, reducedMotion }) => pace === 'live' && playing && !reducedMotion,
  );
  return useAtPlayhead((trace, us) => {
    if (model === null || (NEEDS_FACTS.test(named) && !factsOf(trace, model))) return '';
    const { id, atUs } = model.request;
    const stage = (isLive && STAGES[Math.floor((us - atUs) / STAGE_IN_US)]) || 'response';
    return `gate:request ${named || `gate:${stage}`} with:request=${id}`;
  });
}
