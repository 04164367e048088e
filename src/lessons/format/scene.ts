import type { Condition, Lesson, LessonAction, LessonStep, Scene } from './lesson.ts';

const CONTROL = ['kube-apiserver', 'kube-scheduler', 'kube-controller-manager'];
const MEMBERS = ['etcd-1', 'etcd-2', 'etcd-3'];
const NODES = ['node-1', 'node-2', 'node-3'];
const PODS_MAX = 3;

/** The places that a part, a machine, an object or a pattern for them stands for. */
function mapLocationsOf(name: string): readonly string[] {
  if (name.startsWith('raft:')) return MEMBERS;
  if (name.startsWith('etcd')) return MEMBERS.filter((member) => name === member || !/-\d$/.test(name));
  if (/^cp-\d/.test(name)) return name === 'cp-1' ? [...CONTROL, 'etcd-1'] : [`etcd-${name.at(-1)}`];
  const kind = name.split('/')[0] ?? '';
  if (CONTROL.includes(kind)) return [kind];
  if (kind === 'load-balancer') return ['kube-apiserver'];
  const node = /(?:^|\/)(node-\d)$/.exec(name)?.[1];
  return node !== undefined && NODES.includes(node) ? [node] : [];
}

function partsOf(condition: Condition | null): readonly string[] {
  if (condition?.kind === 'message') return [condition.from, condition.to];
  return condition?.kind === 'object' ? [condition.key] : [];
}

const askedOf = ({ ask }: LessonStep): readonly string[] =>
  ask !== null && 'message' in ask.answer ? partsOf(ask.answer.message) : [];

function brokenBy(act: LessonAction): readonly string[] {
  if (act.kind !== 'faults') return [];
  return act.faults.flatMap((fault) => {
    if ('part' in fault) return [fault.part];
    return 'machine' in fault ? [fault.machine] : [];
  });
}

/** As many as a condition waits for, or a command asks for. */
function podsOf({ until, acts }: LessonStep): number {
  const waited = until?.kind === 'object' && until.key.startsWith('pods/') ? (until.count ?? 1) : 0;
  const asked = acts.flatMap((act) =>
    act.kind === 'kubectl'
      ? [act.line, ...Object.values(act.files)].flatMap((text) =>
          [...text.matchAll(/replicas(?:=|: ?)(\d+)/g)].map((found) => Number(found[1])),
        )
      : [],
  );
  return Math.max(waited, ...asked);
}

/** What the plan of a lesson has to do with, by places that a map of any world has. */
export function sceneOf(lesson: Pick<Lesson, 'setup' | 'steps'>): Scene {
  const steps = [...lesson.setup, ...lesson.steps];
  const acts = steps.flatMap((step) => step.acts);
  const broken = new Set(acts.flatMap(brokenBy).flatMap(mapLocationsOf));
  const named = steps.flatMap((step) => [
    ...step.subjects,
    ...step.lights,
    ...partsOf(step.until),
    ...askedOf(step),
  ]);
  const lit = new Set(named.flatMap(mapLocationsOf));
  return {
    lit: [...lit].filter((place) => !broken.has(place)).toSorted(),
    broken: [...broken].toSorted(),
    pods: Math.min(PODS_MAX, Math.max(1, ...steps.map(podsOf))),
  };
}
