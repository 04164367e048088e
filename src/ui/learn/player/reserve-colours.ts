import type { KubeObject } from '../../../kube/json/value.ts';
import { appOf, isWorkload } from '../../../kube/relations/app.ts';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

/** Gives the app that a lesson ends with the same colours in every lesson. Returns a function that releases them. */
export function reserveColours({ colourLog }: TraceWindow, { steps }: Lesson): () => void {
  const workloads = (steps.findLast(({ app }) => app)?.app?.objects ?? [])
    .map(({ object: { apiVersion, kind, name, namespace } }) => ({
      apiVersion,
      kind,
      metadata: { name, namespace: namespace || 'default' },
    }))
    .filter((object) => isWorkload(object as KubeObject));
  const reserved = workloads.map((object) => appOf(object as KubeObject).id);
  if (reserved.length > 0) colourLog.reserved = reserved;
  return () => {
    if (colourLog.reserved === reserved) colourLog.reserved = [];
  };
}
