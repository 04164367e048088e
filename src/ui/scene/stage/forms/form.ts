/** A form is a picture of one idea, such as a gauge or a boundary. It takes the cluster's place. */
import type { Translate } from '../../../kit/i18n.ts';
import type { StoryStep } from '../../../narration/story-step.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import type { Topology } from '../../cluster/model/topology.ts';
import type { Snapshot } from '../story/snapshot.ts';
import type { Sketch } from './sketch.ts';

export interface FormReading {
  readonly trace: TraceWindow;
  readonly t: Translate;
  readonly topology: Topology;
  /** The part or object that it is about. */
  readonly key: string;
  /** The step's other subjects. */
  readonly subjects: readonly string[];
  /** A form marks what has changed between these instants. */
  readonly sinceUs: number;
  readonly us: number;
  readonly cluster: Snapshot;
  /** For a form that follows the step's own event, or goes on from where the step before stopped. */
  readonly step?: StoryStep | undefined;
  readonly stepBefore?: StoryStep | undefined;
}

/** It is called for one scale after another, until the result fits. */
export type Drawing = (sketch: Sketch) => void;

/** Undefined if there is nothing to draw. */
export type Form = (reading: FormReading) => Drawing | undefined;

export interface FormView {
  readonly subject: string;
  readonly label: string;
  readonly draw: Drawing;
  /** A step has a motion. A form that the user has opened just follows the playhead. */
  readonly isOfStep: boolean;
}

/** A question may hide what would give its answer away. */
export const isHidden = ({ subjects }: FormReading, detail: string): boolean =>
  subjects.includes(`hide:${detail}`);

/** A step may add a part that the form usually leaves out. */
export const isAdded = ({ subjects }: FormReading, detail: string): boolean =>
  subjects.includes(`with:${detail}`);

/** The value of a subject such as `with:command=delete pod web`. */
export const settingOf = ({ subjects }: FormReading, name: string): string | undefined =>
  subjects.find((subject) => subject.startsWith(`with:${name}=`))?.slice(`with:${name}=`.length);

/** How many of its stages a form shows. A subject such as `reached:file` holds back the later ones. */
export function stageCountOf({ subjects }: FormReading, stages: readonly string[]): number {
  return stages.findIndex((stage) => subjects.includes(`reached:${stage}`)) + 1 || stages.length;
}
