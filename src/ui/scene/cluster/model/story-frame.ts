/** The current story step as a motion: how far it has got, and which cards take part in it. */
import type { Pod } from '../../../../kube/types/pod.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { ease, ramp } from '../../../diagram/easing.ts';
import { lerp } from '../../../diagram/geometry.ts';
import type { StoryStep } from '../../../narration/story-step.ts';
import { countUpTo } from '../../../trace/sorted-index.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { COLUMN_NODES_MAX } from '../../layout.ts';
import { isNodeCard } from '../layout.ts';
import { decisionOf } from './step-decision.ts';
import { APISERVER, cardOfNode, ETCD, KUBECTL, type Topology } from './topology.ts';

export interface StepCards {
  readonly step: StoryStep;
  /** Empty if the step is about the whole cluster. */
  readonly cards: ReadonlySet<string>;
  /** The cards that the camera shows. */
  readonly framed: readonly string[];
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

function cardsOf(trace: TraceWindow, { cardOf, machines }: Topology, step: StoryStep): StepCards {
  if (step.ending !== undefined || !step.root) return { step, cards: new Set(), framed: [] };
  const hop = hopOf(trace, step);
  const made = decisionOf(trace, step);
  const candidates =
    made?.stage === 'choice' ? [] : (made?.decision.nodes.map(({ name }) => `nodes/${name}`) ?? []);
  const keys = [
    ...step.lights.flatMap((light) => light.split('~')),
    ...(hop ? [hop.from, hop.to] : []),
    ...(hop?.verb === 'DELETE' ? [hop.subject] : []),
    ...candidates,
  ];
  const cards = new Set(
    keys.flatMap((key) => {
      if (key.startsWith('nodes/')) return cardOfNode(key.slice('nodes/'.length));
      if (!key.startsWith('pods/')) return cardOf(key) ?? [];
      const node = (trace.objectAt(key, step.standUs)?.object as Pod | undefined)?.spec.nodeName;
      return node ? cardOfNode(node) : [];
    }),
  );
  if (step.chapter === 'store' && hop?.role === 'answer') cards.add(ETCD);
  // The choice is among the candidates, and a command is about to go to kube-apiserver.
  const context =
    made?.decision.nodes.map(({ name }) => cardOfNode(name)) ?? (cards.has(KUBECTL) ? [APISERVER] : []);
  // In a grid, a node that is only mentioned may be too far from the message to show both.
  const ends = hop && machines.length > COLUMN_NODES_MAX ? [cardOf(hop.from), cardOf(hop.to)] : undefined;
  const near = [...cards].filter((id) => !isNodeCard(id) || (ends?.includes(id) ?? true));
  return { step, cards, framed: [...near, ...context] };
}

export type StoryReader = (steps: readonly StoryStep[], us: number) => StoryFrame | undefined;

/** Every card asks in every frame, so the reader returns the same frame until it changes. */
export function storyReader(trace: TraceWindow, topology: Topology): StoryReader {
  let last: StoryFrame | undefined;
  const stepCardsOf = (step: StoryStep): StepCards =>
    [last?.current, last?.previous].find((one) => one?.step === step) ?? cardsOf(trace, topology, step);
  return (steps, us) => {
    const index = countUpTo(steps, us, ({ atUs }) => atUs) - 1;
    const [step, before] = [steps[index], steps[index - 1]];
    if (step === undefined) return undefined;
    const progress = us >= step.standUs ? 1 : ramp(us, step.atUs, step.standUs);
    if (last?.current.step !== step || last.progress !== progress)
      last = { current: stepCardsOf(step), previous: before && stepCardsOf(before), progress };
    return last;
  };
}

/** 0 is dimmed and 1 is lit. */
export function lightOf(frame: StoryFrame | undefined, card: string): number {
  const levelIn = (one?: StepCards) => Number(!one?.cards.size || one.cards.has(card));
  return frame ? lerp(levelIn(frame.previous), levelIn(frame.current), ease(frame.progress, 0, 0.3)) : 1;
}
