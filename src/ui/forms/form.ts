/** A form is a picture of one idea, such as a gauge or a boundary. It takes the cluster's place. */
import type { Translate } from '../kit/i18n.ts';
import type { FormChoice } from '../narration/direction.ts';
import type { StoryStep } from '../narration/story-step.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import type { Topology } from '../cluster-model/components/topology.ts';
import type { Snapshot } from '../cluster-model/objects/snapshot.ts';
import type { Drawing } from '../shapes/sketch.ts';

type SettingName<Option> = Option extends `${infer Name}=${string}` ? Name : never;

/** `Option` is the options that the code asks for, as the form's declaration has them. */
export interface FormReading<Option extends string = never>
  extends Pick<FormChoice, 'manifest' | 'task' | 'app'> {
  readonly trace: TraceWindow;
  readonly t: Translate;
  readonly topology: Topology;
  /** The part or object that it is about. */
  readonly key: string;
  /** `key` and the other views that the step names. */
  readonly keys: readonly string[];
  /** The step's other subjects. */
  readonly subjects: readonly string[];
  /** The ID of the request, call or log line to show instead of the usual one. */
  readonly following: string | undefined;
  has(flag: Exclude<Option, `${string}=${string}`>): boolean;
  setting(name: SettingName<Option>): string | undefined;
  /** The values of a repeated option. */
  settings(name: SettingName<Option>): readonly string[];
  /** A form marks what has changed between these instants. */
  readonly sinceUs: number;
  readonly us: number;
  readonly cluster: Snapshot;
  /** For a form that follows the step's own event, or goes on from where the step before stopped. */
  readonly step?: StoryStep | undefined;
  readonly stepBefore?: StoryStep | undefined;
}

/** Undefined if there is nothing to draw. */
export type Form<Reading = FormReading> = (reading: Reading) => Drawing | undefined;

/** How many of its stages a form shows. An option such as `reached:file` holds back the later ones. */
export const stageCountOf = <Stage extends string>(
  reading: { has(option: `reached:${NoInfer<Stage>}`): boolean },
  stages: readonly Stage[],
): number => stages.findIndex((stage) => reading.has(`reached:${stage}`)) + 1 || stages.length;
