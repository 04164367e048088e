import type { KubeObject } from '../../../kube/json/value.ts';
import { type EventView, eventView } from '../../../kube/printers/events.ts';
import type { ObjectNow } from '../../trace/trace-window.ts';

export interface ObjectEvent extends EventView {
  readonly key: string;
}

/** The Events about an object, newest first. Other objects may have the same name, or have had it. */
export function eventsAbout(
  { kind, metadata }: KubeObject,
  events: readonly ObjectNow[],
): readonly ObjectEvent[] {
  const versionOf = ({ object }: ObjectNow) => Number((object as KubeObject).metadata.resourceVersion);
  return (
    events
      // Timestamps have whole seconds, so the order of writing breaks ties.
      .toSorted((a, b) => versionOf(b) - versionOf(a))
      .map(({ key, object }) => ({ key, ...eventView(object as KubeObject) }))
      .filter(({ object: about }) => {
        if (about.kind !== kind || about.name !== metadata.name) return false;
        // The kubelet puts its Node's name in place of the uid.
        if (about.uid && about.uid !== about.name) return about.uid === metadata.uid;
        return metadata.namespace === undefined || about.namespace === metadata.namespace;
      })
  );
}
