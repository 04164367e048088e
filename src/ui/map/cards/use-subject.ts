import { useMemo } from 'react';
import { subjectAttribute } from '../../kit/subject.ts';
import { subjectEnds } from '../../widgets/subjects/subject-keys.ts';
import { useSubjects } from '../../widgets/subjects/use-subjects.ts';
import { drawnKeyOf } from '../view/subjects.ts';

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
