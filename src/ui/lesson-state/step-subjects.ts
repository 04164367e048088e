/** What a lesson step points at in the cluster scene. */
import { objectsMatching } from '../../lessons/format/condition.ts';
import type { LessonMoment } from '../../lessons/format/lesson-moment.ts';
import type { LessonStep, XrayView } from '../../lessons/format/lesson.ts';
import { interpolateVariables, matchesWildcard } from '../../lessons/format/pattern.ts';
import type { Direction } from '../narration/direction.ts';
import { formNamed } from '../forms/catalog.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { exhibitSourcesOf } from './exhibit-sources.ts';
import { defaultSubjectsOf } from './form-defaults.ts';
import { convertedDirectionOf, detailsOf } from './old-views/convert.ts';
import { parseSubjects } from './parse-subjects.ts';

/** The step's picture is the cluster scene, possibly with evidence beside it. */
export const isInScene = (step: LessonStep): boolean => step.view === 'cluster' && detailsOf(step) === null;

/** A question that is answered by clicking a card needs the whole cluster. */
export const hasShorthands = (step: LessonStep): boolean =>
  isInScene(step) && typeof step.ask?.places !== 'string';

/** A prediction would show its answer, so its form hides the conclusion unless the author has chosen what to show. */
function withoutConclusion(direction: Direction): Direction {
  const { form, suppositions } = direction;
  if (!form || suppositions || form.flags.length + Object.keys(form.settings).length > 0) return direction;
  return { ...direction, form: { ...form, flags: formNamed(form.name)?.conclusions ?? [] } };
}

const withFile = (direction: Direction, { manifest, app }: LessonStep): Direction =>
  direction.form ? { ...direction, form: { ...direction.form, manifest, app } } : direction;

const parsed = new WeakMap<LessonStep, Direction>();

/** What the step's subjects say, with its variables filled in. */
export function directionOf({ step, names }: Pick<LessonMoment, 'step' | 'names'>): Direction {
  const direction = parsed.get(step) ?? withFile(parseSubjects(step.subjects, hasShorthands(step)), step);
  parsed.set(step, direction);
  return JSON.parse(JSON.stringify(direction), (_, value: unknown) =>
    typeof value === 'string' ? interpolateVariables(value, names) : value,
  ) as Direction;
}

function expand(trace: TraceWindow, us: number, subject: string): readonly string[] {
  if (!subject.includes('*')) return [subject];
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
  return part === 'kubelet' || part === 'runtimes' ? [about] : [part];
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

function unresolvedDirectionOf(trace: TraceWindow, moment: LessonMoment): Direction {
  const { step, names, standUs: us } = moment;
  const { subjects, show } = step;
  const fill = (text: string) => interpolateVariables(text, names);
  const [converted, xray] = [convertedDirectionOf(trace, moment), detailsOf(step)];
  if (converted) return converted;
  // The camera goes to the component before it opens.
  if (xray !== null) return { subjects: placesOfXray(trace, us, xray).map(fill) };
  if (subjects.length > 0)
    return step.kind === 'predict' ? withoutConclusion(directionOf(moment)) : directionOf(moment);
  const sources = show.flatMap((one) =>
    exhibitSourcesOf(
      trace,
      us,
      { ...one, of: fill(one.of), marks: one.marks.map(fill) },
      step.kind === 'check',
    ),
  );
  return { subjects: nearestOf(sources) };
}

function resolvedDirectionOf(trace: TraceWindow, moment: LessonMoment): Direction {
  const direction = unresolvedDirectionOf(trace, moment);
  const subjects = direction.subjects.flatMap((one) => expand(trace, moment.standUs, one));
  const defaults = defaultSubjectsOf(trace, moment.standUs, { ...direction, subjects });
  return { ...direction, subjects: [...new Set([...subjects, ...defaults])] };
}

export type DirectionReader = (trace: TraceWindow, moment: LessonMoment) => Direction;

/** All steps are read again whenever one is added, and finding an object's Pods is costly. */
export function directionReader(): DirectionReader {
  const known = new Map<string, Direction>();
  return (trace, moment) => {
    const { step, event, standUs, names } = moment;
    const key = JSON.stringify([step.text, event, standUs, names, trace.objectEpoch(standUs)]);
    const direction = known.get(key) ?? resolvedDirectionOf(trace, moment);
    known.set(key, direction);
    return direction;
  };
}
