/** What a step asks the scene to draw. A lesson's subject strings are parsed into this once. */
import type { StepApp } from '../../protocol/step-app.ts';
import type { StepManifest, TaskState } from '../../protocol/step-manifest.ts';

/** A form with the options that a step has chosen. */
export interface FormChoice {
  readonly name: string;
  /** What it draws. A form with several views may get more than one, as in `raft:logs` and `raft:commit`. */
  readonly keys: readonly string[];
  /** Such as `hide:rules` and `reached:file`. */
  readonly flags: readonly string[];
  /** By name, such as `with:host`. An option may be repeated. */
  readonly settings: Readonly<Record<string, readonly string[]>>;
  /** The ID of the request, call or log line that it shows instead of its usual one. */
  readonly following?: string | undefined;
  /** The shapes to outline, as patterns of their IDs. Each mark uses the first of its patterns that matches. */
  readonly marks?: readonly (readonly string[])[];
  /** The file that the form `manifest` draws, and the state of its blanks. */
  readonly manifest?: StepManifest | undefined;
  readonly task?: TaskState | undefined;
  /** The file that the form `app` draws. */
  readonly app?: StepApp | undefined;
}

/** What a question supposes about a subject, such as `stopped`. The change may be empty. */
export interface Supposition {
  readonly about: string;
  readonly change: string;
}

export interface Direction {
  /** The objects, parts, wires and named shapes that it points at. */
  readonly subjects: readonly string[];
  readonly form?: FormChoice | undefined;
  /** A command that has not run yet. */
  readonly command?: string;
  readonly suppositions?: readonly Supposition[];
  /** The key of the object whose history is drawn below the cluster. */
  readonly timeStrip?: string;
  /** The paths that the first object among the subjects shows in etcd. */
  readonly recordFields?: readonly string[];
  /** The path that each running Pod shows. */
  readonly podField?: string;
  /** The stages of the latest scheduling decision for a Pod among the subjects. */
  readonly schedulingStages?: readonly string[];
  /** The step plays the event that it waits for, as Replay would. */
  readonly playsEvent?: boolean;
  /** The key of a workload whose controller stays open while the event plays. */
  readonly reconciled?: string;
  /** A motion of the path of the Pod among the subjects. */
  readonly podMotion?: string;
}

export const showForm = (
  name: string,
  key: string,
  { subjects = [], ...choice }: Partial<FormChoice & Pick<Direction, 'subjects'>> = {},
): Direction => ({ subjects, form: { name, keys: [key], flags: [], settings: {}, ...choice } });

export const showTimeStrip = (key: string, ...subjects: readonly string[]): Direction => ({
  timeStrip: key,
  subjects,
});

/** The IDs under which the scene draws these parts of a direction. */
export const SHAPE_IDS = {
  form: ({ name, keys }: FormChoice): readonly string[] => keys.map((key) => `${name}:${key}`),
  timeStrip: (key: string): string => `time:${key}`,
  recordField: (path: string): string => `field:${path}`,
  podField: (path: string): string => `pod-field:${path}`,
  schedulingStage: (stage: string): string => `scheduling:${stage}`,
};

/** Everything that the picture must have. */
export const shapeIdsOf = (direction: Partial<Direction>): readonly string[] => [
  ...(direction.form ? SHAPE_IDS.form(direction.form) : []),
  ...(direction.subjects ?? []),
  ...(direction.timeStrip ? [SHAPE_IDS.timeStrip(direction.timeStrip)] : []),
  ...(direction.recordFields ?? []).map(SHAPE_IDS.recordField),
  ...(direction.podField ? [SHAPE_IDS.podField(direction.podField)] : []),
  ...(direction.schedulingStages ?? []).map(SHAPE_IDS.schedulingStage),
];
