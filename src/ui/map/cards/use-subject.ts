import { useMemo } from 'react';
import { subjectAttribute } from '../../kit/subject.ts';
import { subjectEnds } from '../../widgets/subjects/subject-keys.ts';
import { useSubjects } from '../../widgets/subjects/use-subjects.ts';
import { drawnKeyOf } from '../view/subjects.ts';
import { useAtPlayhead, useSessionState } from '../../session/hooks.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { podWiresAt } from '../view/pod-wires.ts';

/** The parts and objects that the current lesson step needs on the map. */
export function useSubjectEnds(): readonly string[] {
  const subjects = useSubjects();
  return useMemo(() => subjectEnds(subjects).map(drawnKeyOf), [subjects]);
}

/** The `data-subject` of an element that draws Pods. It also answers to their processes. */
export function usePodSubject(pods: readonly string[]): string {
  const processes = subjectEnds(useSubjects()).filter(
    (key) => !pods.includes(key) && pods.includes(drawnKeyOf(key)),
  );
  return subjectAttribute(...pods, ...processes);
}

/** Every node's card asks in every frame, so the answer is kept for a second of the cluster's time. */
const known = new WeakMap<TraceWindow, { readonly stamp: string; readonly wires: string }>();

function cachedWiresAt(trace: TraceWindow, us: number, pod: string): string {
  const stamp = `${pod} ${trace.cuts} ${Math.floor(us / 1_000_000)}`;
  if (known.get(trace)?.stamp !== stamp)
    known.set(trace, { stamp, wires: podWiresAt(trace, us, pod).join(' ') });
  return known.get(trace)?.wires ?? '';
}

/** The wires to draw between things inside cards: a lesson step's or, at Story depth, the selected Pod's. */
export function useLinkWires(): readonly string[] {
  const subjects = useSubjects();
  const pod = useSessionState(({ selection, depth }) =>
    selection?.kind === 'pod' && depth === 1 && subjects.length === 0 ? selection.id : '',
  );
  const own = useAtPlayhead((trace, us) => (pod === '' ? '' : cachedWiresAt(trace, us, pod)));
  return useMemo(() => [...subjects, ...own.split(' ')].filter((key) => key.includes('~')), [subjects, own]);
}
