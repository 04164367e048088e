/** A Pod's scheduling decision: the scene, or its table. */
import { lazy, type ReactNode, useEffect, useState } from 'react';
import { useSession, useSessionState } from '../ui/session/hooks.ts';
import { podSceneComponent } from './load-pod-scene.ts';

const DecisionDetails = lazy(async () => ({
  default: (await import('../ui/inside/scheduler/decision-details.tsx')).DecisionDetails,
}));

interface DecisionViewProps {
  readonly pod: string;
  /** Set on the first page, which shows this until the Pod's story has been computed. */
  readonly loading?: ReactNode;
  /** A node that was guessed before the scene had loaded. */
  readonly earlyGuess?: string;
}

export function DecisionView({ pod, loading, earlyGuess = '' }: DecisionViewProps) {
  const [showsDetails, setShowsDetails] = useState(false);
  const [guess, setGuess] = useState({ pod, node: '' });
  const [PodScene] = useState(podSceneComponent);
  const session = useSession();
  useEffect(() => session.onView((command) => command === 'leave' && setShowsDetails(false)), [session]);

  // The scene's steps would replace those of a lesson.
  const hasOwnSteps = useSessionState((state) => state.place.kind === 'lesson');
  if (hasOwnSteps) return <DecisionDetails pod={pod} />;
  return showsDetails ? (
    <DecisionDetails pod={pod} onScene={() => setShowsDetails(false)} />
  ) : (
    <PodScene
      key={pod}
      pod={pod}
      loading={loading}
      guess={guess.pod === pod ? guess.node || earlyGuess : ''}
      onGuess={(node) => setGuess({ pod, node })}
      onDetails={() => setShowsDetails(true)}
    />
  );
}
