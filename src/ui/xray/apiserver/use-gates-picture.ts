import { type Direction, showForm } from '../../narration/direction.ts';
import { factsOf, isGateSubject, STAGES } from '../../scene/stage/forms/api/gate/passage.ts';
import { useAtPlayhead, useSessionState } from '../../session/hooks.ts';
import type { RequestModel } from '../../trace/api-requests/request-model.ts';
import { useSubjects } from '../../widgets/subjects/use-subjects.ts';

/** A request takes milliseconds, so Live holds it at each stage for this long. */
const STAGE_IN_US = 400_000;
/** For a component's request, only the stage cards have these. */
const NEEDS_FACTS = /binding|role|mutat|defaulting/;

/** How the scene draws a request. Empty if it cannot. */
export function useGatesPicture(model: RequestModel | null): readonly Direction[] {
  const named = useSubjects().filter(isGateSubject);
  const isLive = useSessionState(
    ({ pace, playing, reducedMotion }) => pace === 'live' && playing && !reducedMotion,
  );
  const stage = useAtPlayhead((trace, us) => {
    if (model === null || (NEEDS_FACTS.test(named.join()) && !factsOf(trace, model))) return '';
    return (isLive && STAGES[Math.floor((us - model.request.atUs) / STAGE_IN_US)]) || 'response';
  });
  const keys = named.length > 0 ? ['request'] : ['request', stage];
  return stage === ''
    ? []
    : [showForm('gate', 'request', { keys, subjects: named, following: String(model?.request.id) })];
}
