/** Lights a layer's path up to one of its stops. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { appOf } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { citedText, valuesOf } from '../../../protocol/cited-text.ts';
import { evidenceAt } from '../../trace/evidence-at.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { type Evidence, observed, stored } from '../../../protocol/evidence.ts';
import { CLIENT_LINES, type LineId, lineBetween } from '../../pictures/map/lines.ts';
import { PURPOSES } from '../../pictures/map/look.ts';
import type { Corner, Light, LitLine, MapPose, Stop } from '../../pictures/map/map-pose.ts';
import type { ArchitectureLayer } from '../../session/state.ts';
import { TONES } from '../../shapes/basics.ts';
import { appColoursOf } from '../../widgets/objects/app-colour.ts';
import type { Step } from '../storylines/step.ts';
import type { Reading } from './reading.ts';

export interface PathDirection {
  readonly layer: ArchitectureLayer;
  readonly steps: readonly Step[];
  /** The index of the latest stop, or the number of steps for the whole path. */
  readonly stop: number;
}

export const LAYER_PURPOSES = {
  overview: 'api',
  control: 'api',
  traffic: 'traffic',
  metrics: 'metrics',
  logs: 'logs',
  federation: 'api',
} as const;

/** The part of a click's motion in which its lines are drawn, one after the other. */
const TRAVEL = [0.08, 0.86] as const;

const timeOf = (leg: number, count: number): number =>
  TRAVEL[0] + ((TRAVEL[1] - TRAVEL[0]) * leg) / Math.max(1, count);

const spotOf = (reading: Reading, id: string): string => {
  const card = reading.find(id);
  return reading.stationOf(card) ?? card?.id ?? id;
};

function lineOf(reading: Reading, from: string, to: string): LineId | undefined {
  const [start, end] = [from, to].map((id) => reading.stationOf(reading.find(id)));
  if (start !== undefined && end !== undefined) return start === end ? undefined : lineBetween(start, end);
  return start === 'kernel' && reading.find(to)?.node === reading.inventory.shownNodes[1]
    ? 'remote'
    : undefined;
}

function recordOf({ world: { trace }, us }: Reading, { record = '', heldUs = us }: Step): Corner {
  const version = trace.objectAt(record, Math.min(us, heldUs)) ?? trace.objectHistory(record)[0];
  const object = version?.object as (KubeObject & Pod & { spec?: { replicas?: number } }) | null | undefined;
  if (!object) return { kind: 'none' };
  const fields =
    object.kind === 'Pod'
      ? ([
          ['nodeName', object.spec.nodeName || '""'],
          ['phase', object.status?.phase ?? ''],
        ] as const)
      : ([['replicas', String(object.spec?.replicas ?? '')]] as const);
  return {
    kind: 'record',
    sheet: {
      kind: object.kind,
      evidence: stored(record, object),
      name: object.metadata.name ?? '',
      colour: appColoursOf(trace)(appOf(object)),
      fields: fields.filter(([, value]) => value !== ''),
    },
  };
}

function cornerOf(reading: Reading, played: readonly Step[]): Corner {
  const rows = played.flatMap(({ facts = {}, evidence }, i) =>
    Object.entries(facts).flatMap(([name, value]) =>
      value
        ? [[String(i + 1), reading.t.say({ code: `architecture.fact.${name}` }), value, evidence] as const]
        : [],
    ),
  );
  const last = played.findLast(({ record, corner }) => record ?? corner);
  if (last !== undefined) return last.corner ?? recordOf(reading, last);
  return rows.length > 0 ? { kind: 'facts', rows } : { kind: 'none' };
}

interface Lit {
  readonly stops: Record<string, Stop>;
  readonly lines: LitLine[];
  /** The response to the message on each line, if it has had one. */
  readonly responses: Map<string, HopEvent | undefined>;
}

/** Consecutive numbers become a range. */
function joined(before: string | undefined, next: string | undefined): string | undefined {
  if (before === undefined || next === undefined || before === next) return before ?? next;
  const isNext = Number(/\d+$/.exec(before)?.[0]) + 1 === Number(next);
  return isNext ? `${before.replace(/–\d+$/, '')}–${next}` : `${before}, ${next}`;
}

/** The response takes the lines back in the opposite order. A DNS lookup has had its own answer. */
function lightResponse({ lines, responses }: Lit, colour: string | undefined, isLatest: boolean): void {
  const back = lines.toReversed().flatMap((line) => {
    const response = responses.get(line.id);
    return line.id !== 'dns' && response ? { line, evidence: observed(response) } : [];
  });
  for (const [leg, { line, evidence }] of back.entries()) {
    const span = [timeOf(leg, back.length), timeOf(leg + 1, back.length)] as const;
    lines[lines.indexOf(line)] = {
      ...line,
      response: { colour, evidence, span: isLatest ? span : undefined },
    };
  }
}

