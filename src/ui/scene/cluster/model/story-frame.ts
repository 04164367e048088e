/** The current story step as a motion: how far it has got, and which cards take part in it. */
import type { HopEvent } from '../../../../protocol/trace.ts';
import { ease } from '../../../diagram/easing.ts';
import { lerp, type Rect } from '../../../diagram/geometry.ts';
import { progressAt, type StoryStep } from '../../../narration/story-step.ts';
import { countUpTo } from '../../../trace/sorted-index.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { COLUMN_NODES_MAX } from '../../layout.ts';
import { subjectEnds } from '../../../widgets/subjects/subject-keys.ts';
import { isNodeCard } from '../layout.ts';
import { nodeOf } from './pod-view.ts';
import { decisionOf } from './step-decision.ts';
import { cardsOfKey, FOLDED, type Unfolded, unfoldedOf } from './subjects.ts';
import type { SceneContext, ShotOf } from './topic.ts';
import { APISERVER, cardOfNode, KUBECTL, type Topology, USERS } from './topology.ts';

export interface StepCards {
  readonly step: StoryStep;
  /** Empty if the step is about the whole cluster. */
  readonly cards: ReadonlySet<string>;
  /** The cards that the camera shows. */
  readonly framed: readonly string[];
  /** Cards that the step's messages only pass. They are half lit. */
  readonly passed?: readonly string[];
  /** Set if a topic draws the step: the camera shows this instead of the cards. */
  readonly area?: Rect;
  readonly passedArea?: Rect | undefined;
  readonly zoomMax?: number;
  /** Cards whose room the topic takes. */
  readonly covered?: readonly string[];
  readonly unfolded: Unfolded;
}

export interface StoryFrame {
  readonly current: StepCards;
  readonly previous: StepCards | undefined;
  /** 0 to 1. It stays 1 until the next step begins. */
  readonly progress: number;
}

const HOP = 'hop:';

/** The message that a step is about. */
export function hopOf(trace: TraceWindow, { lights }: StoryStep): HopEvent | undefined {
  const light = lights.find((one) => one.startsWith(HOP));
  return light === undefined ? undefined : trace.hopById(Number(light.slice(HOP.length)));
}

/** The card of a part or a node, or that of the node that a Pod is on. */
function cardOfKey(trace: TraceWindow, { cardOf }: Topology, key: string, us: number): string | undefined {
  if (key.startsWith('nodes/')) return cardOfNode(key.slice('nodes/'.length));
  if (!key.startsWith('pods/')) return cardOf(key);
  const node = nodeOf(trace.objectAt(key, us)?.object);
  return node === '' ? undefined : cardOfNode(node);
}

function keysOf({ lights, chapter }: StoryStep, hop: HopEvent | undefined): readonly string[] {
  const keys = lights.flatMap((light) => light.split('~'));
  return hop === undefined
    ? keys
    : [
        ...keys,
        hop.from,
        hop.to,
        ...(hop.verb === 'DELETE' ? [hop.subject] : []),
        ...(chapter === 'store' && hop.role === 'answer' ? ['etcd-1'] : []),
      ];
}

type Cards = Omit<StepCards, 'step' | 'unfolded'>;

function lessonCardsOf(context: SceneContext, step: StoryStep): Cards {
  const cardsOfKeys = (keys: readonly string[]) =>
    keys.flatMap((key) => cardsOfKey(context, key, step.standUs));
  const own = cardsOfKeys(subjectEnds(step.subjects ?? []));
  const hops = (step.hops ?? []).flatMap((id) => context.trace.hopById(id) ?? []);
  const passed = own.length === 0 ? [] : cardsOfKeys(hops.flatMap(({ from, to }) => [from, to]));
  return { cards: new Set(own), framed: own, passed };
}

function narratedCardsOf({ trace, topology }: SceneContext, step: StoryStep): Cards {
  if (step.ending !== undefined || !step.root) return { cards: new Set(), framed: [] };
  const hop = hopOf(trace, step);
  const own = keysOf(step, hop).flatMap((key) => cardOfKey(trace, topology, key, step.standUs) ?? []);
  const made = decisionOf(trace, step);
  if (made !== undefined) {
    const framed = [...own, ...made.decision.nodes.map(({ name }) => cardOfNode(name))];
    return { cards: new Set(made.stage === 'choice' ? own : framed), framed };
  }
  // In a grid, a node that is only mentioned may be too far from the message to show both.
  const ends =
    hop && topology.machines.length > COLUMN_NODES_MAX ? [hop.from, hop.to].map(topology.cardOf) : own;
  const near = own.filter((id) => !isNodeCard(id) || ends.includes(id));
  // A command is about to go to kube-apiserver.
  return { cards: new Set(own), framed: own.includes(KUBECTL) ? [...near, APISERVER] : near };
}

function cardsOf(context: SceneContext, topics: readonly ShotOf[], step: StoryStep): StepCards {
  const unfolded = unfoldedOf(context, step);
  if (step.asksForCard) return { step, unfolded: { ...unfolded, pods: [] }, cards: new Set(), framed: [] };
  for (const shotOf of topics) {
    const shot = shotOf(step, context);
    if (shot === undefined) continue;
    const cards = new Set(shot.cards);
    const covered = [...(shot.covered ?? []), ...(cards.has(USERS) ? [] : [USERS])];
    return { ...shot, step, unfolded: { ...unfolded, hasTopic: true }, cards, framed: shot.cards, covered };
  }
  return { step, unfolded, ...(step.position ? lessonCardsOf : narratedCardsOf)(context, step) };
}

/** Beside an inside view, there is no room for messages and their trails. */
export const hasOpenedInside = ({ current, progress }: StoryFrame): boolean =>
  current.step.isInside === true && progress > 0.9;

export const unfoldedIn = (frame: StoryFrame | undefined): Unfolded => frame?.current.unfolded ?? FOLDED;

export type StoryReader = (steps: readonly StoryStep[], us: number) => StoryFrame | undefined;

/** Every card asks in every frame, so the reader returns the same frame until it changes. */
export function storyReader(context: SceneContext, topics: readonly ShotOf[] = []): StoryReader {
  let last: StoryFrame | undefined;
  const stepCardsOf = (step: StoryStep): StepCards =>
    [last?.current, last?.previous].find((one) => one?.step === step) ?? cardsOf(context, topics, step);
  return (steps, us) => {
    const index = countUpTo(steps, us, ({ atUs }) => atUs) - 1;
    const [step, before] = [steps[index], steps[index - 1]];
    if (step === undefined) return undefined;
    const progress = progressAt(step, us);
    if (last?.current.step !== step || last.progress !== progress)
      last = { current: stepCardsOf(step), previous: before && stepCardsOf(before), progress };
    return last;
  };
}

const PASSED_LIGHT = 0.5;

/** 0 is dimmed and 1 is lit. */
export function lightOf(frame: StoryFrame | undefined, card: string): number {
  const levelIn = (one?: StepCards) =>
    !one?.cards.size || one.cards.has(card) ? 1 : one.passed?.includes(card) ? PASSED_LIGHT : 0;
  return frame ? lerp(levelIn(frame.previous), levelIn(frame.current), ease(frame.progress, 0, 0.3)) : 1;
}

/** 0 for a card that a topic covers, and otherwise 1. */
export function visibilityOf(frame: StoryFrame | undefined, card: string): number {
  const levelIn = (one?: StepCards) => (one?.covered?.includes(card) ? 0 : 1);
  return frame ? lerp(levelIn(frame.previous), levelIn(frame.current), ease(frame.progress, 0, 0.2)) : 1;
}
