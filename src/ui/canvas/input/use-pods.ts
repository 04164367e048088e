/** Which Pods are shown: system Pods are folded away, and the filter hides others. */
import { useMemo } from 'react';
import { useObjects, useSessionState } from '../../session/hooks.ts';
import type { ObjectNow } from '../../trace/trace-window.ts';
import { type PodFilter, podFilter } from '../../cluster-model/pods/pod-filter.ts';
import { isFoldable, podView } from '../../cluster-model/pods/pod-view.ts';

/** A lesson has only the add-ons that it is about, and a filter searches all Pods. */
export const useCanFoldSystem = (): boolean =>
  useSessionState(({ place, podFilter: text }) => place.kind !== 'lesson' && !text);

export function useIsFoldingSystem(): boolean {
  const showSystem = useSessionState((state) => state.showSystem);
  return useCanFoldSystem() && !showSystem;
}

/** The stored Pods of the whole cluster, without the folded ones. */
export function useUnfoldedPods(): readonly ObjectNow[] {
  const all = useObjects('pods/');
  const isFolding = useIsFoldingSystem();
  return useMemo(
    () =>
      isFolding
        ? all.filter(
            ({ key, object }) =>
              key.startsWith('pods/default/') || !isFoldable(podView(key, object, undefined, true)),
          )
        : all,
    [all, isFolding],
  );
}

/** The filter that a person has set; the same function while it says the same. */
export function usePodFilter(): PodFilter {
  const text = useSessionState((state) => state.podFilter ?? '');
  return useMemo(() => podFilter(text), [text]);
}
