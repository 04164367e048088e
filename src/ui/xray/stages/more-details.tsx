import type { ReactNode } from 'react';
import { useSessionState } from '../../session/hooks.ts';
import { useIsGuided } from '../frame/frame.tsx';
import { GenericXray } from '../generic/generic-xray.tsx';

/** The part's tables and timers, below its stage cards. In a lesson, the cards need the room unless it asks for Details. */
export function MoreDetails({ part }: { readonly part: string }): ReactNode {
  const isAsked = useSessionState((state) => state.xrayView === 'details');
  return useIsGuided() && !isAsked ? null : <GenericXray part={part} />;
}
