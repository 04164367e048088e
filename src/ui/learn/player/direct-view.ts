/** Opens the view that a lesson step asks for, and resolves its subjects against the run. */
import type { LessonMoment } from '../../../lessons/format/lesson-moment.ts';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { fieldAtPath, interpolateVariables, matchesWildcard } from '../../../lessons/format/pattern.ts';
import { type Exhibit, exhibitSubjects } from '../../../protocol/step-view.ts';
import type { RosterEntry } from '../../../protocol/update.ts';
import type { Session } from '../../session/session.ts';
import type { SessionState } from '../../session/state.ts';
import { lessonTextCode } from '../state/lesson-narration.ts';
import { clusterOf } from '../../../protocol/cluster-id.ts';

const partsAt = ({ state, trace }: Session, us: number): readonly RosterEntry[] => [
  ...state.roster,
  ...trace.dynamicComponents.presentAt(us),
];

function objectKeysLike({ trace }: Pick<Session, 'trace'>, us: number, pattern: string): readonly string[] {
  const objects = trace.objectsAt(us, pattern.split('*')[0] ?? '');
  return objects.map(({ key }) => key).filter((key) => matchesWildcard(key, pattern));
}

/** A pattern that matches nothing stays as it is, so that the check of subjects reports it. */
function expand(session: Session, us: number, subject: string): readonly string[] {
  if (!subject.includes('*')) return [subject];
  const [from = '', to] = subject.split('~');
  if (to !== undefined)
    return expand(session, us, from).flatMap((a) => expand(session, us, to).map((b) => `${a}~${b}`));
  // A name such as `east:pods/default/web` may be outside the cluster in focus.
  const isGlobal = clusterOf(subject) !== '';
  const parts = (isGlobal ? session.clusters.world.roster : partsAt(session, us)).filter(({ id }) =>
    matchesWildcard(id, subject),
  );
  const found = [
    ...parts.map(({ id }) => id),
    ...objectKeysLike(isGlobal ? session.clusters : session, us, subject),
  ];
  return found.length > 0 ? found : [subject];
}

/**
 * `name` is a part's ID or kind, or the key of the Pod that it runs in. Among replicas, the one that the
 * step's event involves wins, then the leader.
 */
function resolvePart(session: Session, { standUs, lights }: LessonMoment, name: string): string {
  const { trace } = session;
  const inPods = name.startsWith('pods/')
    ? objectKeysLike(session, standUs, name).flatMap((pod) => trace.dynamicComponents.inPod(pod, standUs))
    : [];
  const matching = partsAt(session, standUs).filter(
    ({ id, kind }) => kind === name || matchesWildcard(id, name),
  );
  const candidates = [...inPods, ...matching.map(({ id }) => id)];
  // A step may show a component that no longer runs, such as CoreDNS scaled to zero.
  if (candidates.length === 0)
    candidates.push(
      ...trace.parts().filter((id) => trace.dynamicComponents.at(id, standUs)?.entry.kind === name),
    );
  const isLeader = (id: string) => {
    const detail = trace.viewStateAt(id, standUs)?.detail;
    return detail !== undefined && 'leader' in detail && detail.leader === true;
  };
  return candidates.find((id) => lights.includes(id)) ?? candidates.find(isLeader) ?? candidates[0] ?? name;
}

function summaryOf(lesson: Lesson): Exhibit {
  const { terms, commands, docs } = lesson.summary;
  const termCodes = terms.map((id) => lessonTextCode(lesson, id));
  return { kind: 'summary', of: lesson.id, marks: [], termCodes, commands, docs };
}

/** A kubelet's view is about one Pod: the newest one that matches `about`, on whichever node it is. */
function kubeletOfPod({ trace }: Session, us: number, part: string, about: string): Partial<SessionState> {
  if (!part.startsWith('kubelet') || about === '') return {};
  const writes = trace.objectWrites.filter(({ atUs, key }) => atUs <= us && matchesWildcard(key, about));
  const newest = [...new Set(writes.map(({ key }) => key))].at(-1);
  const bound = writes.findLast(({ key, object }) => key === newest && object !== null);
  const node = fieldAtPath(bound?.object, 'spec.nodeName');
  return typeof node === 'string' ? { xray: `kubelet/${node}`, xrayAbout: newest ?? about } : {};
}

function stateOf(session: Session, lesson: Lesson, moment: LessonMoment): Partial<SessionState> {
  const { step, names, standUs } = moment;
  if (step.kind === 'end' && lesson.summary.terms.length > 0) {
    const summary = [summaryOf(lesson)];
    return { subjects: exhibitSubjects(summary), exhibits: summary };
  }
  const fill = (text: string) => interpolateVariables(text, names);
  const exhibits = step.show.map(
    (one): Exhibit => ({ ...one, of: fill(one.of), marks: one.marks.map(fill) }),
  );
  const subjects = step.subjects.flatMap((subject) => expand(session, standUs, fill(subject)));
  return {
    subjects: [...new Set([...subjects, ...exhibitSubjects(exhibits)])],
    exhibits,
    ...(step.inside === '' ? {} : { inside: fill(step.inside) }),
    ...(step.xray && {
      xray: resolvePart(session, moment, fill(step.xray.part)),
      xrayView: step.xray.view,
      xrayAbout: fill(step.xray.about),
      ...kubeletOfPod(session, standUs, step.xray.part, fill(step.xray.about)),
    }),
    ...(step.view === 'architecture' ? { layer: step.layer } : {}),
  };
}

/** Undoes what a step opened. */
const closing = ({ step }: LessonMoment): Partial<SessionState> => ({
  subjects: [],
  exhibits: [],
  ...(step.inside === '' ? {} : { inside: null }),
  ...(step.xray && { xray: null, xrayView: '', xrayAbout: '' }),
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
    ...(before && closing(before)),
    ...changes(now, before),
    ...(now && stateOf(session, lesson, now)),
  });
}
