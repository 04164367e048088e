import { type Direction, showForm } from '../../narration/direction.ts';
import { STAGES } from '../../forms/api/gate/passage.ts';
import { useAtPlayhead, useSessionState } from '../../session/hooks.ts';
import type { RequestModel } from '../../trace/api-requests/request-model.ts';

/** A request takes milliseconds, so Live holds it at each stage for this long. */
const STAGE_IN_US = 400_000;

/** How the scene draws a request. Empty if it cannot. */
export function useGatesPicture(model: RequestModel | null): readonly Direction[] {
  const isLive = useSessionState(({ isLive, playing, reducedMotion }) => isLive && playing && !reducedMotion);
  const stage = useAtPlayhead((_, us) => {
    if (model === null) return '';
    return (isLive && STAGES[Math.floor((us - model.request.atUs) / STAGE_IN_US)]) || 'response';
  });
  return stage === ''
    ? []
    : [showForm('gate', 'request', { keys: ['request', stage], following: String(model?.request.id) })];
}
