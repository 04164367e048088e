/** A request runs through kube-apiserver's stages toward etcd, and returns from the one that ends it. */
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, type Child, column, row } from '../../diagram/box.ts';
import { bottomOf, centreOf, lerp, type Point, point, rightOf } from '../../diagram/geometry.ts';
import { MOVED_AT } from '../../diagram/tween.ts';
import { apiserverPanel, etcdPanel } from '../../forms/parts/panels.ts';
import type { Translate } from '../../kit/i18n.ts';
import {
  bold,
  centred,
  failureMark,
  GROUND,
  icon,
  INK,
  inkOf,
  QUIET,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../shapes/basics.ts';
import type { IconName } from '../../shapes/icons.ts';
import type { Drawing, Sketch } from '../../shapes/sketch.ts';
import { spanOf } from '../../shapes/timing.ts';
import { trailLabel } from '../../shapes/trail-label.ts';
import type { RequestModel, Step } from '../../trace/api-requests/request-model.ts';
import { drawPlaces, foldedNodesWidthOf, INSET } from '../parts/places.ts';
import { clientPanel } from '../parts/terminal.ts';
import { absencePill, REQUEST_COLOUR, roomFor } from '../parts/trails.ts';
import { MARKED_ID, textSizeOf } from './boxes.ts';
import type { Label } from './request.ts';

const SYMBOLS: Readonly<Record<Step, IconName>> = {
  authentication: 'authentication',
  authorization: 'authorization',
  defaulting: 'file',
  'mutating-admission': 'mutation',
  validation: 'policy',
  'validating-admission': 'admission',
  storage: 'etcd',
};
export const STAGES = Object.keys(SYMBOLS) as readonly Step[];

const WIDE_FROM = 1000;
const [SENT_AT, REACHED_AT] = spanOf(0, 2);

export interface StagesStep {
  readonly cluster: Snapshot;
  readonly t: Translate;
  readonly client: string;
  readonly states: RequestModel['steps'];
  /** The stage that the response returns from, and what happened there. */
  readonly last: Step;
  readonly note: string;
  readonly isFailure: boolean;
  /** In place of "Storage", for a request that a subresource serves. */
  readonly handler?: string | undefined;
  readonly request: Label;
  readonly response: Label;
  /** What did not happen in etcd. */
  readonly absence: string | undefined;
  readonly content: (scale: Scale, width: number, height: number) => readonly Child[];
  /** What the last stage has looked at. */
  readonly evidence?: ((scale: Scale, isWide: boolean) => Box) | undefined;
  /** The record in etcd that decides the result. */
  readonly stored?: ((scale: Scale, width: number) => Box) | undefined;
}

const colourOf = ({ isFailure }: StagesStep): string => (isFailure ? TONES.bad : REQUEST_COLOUR);

const cueAt = (stage: Step, { last }: StagesStep): number =>
  lerp(SENT_AT, REACHED_AT, 0.5 + (0.5 * (STAGES.indexOf(stage) + 1)) / (STAGES.indexOf(last) + 1));

const gateOf = (stage: Step, colour: string, size: number): Box =>
  centred(
    {
      width: size,
      height: size,
      paint: surface(colour === QUIET ? GROUND : tint(colour, 0.16), {
        stroke: colour,
        strokeWidth: 1.5,
        isDashed: colour === QUIET,
        radius: size / 5,
      }),
    },
    icon(SYMBOLS[stage], size * 0.64, colour),
  );

const gateSizeOf = ({ scale, isNarrow }: Sketch): number => scale.subject * (isNarrow ? 1.35 : 1.6);

function resultOf(stage: Step, step: StagesStep, { scale, area }: Sketch): readonly Child[] {
  const { states, last, note, isFailure, evidence, t } = step;
  const isBrief = area.width >= WIDE_FROM && evidence !== undefined;
  if (stage === last)
    return [
      !isBrief && bold(note, scale.label, inkOf(colourOf(step))),
      isFailure && failureMark(scale.label + 2),
    ];
  if (states[stage] === 'done') return [icon('good', scale.label + 2, TONES.good)];
  const absent = t(
    STAGES.indexOf(stage) < STAGES.indexOf(last) ? 'replay.stages.skipped' : 'replay.stages.unreached',
  );
  return [!isBrief && word(absent, Math.max(13, scale.label - 2))];
}

function stageRow(stage: Step, step: StagesStep, sketch: Sketch): Box {
  const { scale } = sketch;
  const [isLast, cue] = [stage === step.last, cueAt(stage, step)];
  const name = (stage === 'storage' && step.handler) || step.t(`replay.stages.${stage}`);
  const title =
    isLast || step.states[stage] === 'done'
      ? bold(name, isLast ? scale.subject : textSizeOf(scale), isLast ? inkOf(colourOf(step)) : INK)
      : word(name, textSizeOf(scale));
  return row(
    {
      id: `stage:${stage}`,
      grow: 1,
      gap: scale.gap + 3,
      padding: [1, scale.gap],
      ...(isLast && { cue, paint: surface(tint(colourOf(step), 0.1), { radius: 8 }) }),
    },
    { ...gateOf(stage, QUIET, gateSizeOf(sketch)), id: `place:${stage}`, cue: MOVED_AT },
    { ...title, cue: MOVED_AT },
    row(
      { grow: 1, gap: 5, justify: 'end', cue: Math.min(cue, REACHED_AT) },
      ...resultOf(stage, step, sketch),
    ),
  );
}

function serverBox(step: StagesStep, stages: readonly Step[], sketch: Sketch): Box {
  const { scale, area, isNarrow } = sketch;
  const isWide = area.width >= WIDE_FROM;
  const evidence =
    step.evidence &&
    column(
      { id: 'evidence', cue: REACHED_AT, padding: scale.gap, justify: 'centre', paint: INSET },
      step.evidence(scale, isWide),
    );
  const rows = (isNarrow ? stages : stages.toReversed()).map((stage) => stageRow(stage, step, sketch));
  const list = column({ grow: 1 }, ...rows);
  const content = isWide
    ? [row({ grow: 1, gap: scale.gap, align: 'stretch' }, list, evidence)]
    : isNarrow
      ? [list, evidence]
      : [evidence, list];
  return apiserverPanel(scale, { grow: isNarrow ? 0 : 1 }, ...content);
}

interface Way {
  readonly points: readonly Point[];
  readonly at: Point;
}

/** Beside the client, the response ends at the marked line. */
function waysBeside(sketch: Sketch, first: Point, last: Point): readonly [Way, Way] {
  const [client, plane, { scale }] = [sketch.rectOf('client'), sketch.rectOf('plane'), sketch];
  const [edge, half] = [rightOf(client), gateSizeOf(sketch) / 2];
  const spread = Math.max(0, scale.label + 14 - (first.y - last.y)) / 2;
  const [there, back] = [first.y + spread, last.y - spread];
  const x = (edge + plane.x) / 2;
  const mark = sketch.items.find(({ id }) => id === MARKED_ID)?.rect;
  const y = mark ? centreOf(mark).y : there;
  const end =
    mark && y < there - scale.label * 1.5
      ? [point(edge + 10, back), point(edge + 10, y), point(rightOf(mark), y)]
      : [point(edge, back)];
  const rise =
    first.y === last.y
      ? [point(first.x - half, there)]
      : [point(first.x, there), point(last.x, last.y + half)];
  return [
    { points: [point(edge, there), ...rise], at: point(x, there) },
    { points: [point(last.x - half, back), ...end], at: point(x + 8, back) },
  ];
}

function waysBelow(sketch: Sketch, step: StagesStep, first: Point, last: Point): readonly [Way, Way] {
  const [client, server, { scale }] = [sketch.rectOf('client'), sketch.rectOf('apiserver'), sketch];
  const [left, right] = [server.x + scale.padding / 2, rightOf(server) - scale.padding / 2];
  const [top, half] = [bottomOf(client), gateSizeOf(sketch) / 2];
  const y = (top + server.y) / 2 + 2;
  const reach = ({ verb, evidence }: Label) => trailLabel(0, verb, INK, scale, evidence).width / 2 - 8;
  const descent =
    first.y === last.y ? [point(first.x - half, first.y)] : [first, point(last.x, last.y - half)];
  return [
    {
      points: [point(left, top), point(left, first.y), ...descent],
      at: point(left + reach(step.request), y),
    },
    {
      points: [
        point(rightOf(sketch.rectOf(`stage:${step.last}`)), last.y),
        point(right, last.y),
        point(right, top),
      ],
      at: point(right - reach(step.response), y),
    },
  ];
}

function drawTrails(sketch: Sketch, step: StagesStep, stages: readonly Step[]): void {
  const centreAt = (stage: Step) => centreOf(sketch.rectOf(`place:${stage}`));
  const [first, last] = [centreAt('authentication'), centreAt(step.last)];
  const [there, back] = sketch.isNarrow
    ? waysBelow(sketch, step, first, last)
    : waysBeside(sketch, first, last);
  sketch.trail('request', there.points, {
    ...step.request,
    colour: REQUEST_COLOUR,
    at: there.at,
    index: 0,
    count: 2,
  });
  const colour = step.isFailure ? TONES.bad : TONES.good;
  sketch.trail('response', back.points, { ...step.response, colour, at: back.at, index: 1, count: 2 });
  for (const stage of stages.slice(0, stages.indexOf(step.last) + 1)) {
    const passed = step.states[stage] === 'done' ? TONES.good : QUIET;
    const gate = gateOf(stage, stage === step.last ? colourOf(step) : passed, gateSizeOf(sketch));
    sketch.label(`mark:${stage}`, { ...gate, cue: cueAt(stage, step) }, centreAt(stage));
  }
}

/** Below a tall etcd, the stages that the object only passes give up their room. */
const stagesOf = ({ last }: StagesStep, etcd: Box | undefined, { subject }: Scale): readonly Step[] =>
  etcd && etcd.height > subject * 7.7
    ? STAGES.filter((stage) => stage === last || /^auth|^storage/.test(stage))
    : STAGES;

export const stagesDrawing =
  (step: StagesStep): Drawing =>
  (sketch) => {
    const { scale, area, isNarrow } = sketch;
    const { cluster, t, absence, stored } = step;
    const note = absence !== undefined && { ...absencePill(absence, scale), cue: REACHED_AT };
    const serverWidth = Math.max(serverBox(step, STAGES, sketch).width, area.width >= WIDE_FROM ? 420 : 250);
    const etcd =
      stored &&
      etcdPanel(
        scale,
        { note },
        stored(scale, (isNarrow ? area.width - 12 : serverWidth) - 2 * scale.padding),
      );
    const stages = stagesOf(step, etcd, scale);
    const apiserver = serverBox(step, stages, sketch);
    const inlet = roomFor(sketch, step.request.verb, step.response.verb) - (isNarrow ? 16 : 0);
    const planeWidth = Math.max(serverWidth, etcd?.width ?? 0) + 12;
    const width = isNarrow
      ? area.width
      : Math.max(scale.subject * 15, area.width - inlet - foldedNodesWidthOf(sketch) - planeWidth);
    const height = isNarrow
      ? area.height - inlet - apiserver.height - (etcd?.height ?? 38) - 22
      : area.height;
    const heading = clientPanel(step.client, scale, {}).height + scale.gap;
    const content = step.content(scale, width - 2 * scale.padding, height - heading);
    drawPlaces(sketch, {
      cluster,
      t,
      client: clientPanel(step.client, scale, { width, height: scale.subject * 8.5 }, ...content),
      apiserver,
      subjects: [],
      ...(etcd ? { etcd } : { etcdNote: note }),
      inlet,
    });
    drawTrails(sketch, step, stages);
  };
