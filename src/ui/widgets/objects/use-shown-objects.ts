import { useMemo } from 'react';
import type { KubeObject } from '../../../kube/json/value.ts';
import { isSystemObject } from '../../../kube/relations/app.ts';
import { useObjects, useSessionState } from '../../session/hooks.ts';
import type { ObjectNow } from '../../trace/trace-window.ts';

/** Like `useObjects`, but without system objects unless the user asked to see them. */
export function useShownObjects(prefix: string): readonly ObjectNow[] {
  const all = useObjects(prefix);
  const showSystem = useSessionState((state) => state.showSystem);
  return useMemo(
    () => (showSystem ? all : all.filter(({ object }) => !isSystemObject(object as KubeObject))),
    [all, showSystem],
  );
}
