import { useRef, useSyncExternalStore } from 'react';
import type { Chain } from '../../../diagnosis/chain.ts';
import { jsonEqual } from '../../../kube/json/value.ts';
import type { Diagnosis } from '../../narration/diagnosis-at.ts';
import { useSession } from '../../session/hooks.ts';
import { diagnosisStoreOf } from './diagnosis-store.ts';

const NO_CHAINS: readonly Chain[] = [];

/** Renders again only when the selected chains change. */
function useChains(subject: string | undefined): readonly Chain[] {
  const store = diagnosisStoreOf(useSession());
  const known = useRef<{ from?: Diagnosis; subject?: string | undefined; chains: readonly Chain[] }>({
    chains: NO_CHAINS,
  });
  const read = () => {
    const from = store.current();
    const last = known.current;
    if (from === undefined || (last.from === from && last.subject === subject)) return last.chains;
    const fresh = subject === undefined ? from.chains : from.chainsOf(subject);
    known.current = { from, subject, chains: jsonEqual(fresh, last.chains) ? last.chains : fresh };
    return known.current.chains;
  };
  return useSyncExternalStore(store.subscribe, read, read);
}

/** All chains at the playhead, one for each root cause. Empty while the rules are loading. */
export function useDiagnosis(): readonly Chain[] {
  return useChains(undefined);
}

/** The chains through one object (`pods/default/web`), component (`etcd-2`) or command. */
export function useDiagnosisOf(key: string): readonly Chain[] {
  return useChains(key);
}
