/** The state of the world at the playhead that the fault menus need. */
import { useFaults, useRoster, useSession, useSessionState } from '../../session/hooks.ts';
import { showsStoryLayout } from '../../session/presenting.ts';
import type { FaultContext } from './fault-option.ts';
import { usePartNames } from '../../session/use-part-names.ts';

/** The world at the playhead, as the menus of faults look at it; renders again when a fault comes or goes. */
export function useFaultContext(): FaultContext {
  const { trace } = useSession();
  const { nameOf } = usePartNames();
  const us = useSessionState((state) => state.playheadUs);
  const roster = useRoster();
  const links = useSessionState((state) => state.links);
  const isStory = useSessionState(showsStoryLayout);
  useFaults();
  return { trace, us, roster, links, nameOf, isStory, listsReplicas: true };
}