/** Adds one step to what is lit. Only the latest step has a motion. */
function lightStep(reading: Reading, lit: Lit, step: Step, own: Stop, isLatest: boolean): void {
  const { stops, lines, responses } = lit;
  const { id, variables, stops: walk, at = walk.at(-1) ?? '', others = [] } = step;
  const arrivalOf = (leg: number) => (step.isResponse ? TRAVEL[1] : timeOf(leg, walk.length - 1));
  const actionOf = (suffix: string | undefined) => {
    const code = `architecture.step.${id}.${suffix}`;
    return reading.t.has(code) ? reading.t.say(citedText(code, variables)) : undefined;
  };
  const visit = (card: string, leg: number, stop: Stop = {}) => {
    const spot = spotOf(reading, card);
    const isNew = stops[spot] === undefined;
    // An add-on's own Pod is lit on its node too.
    stops[card] ??= {};
    const number = joined(stops[spot]?.number, stop.number);
    stops[spot] = {
      ...stops[spot],
      ...stop,
      number,
      ...(isLatest && (isNew || stop.number) && { cue: arrivalOf(leg) }),
    };
  };
  const travel = (from: string | undefined, to: string, leg: number, evidence: Evidence | undefined) => {
    const line = from === undefined ? undefined : lineOf(reading, from, to);
    if (line === undefined || evidence === undefined || lines.some((one) => one.id === line)) return;
    responses.set(line, step.response);
    lines.push({
      id: line,
      evidence,
      colour: own.colour,
      ...(isLatest && { span: [arrivalOf(leg), arrivalOf(leg + 1)] }),
    });
  };
  for (const [leg, card] of walk.entries()) {
    if (stops[spotOf(reading, card)] === undefined || stops[card] === undefined) visit(card, leg);
    travel(walk[leg - 1], card, leg - 1, step.legs ? step.legs[leg - 1] : step.evidence);
  }
  const mark = actionOf('mark');
  for (const card of step.marks ?? []) visit(card, walk.length - 1, { action: mark });
  visit(at, Math.max(0, walk.indexOf(at)), { ...own, action: actionOf('action') ?? mark });
  if (step.isResponse) lightResponse(lit, own.colour, isLatest);
  for (const card of reading.cards.filter(({ kind }) => kind === step.peers)) stops[card.id] ??= {};
  for (const { card, evidence } of others.filter((one) => lineOf(reading, walk[0] ?? '', one.card))) {
    travel(walk[0], card, 0, evidence);
    visit(card, 1, { ...own, numberEvidence: evidence, action: actionOf(reading.find(card)?.kind) });
  }
}

/** Only at its own stop does a step light its passing marks, and take over the card that acts in it. */
function withPassing(reading: Reading, step: Step | undefined, { stops }: Lit, own: Stop): Lit['stops'] {
  const actionOf = (suffix: string) => reading.t.say({ code: `architecture.step.${step?.id}.${suffix}` });
  const marks = (step?.passing ?? []).flatMap((card) => {
    const spot = spotOf(reading, card);
    return [
      [card, {}],
      [spot, { cue: TRAVEL[1], ...stops[spot], action: actionOf('passing') }],
    ] as const;
  });
  const actor = step?.by && { [spotOf(reading, step.by)]: { ...own, action: actionOf('by') } };
  return { ...stops, ...Object.fromEntries(marks), ...actor };
}

/** A step that calls many cards has lines only to some. */
function remarkOf({ t }: Reading, played: readonly Step[], lines: readonly LitLine[]): string | undefined {
  const of = valuesOf(played.find(({ others }) => others)?.variables ?? {})['n'];
  const n = lines.filter(({ id }) => id.startsWith('scrape')).length;
  return typeof of === 'number' && of > n ? t('architecture.linesShown', { n, of }) : undefined;
}

function lightOf(reading: Reading, { layer, steps, stop }: PathDirection): Light {
  const { colour } = PURPOSES[LAYER_PURPOSES[layer]];
  const lit: Lit = { stops: {}, lines: [], responses: new Map() };
  const ownOf = (i: number) => ({
    number: String(i + 1),
    numberEvidence: steps[i]?.evidence,
    colour: steps[i]?.isFailure ? TONES.bad : colour,
  });
  for (const [i, step] of steps.slice(0, stop + 1).entries())
    lightStep(reading, lit, step, ownOf(i), i === stop);
  const [{ lines }, stops] = [lit, withPassing(reading, steps[stop], lit, ownOf(stop))];
  const hasBalancer = lines.some(({ id }) => CLIENT_LINES.includes(id));
  return {
    colour,
    lines,
    hasBranches: layer === 'logs',
    remark: remarkOf(reading, steps.slice(0, stop + 1), lines),
    stops: {
      ...stops,
      ...(hasBalancer && { 'load-balancer': {} }),
      ...(stops['users'] && { 'cloud-load-balancer': {} }),
    },
    cargo: layer === 'traffic' || layer === 'metrics' ? 'packet' : 'record',
  };
}

/** A Pod that the path creates reaches its node only with the watch event, and runs only at the last stop. */
function stationsAt(
  { stations }: MapPose,
  { steps, stop }: PathDirection,
  { world, us, t }: Reading,
): MapPose['stations'] {
  const { back, ...others } = stations;
  const arrival = steps.findIndex(({ id, record }) => id === 'assign' && record === back?.target.id);
  if (back === undefined || arrival < 0) return stations;
  if (stop < arrival) return others;
  if (stop === arrival) {
    const evidence = evidenceAt(world.trace, back.target.id, steps[stop]?.heldUs ?? steps[stop]?.atUs ?? us);
    return { ...others, back: { ...back, evidence, role: 'Pending', isDashed: true, fault: undefined } };
  }
  return { ...others, back: { ...back, role: back.role || t('architecture.new') } };
}

export const pathPoseOf = (reading: Reading, base: MapPose, direction: PathDirection): MapPose => ({
  ...base,
  stations: stationsAt(base, direction, reading),
  light: lightOf(reading, direction),
  corner: cornerOf(reading, direction.steps.slice(0, direction.stop + 1)),
});
