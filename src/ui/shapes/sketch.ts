/** Collects a form's boxes, wires and labels. */
import type { Cited } from '../../protocol/evidence.ts';
import { arrange, type Box, carried, row } from '../diagram/box.ts';
import type { Item, Paint, Wire } from '../diagram/frame.ts';
import { type Point, type Rect, rect } from '../diagram/geometry.ts';
import type { FormChoice } from '../narration/direction.ts';
import { spanOf } from './timing.ts';
import { LINE, type Scale } from './basics.ts';
import { trailLabel } from './trail-label.ts';

export const FORM_ID = 'form';
/** An empty box that is too wide, with which a drawing asks for a smaller scale. */
export const OVERFLOW_ID = 'overflow';

/** The share of a box's width and height that lies left of and above a point. */
export type Anchor = readonly [x: number, y: number];

export const ANCHORS = {
  centre: [0.5, 0.5],
  left: [0, 0.5],
  right: [1, 0.5],
  top: [0.5, 0],
  bottom: [0.5, 1],
} as const satisfies Record<string, Anchor>;

const anchored = ({ width, height }: Box, { x, y }: Point, [left, top]: Anchor): Rect =>
  rect(x - width * left, y - height * top, width, height);

/** A trail's place in its step's sequence. */
export interface Turn {
  readonly index: number;
  readonly count: number;
}

/** When a trail arrives, and so when its effect appears. */
export const cueOf = ({ index, count }: Turn): number => spanOf(index, count)[1];

export class Sketch {
  readonly area: Rect;
  readonly scale: Scale;
  readonly isNarrow: boolean;
  /** The Evidence panel has taken part of the width. The stacked form is tried if the wide one does not fit. */
  isBesidePanel = false;
  readonly items: Item[] = [];
  readonly wires: Wire[] = [];
  readonly labels: Item[] = [];
  readonly cargo: Item[] = [];

  readonly #progress: number;
  #isPlayed = false;

  constructor(area: Rect, scale: Scale, isNarrow: boolean, progress = 1) {
    this.#progress = progress;
    this.area = area;
    this.scale = scale;
    this.isNarrow = isNarrow;
  }

  /** For a chart whose motion no tween can produce. It is drawn again for each progress, from 0 to 1. */
  play(): number {
    this.#isPlayed = true;
    return this.#progress;
  }

  get isPlayed(): boolean {
    return this.#isPlayed;
  }

  /** Stretches a box over a rectangle. One that is too large overflows it. A box with text needs an id. */
  fill(box: Box, { x, y, width, height }: Rect = this.area): Rect {
    const at = rect(x, y, Math.max(width, box.width), Math.max(height, box.height));
    this.items.push(...arrange(box, at).map((item) => ({ ...item, parent: item.parent || FORM_ID })));
    return at;
  }

  paint(id: string, paint: Paint, at: Rect, cue?: number): void {
    this.fill(row({ id, paint, ...(cue !== undefined && { cue }) }), at);
  }

  place(id: string, box: Box, at: Point, anchor: Anchor = ANCHORS.centre): Rect {
    return this.fill(row({ id }, box), anchored(box, at, anchor));
  }

  /** Above the wires. */
  label(id: string, box: Box, at: Point, anchor: Anchor = ANCHORS.centre): void {
    this.labels.push(...arrange(row({ id }, box), anchored(box, at, anchor)));
  }

  rectOf(id: string): Rect {
    return this.items.find((item) => item.id === id)?.rect ?? this.area;
  }

  wire(id: string, points: readonly Point[], look: Partial<Wire> = {}): void {
    this.wires.push({ id, points, colour: LINE, width: 2, ...look });
  }

  /** An arrow that is drawn in its turn, with its number and verb at `at`. */
  trail(
    id: string,
    points: readonly Point[],
    { verb, colour, at, evidence, ...turn }: Turn & Cited & { verb: string; colour: string; at: Point },
  ): void {
    const span = spanOf(turn.index, turn.count);
    this.wire(id, points, { colour, width: 3, evidence, span });
    this.label(id, { ...trailLabel(turn.index, verb, colour, this.scale, evidence), cue: span[0] }, at);
  }

  /** A box that exists only on its way. */
  send(box: Box, points: readonly Point[], span: readonly [number, number]): void {
    this.cargo.push(...carried(box, { points, span }));
  }
}

/** It is called for one scale after another, until the result fits. */
export type Drawing = (sketch: Sketch) => void;

/** Where in the cluster a form's subject is, with the locator's texts. */
export interface Location {
  /** One of the places that a form can declare. */
  readonly place: string;
  readonly isAddOn: boolean;
  readonly heading: string;
  readonly name: string;
  readonly planeTitle: string;
  readonly nodesTitle: string;
  readonly addOnsTitle: string;
}

export interface FormView {
  readonly subject: string;
  readonly label: string;
  readonly draw: Drawing;
  readonly marks: FormChoice['marks'];
  /** A step has a motion. A form that the user has opened just follows the playhead. */
  readonly isOfStep: boolean;
  /** Without one, it draws the folded components and nodes itself, and has no locator. */
  readonly location?: Location | undefined;
  /** It leaves its top left corner empty, as the map does. */
  readonly isMap?: boolean | undefined;
}
