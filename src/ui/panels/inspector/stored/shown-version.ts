/** Which version of an object the panel shows. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { Selection } from '../../../session/state.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { objectVersionsAt } from '../object-history.ts';
import { type Version, versionsOf } from '../versions/writes.ts';

export interface ShownVersion {
  /** `forgotten`: the cited version has left the trace, and the nearest one stands in. */
  readonly state: 'stored' | 'deleted' | 'notYet' | 'absent' | 'forgotten';
  /** All versions of the same UID. Empty if there is no such object. */
  readonly versions: readonly Version[];
  readonly index: number;
  /** It is the cited version, whatever the playhead does. */
  readonly isCited: boolean;
  /** The instant that it is shown for. */
  readonly atUs: number;
}

function atPlayhead(trace: TraceWindow, key: string, us: number): ShownVersion {
  const { shown, deletedAtUs, notYet } = objectVersionsAt(trace.objectHistory(key), us);
  if (shown === null) return { state: 'absent', versions: [], index: -1, isCited: false, atUs: us };
  const versions = versionsOf(trace, key, (shown.object as KubeObject).metadata.uid);
  const state = notYet ? 'notYet' : deletedAtUs >= 0 ? 'deleted' : 'stored';
  return { state, versions, index: versions.indexOf(shown as Version), isCited: false, atUs: us };
}

/** A step's card and a link name one version. A card of the running cluster follows the playhead, as the card does. */
export function shownVersionOf(trace: TraceWindow, { id, cited, from }: Selection, us: number): ShownVersion {
  const isFixed = cited !== undefined && (cited.isOfStep || from !== undefined || cited.atUs === us);
  if (!isFixed) return atPlayhead(trace, id, us);
  const { evidence, atUs } = cited;
  if (evidence.kind !== 'object') {
    const instant = evidence.kind === 'absent' ? (evidence.atUs ?? atUs) : atUs;
    return { state: 'absent', versions: [], index: -1, isCited: true, atUs: instant };
  }
  const versions = versionsOf(trace, id, evidence.uid);
  const index = versions.findIndex(
    ({ object }) => (object.metadata.resourceVersion ?? '') === evidence.resourceVersion,
  );
  if (index >= 0)
    return { state: evidence.isDeleted ? 'deleted' : 'stored', versions, index, isCited: true, atUs };
  const nearest = versions.findLastIndex((version) => version.atUs <= atUs);
  return { state: 'forgotten', versions, index: Math.max(0, nearest), isCited: true, atUs };
}
