/** The current story step as a motion: how far it has got, and which cards take part in it. */
import type { HopEvent } from '../../../protocol/trace.ts';
import {
  type LessonStoryStep,
  playsInside,
  progressAt,
  rootOf,
  type StoryStep,
} from '../../narration/story-step.ts';
import { countUpTo } from '../../trace/sorted-index.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { subjectEnds } from '../../widgets/subjects/subject-keys.ts';
import { nodeOf } from '../pods/pod-view.ts';
import { decisionOf } from './step-decision.ts';
import { cardsOfKey, type SceneContext, type Unfolded, unfoldedOf, VERDICTS } from './subjects.ts';
import { cardOfNode, ETCD, type Topology } from '../components/topology.ts';

export interface StepCards {
  readonly step: StoryStep;
  readonly stepBefore?: StoryStep | undefined;
  /** Empty if the step is about the whole cluster. */
  readonly cards: ReadonlySet<string>;
  /** Cards that the step's messages only pass. */
  readonly passed?: readonly string[];
  /** A form draws the step's messages. */
  readonly hasOwnMessages?: boolean;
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

function lessonCardsOf(context: SceneContext, step: LessonStoryStep): Cards {
  const cardsOfKeys = (keys: readonly string[]) =>
    keys.flatMap((key) => cardsOfKey(context, key, step.standUs));
  const own = cardsOfKeys([
    ...subjectEnds(step.subjects),
    ...(step.recordFields ? [ETCD] : []),
    ...(step.schedulingStages ? [VERDICTS] : []),
  ]);
  const hops = step.hops.flatMap((id) => context.trace.hopById(id) ?? []);
  const passed = own.length === 0 ? [] : cardsOfKeys(hops.flatMap(({ from, to }) => [from, to]));
  return { cards: new Set(own), passed };
}

function narratedCardsOf({ trace, topology }: SceneContext, step: StoryStep): Cards {
  if (step.ending !== undefined || !rootOf(step)) return { cards: new Set() };
  const own = keysOf(step, hopOf(trace, step)).flatMap(
    (key) => cardOfKey(trace, topology, key, step.standUs) ?? [],
  );
  return {
    cards: new Set(own),
    passed: decisionOf(trace, step)?.decision.nodes.map(({ name }) => cardOfNode(name)) ?? [],
  };
}

function cardsOf(context: SceneContext, step: StoryStep): StepCards {
  const unfolded = unfoldedOf(context, step);
  if (step.form ?? 'draw' in step) return { step, unfolded, cards: new Set(), hasOwnMessages: true };
  if (step.kind !== 'lesson') return { step, unfolded, ...narratedCardsOf(context, step) };
  if (step.asksForCard) return { step, unfolded: { ...unfolded, pods: [] }, cards: new Set() };
  return { step, unfolded, ...lessonCardsOf(context, step) };
}

/** Beside an inside view, there is no room for messages and their trails. */
export const hasOpenedInside = ({ current, progress }: StoryFrame): boolean =>
  playsInside(current.step) && progress > 0.9;

export type StoryReader = (steps: readonly StoryStep[], us: number) => StoryFrame | undefined;

/** Every card asks in every frame, so the reader returns the same frame until it changes. */
export function storyReader(context: SceneContext): StoryReader {
  let last: StoryFrame | undefined;
  const stepCardsOf = (step: StoryStep, stepBefore: StoryStep | undefined): StepCards =>
    [last?.current, last?.previous].find((one) => one?.step === step) ?? {
      ...cardsOf(context, step),
      stepBefore,
    };
  return (steps, us) => {
    const index = countUpTo(steps, us, ({ atUs }) => atUs) - 1;
    const [step, before] = [steps[index], steps[index - 1]];
    if (step === undefined) return undefined;
    const progress = progressAt(step, us);
    if (last?.current.step !== step || last.progress !== progress)
      last = {
        current: stepCardsOf(step, before),
        previous: before && stepCardsOf(before, steps[index - 2]),
        progress,
      };
    return last;
  };
}
