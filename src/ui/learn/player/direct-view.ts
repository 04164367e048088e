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
import {
  type Canvas,
  type Inside,
  insideOf,
  withArchitecture,
  withInside,
  without,
  withOverlay,
  withView,
} from '../../session/canvas.ts';
import type { Session } from '../../session/session.ts';
import { cardsClosed, type SessionState } from '../../session/state.ts';
import { lessonTextCode } from '../../lesson-state/lesson-narration.ts';
import { expandSubject, findPart } from '../../lesson-state/resolve-names.ts';

/** A last step that has subjects shows them, and offers the summary. */
const showsSummary = ({ summary }: Lesson, { kind, subjects }: LessonStep): boolean =>
  kind === 'end' && subjects.length === 0 && summary.terms.length > 0;

export function summaryStateOf(canvas: Canvas, lesson: Lesson): Partial<SessionState> {
  const { terms, commands, docs } = lesson.summary;
  const termCodes = terms.map((id) => lessonTextCode(lesson, id));
  const exhibits: readonly Exhibit[] = [
    { kind: 'summary', of: lesson.id, marks: [], termCodes, commands, docs },
  ];
  return { subjects: exhibitSubjects(exhibits), canvas: withOverlay(canvas, { kind: 'exhibit', exhibits }) };
}

function stepInsideOf(session: Session, moment: LessonMoment): Partial<Inside> | null {
  const { step, names, standUs: us } = moment;
  const details = detailsOf(step);
  if (details === null) return null;
  const fill = (text: string) => interpolateVariables(text, names);
  const [part, about] = [fill(details.part), fill(details.about)];
  // A kubelet's Details are about one Pod, on whichever node it is.
  const isOfPod = part.startsWith('kubelet') && about !== '';
  const [key = about, pod] =
    (isOfPod && podOf({ trace: session.trace, us, part, about, subjects: [] })) || [];
  const node = pod?.spec.nodeName;
  return {
    part: node ? `kubelet/${node}` : (findPart(session, moment, part) ?? part),
    view: details.view,
    about: key,
  };
}

function stateOf(
  session: Session,
  lesson: Lesson,
  moment: LessonMoment,
  under: Canvas,
): Partial<SessionState> {
  const { step, names, standUs } = moment;
  if (showsSummary(lesson, step)) return summaryStateOf(under, lesson);
  const fill = (text: string) => interpolateVariables(text, names);
  const exhibits = step.show.map(
    (one): Exhibit => ({ ...one, of: fill(one.of), marks: one.marks.map(fill) }),
  );
  const subjects = shapeIdsOf(convertedDirectionOf(session.trace, moment) ?? directionOf(moment))
    .filter((subject) => subject !== TRACKS)
    .flatMap((subject) => expandSubject(session, standUs, subject));
  const inside = stepInsideOf(session, moment);
  // From one step's inside view to the next, the picture stays until the view replaces it.
  const picture = insideOf(session.state)?.picture ?? null;
  const layered = step.view === 'architecture' ? withArchitecture(under, { layer: step.layer }) : under;
  const canvas = withOverlay(layered, { kind: 'exhibit', exhibits });
  return {
    subjects: [...new Set([...subjects, ...exhibitSubjects(exhibits)])],
    canvas: inside === null ? canvas : withInside(canvas, { ...inside, picture }),
  };
}

/** Undoes what a step opened. */
const afterStep = (canvas: Canvas, { step }: LessonMoment): Canvas =>
  detailsOf(step) === null ? without(canvas, 'exhibit') : without(canvas, 'exhibit', 'inside');

const stepViewOf = (moment: LessonMoment | undefined): LessonStep['view'] => moment?.step.view ?? 'cluster';

/** Older lesson files ask for single messages with a depth. */
const showsEvidence = (moment: LessonMoment | undefined): boolean => moment?.step.depth === 'components';

/** The view changes only where the lesson changes it, so the learner's own choice lasts until then. */
export function directView(
  session: Session,
  lesson: Lesson,
  now: LessonMoment | undefined,
  before: LessonMoment | undefined,
): void {
  const view = stepViewOf(now);
  const left = before ? afterStep(session.state.canvas, before) : session.state.canvas;
  const cleared = cardsClosed(view === stepViewOf(before) ? left : withView(left, view));
  session.set({
    ...cleared,
    ...(before && { subjects: [] }),
    wantsEvidence: showsEvidence(now) && !showsEvidence(before),
    ...(now && stateOf(session, lesson, now, cleared.canvas)),
  });
}
