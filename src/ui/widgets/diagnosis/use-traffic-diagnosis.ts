import type { Chain } from '../../../diagnosis/chain.ts';
import { useSession, useThrottledAtPlayhead } from '../../session/hooks.ts';
import type { Session } from '../../session/session.ts';
import { type TrafficHealth, trafficHealthAt } from '../../trace/traffic/responses.ts';
import { CLIENTS } from '../../trace/traffic/traffic-log.ts';
import { useDiagnosisOf } from './use-diagnosis.ts';

export interface TrafficDiagnosis {
  readonly health: TrafficHealth;
  /** Some or all of the recent requests have failed. */
  readonly isFailing: boolean;
  /** Why, if a rule can say. */
  readonly chain: Chain | undefined;
  readonly showDiagnosis: (event?: { stopPropagation(): void }) => void;
}

export function showTrafficDiagnosis(session: Session, event?: { stopPropagation(): void }): void {
  // A click that reaches the map clears the selection.
  event?.stopPropagation();
  session.select({ kind: 'part', id: CLIENTS });
  session.set({ inspectorTab: 'diagnosis' });
}

/** How external requests fare, for every view that shows them. */
export function useTrafficDiagnosis(): TrafficDiagnosis {
  const session = useSession();
  const health = useThrottledAtPlayhead(trafficHealthAt);
  const [chain] = useDiagnosisOf(CLIENTS);
  const isFailing = health === 'failing' || health === 'degraded';
  return {
    health,
    isFailing,
    chain: isFailing ? chain : undefined,
    showDiagnosis: (event) => showTrafficDiagnosis(session, event),
  };
}
