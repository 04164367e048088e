/** What a lesson step points at in the cluster scene. */
import { objectsMatching } from '../../lessons/format/condition.ts';
import type { LessonMoment } from '../../lessons/format/lesson-moment.ts';
import type { LessonStep, XrayView } from '../../lessons/format/lesson.ts';
import { interpolateVariables, matchesWildcard } from '../../lessons/format/pattern.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { exhibitSourcesOf } from './exhibit-sources.ts';
import { withImpliedSubjects } from './implied-subjects.ts';

/** The step's picture is the cluster scene, possibly with evidence beside it. */
export const isInScene = ({ view, xray, inside }: LessonStep): boolean =>
  view === 'cluster' && xray === null && inside === '';

function expand(trace: TraceWindow, us: number, subject: string): readonly string[] {
  // A premise is matched against what is drawn.
  if (!subject.includes('*') || subject.startsWith('if:')) return [subject];
  const [from = '', to] = subject.split('~');
  if (to !== undefined)
    return expand(trace, us, from).flatMap((a) => expand(trace, us, to).map((b) => `${a}~${b}`));
  return [
    ...trace.parts().filter((id) => matchesWildcard(id, subject)),
    ...objectsMatching(trace, us, subject).map(({ key }) => key),
  ];
}

/** An add-on is drawn as its Pods, and a kubelet without a name is that of the Pod. */
function placesOfXray(trace: TraceWindow, us: number, { part, about }: XrayView): readonly string[] {
  const addons = trace.dynamicComponents.presentAt(us).filter(({ kind }) => kind === part);
  if (addons[0]) return [`pods/${addons[0].id.split('/').slice(2, 4).join('/')}`];
  return part === 'kubelet' || part === 'runtimes' || part === 'lost-requests' ? [about] : [part];
}

/** Beside the evidence there is room for one part of the cluster: the nodes, or else the control plane. */
function nearestOf(sources: readonly string[]): readonly string[] {
  const onNodes = sources.filter((key) => /^(?:pods|nodes|services\/default)\/[^*]/.test(key));
  if (onNodes.length > 0)
    return [...onNodes, ...sources.filter((key) => key.startsWith('persistentvolumes/'))];
  const records = sources.filter((key) => key.includes('/') && key !== 'nodes/*');
  if (records.length > 0) return records;
  return sources.includes('nodes/*') ? ['nodes/*'] : sources;
}

function patternsOf(trace: TraceWindow, { step, names, standUs: us }: LessonMoment): readonly string[] {
  const { xray, inside, subjects, show } = step;
  if (inside !== '') return ['kube-scheduler'];
  // The camera goes to the component before it opens.
  if (xray !== null) return placesOfXray(trace, us, xray);
  if (subjects.length > 0) return subjects;
  const fill = (text: string) => interpolateVariables(text, names);
  const sources = show.flatMap((one) =>
    exhibitSourcesOf(
      trace,
      us,
      { ...one, of: fill(one.of), marks: one.marks.map(fill) },
      step.kind === 'check',
    ),
  );
  return nearestOf(sources);
}

function stepSubjectsOf(trace: TraceWindow, moment: LessonMoment): readonly string[] {
  const { step, names, standUs } = moment;
  const subjects = patternsOf(trace, moment).flatMap((one) =>
    expand(trace, standUs, interpolateVariables(one, names)),
  );
  // A question that is answered by clicking a card needs the whole cluster.
  const isFree = isInScene(step) && typeof step.ask?.places !== 'string';
  return [...new Set(isFree ? withImpliedSubjects(trace, standUs, subjects) : subjects)];
}

export type SubjectReader = (trace: TraceWindow, moment: LessonMoment) => readonly string[];

/** All steps are read again whenever one is added, and finding an object's Pods is costly. */
export function subjectReader(): SubjectReader {
  const known = new Map<string, readonly string[]>();
  return (trace, moment) => {
    const { step, event, standUs, names } = moment;
    const key = JSON.stringify([step.text, event, standUs, names, trace.objectEpoch(standUs)]);
    const subjects = known.get(key) ?? stepSubjectsOf(trace, moment);
    known.set(key, subjects);
    return subjects;
  };
}
