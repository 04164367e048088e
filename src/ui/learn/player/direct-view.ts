/** Opens the view that a lesson step asks for, and resolves its subjects against the run. */
import type { LessonMoment } from '../../../lessons/format/lesson-moment.ts';
import type { Lesson, LessonStep } from '../../../lessons/format/lesson.ts';
import { interpolateVariables } from '../../../lessons/format/pattern.ts';
import { type Exhibit, exhibitSubjects } from '../../../protocol/step-view.ts';
import { convertedDirectionOf, detailsOf } from '../../lesson-state/old-views/convert.ts';
import { podOf } from '../../lesson-state/old-views/find-keys.ts';
import { directionOf } from '../../lesson-state/step-subjects.ts';
import { shapeIdsOf } from '../../narration/direction.ts';
import { TRACKS } from '../../cluster-model/steps/subjects.ts';
import type { Session } from '../../session/session.ts';
import { CARDS_CLOSED, type SessionState } from '../../session/state.ts';
import { lessonTextCode } from '../../lesson-state/lesson-narration.ts';
import { expandSubject, findPart } from '../../lesson-state/resolve-names.ts';

/** A last step that has subjects shows them, and offers the summary. */
const showsSummary = ({ summary }: Lesson, { kind, subjects }: LessonStep): boolean =>
  kind === 'end' && subjects.length === 0 && summary.terms.length > 0;

export function summaryStateOf(lesson: Lesson): Partial<SessionState> {
  const { terms, commands, docs } = lesson.summary;
  const termCodes = terms.map((id) => lessonTextCode(lesson, id));
  const exhibits: readonly Exhibit[] = [
    { kind: 'summary', of: lesson.id, marks: [], termCodes, commands, docs },
  ];
  return { subjects: exhibitSubjects(exhibits), exhibits };
}

function xrayStateOf(session: Session, moment: LessonMoment): Partial<SessionState> {
  const { step, names, standUs: us } = moment;
  const details = detailsOf(step);
  if (details === null) return {};
  const fill = (text: string) => interpolateVariables(text, names);
  const [part, about] = [fill(details.part), fill(details.about)];
  // A kubelet's Details are about one Pod, on whichever node it is.
  const isOfPod = part.startsWith('kubelet') && about !== '';
  const [key = about, pod] =
    (isOfPod && podOf({ trace: session.trace, us, part, about, subjects: [] })) || [];
  const node = pod?.spec.nodeName;
  return {
    xray: node ? `kubelet/${node}` : (findPart(session, moment, part) ?? part),
    xrayView: details.view,
    xrayAbout: key,
  };
}

function stateOf(session: Session, lesson: Lesson, moment: LessonMoment): Partial<SessionState> {
  const { step, names, standUs } = moment;
  if (showsSummary(lesson, step)) return summaryStateOf(lesson);
  const fill = (text: string) => interpolateVariables(text, names);
  const exhibits = step.show.map(
    (one): Exhibit => ({ ...one, of: fill(one.of), marks: one.marks.map(fill) }),
  );
  const subjects = shapeIdsOf(convertedDirectionOf(session.trace, moment) ?? directionOf(moment))
    .filter((subject) => subject !== TRACKS)
    .flatMap((subject) => expandSubject(session, standUs, subject));
  return {
    subjects: [...new Set([...subjects, ...exhibitSubjects(exhibits)])],
    exhibits,
    ...xrayStateOf(session, moment),
    ...(step.view === 'architecture' ? { layer: step.layer } : {}),
  };
}

/** Undoes what a step opened. */
const closing = ({ step }: LessonMoment): Partial<SessionState> => ({
  subjects: [],
  exhibits: [],
  ...(detailsOf(step) && { xray: null, xrayView: '', xrayAbout: '' }),
});

/** View and depth change only where the lesson changes them, so the learner's own choice lasts until then. */
function changes(now: LessonMoment | undefined, before: LessonMoment | undefined): Partial<SessionState> {
  const view = now?.step.view ?? 'cluster';
  const depth = now?.step.depth ?? 'story';
  return {
    ...(view === (before?.step.view ?? 'cluster') ? {} : { view }),
    ...(depth === (before?.step.depth ?? 'story') ? {} : { depth: depth === 'story' ? 1 : 2 }),
  };
}

export function directView(
  session: Session,
  lesson: Lesson,
  now: LessonMoment | undefined,
  before: LessonMoment | undefined,
): void {
  session.set({
    ...CARDS_CLOSED,
    ...(before && closing(before)),
    ...changes(now, before),
    ...(now && stateOf(session, lesson, now)),
  });
}
