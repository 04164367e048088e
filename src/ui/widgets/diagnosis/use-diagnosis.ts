import { useRef, useSyncExternalStore } from 'react';
import type { Chain } from '../../../diagnosis/chain.ts';
import { jsonEqual } from '../../../kube/json/value.ts';
import type { Diagnosis } from '../../narration/diagnosis-at.ts';
import { useSession } from '../../session/hooks.ts';
import { diagnosisStoreOf } from './diagnosis-store.ts';

const NO_CHAINS: readonly Chain[] = [];

const subscribeToNothing = () => () => undefined;

/** Renders again only when the selected chains change. */
function useChains(subject: string | undefined, isEnabled = true): readonly Chain[] {
  const store = diagnosisStoreOf(useSession());
  const known = useRef<{ from?: Diagnosis; subject?: string | undefined; chains: readonly Chain[] }>({
    chains: NO_CHAINS,
  });
  const read = () => {
    if (!isEnabled) return NO_CHAINS;
    const from = store.current();
    const last = known.current;
    if (from === undefined || (last.from === from && last.subject === subject)) return last.chains;
    const fresh = subject === undefined ? from.chains : from.chainsOf(subject);
    known.current = { from, subject, chains: jsonEqual(fresh, last.chains) ? last.chains : fresh };
    return known.current.chains;
  };
  return useSyncExternalStore(isEnabled ? store.subscribe : subscribeToNothing, read, read);
}

/** All chains at the playhead, one for each root cause. Empty while the rules are loading, or if disabled. */
export function useDiagnosis(isEnabled = true): readonly Chain[] {
  return useChains(undefined, isEnabled);
}

/** The chains through one object (`pods/default/web`), component (`etcd-2`) or command. */
export function useDiagnosisOf(key: string): readonly Chain[] {
  return useChains(key);
}
