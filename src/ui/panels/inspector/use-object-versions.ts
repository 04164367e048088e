import type { KubeObject } from '../../../kube/json/value.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { type ObjectVersions, objectVersionsAt } from './object-history.ts';

/** An object at the playhead, or its nearest version. `object` is undefined if it never existed. */
export function useObjectVersions(key: string): ObjectVersions & { readonly object: KubeObject | undefined } {
  const { trace } = useSession();
  const us = useSessionState((state) => state.playheadUs);
  const versions = objectVersionsAt(trace.objectHistory(key), us);
  return { ...versions, object: versions.shown?.object as KubeObject | undefined };
}
