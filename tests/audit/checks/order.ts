/** Numbers are unique, no effect comes before its cause, and what a step plays happened after its action. */
import type { TraceEvent } from '../../../src/protocol/trace.ts';
import type { History } from './history.ts';
import type { Problem } from './input.ts';
import type { Check, Picture } from './picture.ts';

interface Turn {
  readonly id: string;
  readonly number: number;
  readonly events: readonly TraceEvent[];
}

const turnsOf = (picture: Picture): readonly Turn[] =>
  picture.numbered.map(([pill, number]) => ({
    id: pill.id,
    number,
    events: picture.history.eventsIn(picture.citedAround(pill)?.evidence),
  }));

const startOf = (events: readonly TraceEvent[]): number => Math.min(...events.map(({ atUs }) => atUs));

/** Whether some of `effects` follow from `causes`, and none the other way round. Numbers give the order of the first round. */
function follows(effects: readonly TraceEvent[], causes: readonly TraceEvent[], history: History): boolean {
  const descends = (some: readonly TraceEvent[], others: readonly TraceEvent[]) =>
    some.some(
      (event) => !others.includes(event) && history.causesOf(event).some((one) => others.includes(one)),
    );
  return (
    startOf(causes) <= startOf(effects) &&
    descends(effects, causes) &&
    !descends(causes, effects) &&
    !effects.some((event) => causes.includes(event))
  );
}

function pairProblem(a: Turn, b: Turn, history: History): string | undefined {
  if (a.number < b.number)
    return follows(a.events, b.events, history)
      ? `number ${a.number} is an effect of number ${b.number}`
      : undefined;
  const isSame = a.events.some((event) => b.events.includes(event));
  return a.number === b.number && a.id < b.id && !isSame
    ? `two arrows have the number ${a.number}`
    : undefined;
}

/** The events that the step plays: those of its numbered labels, and of the arrows that its motion draws. */
export const playedIn = (picture: Picture): readonly Omit<Turn, 'number'>[] => [
  ...turnsOf(picture),
  ...picture.frame.wires
    .filter(({ span }) => span !== undefined)
    .map(({ id, evidence }) => ({ id, events: picture.history.eventsIn(evidence) })),
];

function chapterProblems(picture: Picture): readonly Problem[] {
  const { history, frame } = picture;
  const action = history.event(frame.action ?? 0);
  if (action === undefined) return [];
  const isAnotherCommands = (event: TraceEvent) => {
    const root = history.causesOf(event).at(-1);
    const isTyped = event.kind === 'hop' && event.from === 'kubectl';
    return isTyped && root?.kind === 'note' && root.code === 'root.action' && root.atUs < action.atUs;
  };
  // A cut link holds a message until its repair.
  const wasHeld = (event: TraceEvent) =>
    event.kind === 'hop' &&
    (history.effectsOf(event).find(({ kind }) => kind === 'phase')?.atUs ?? 0) >= action.atUs;
  return playedIn(picture).flatMap(({ id, events }): readonly Problem[] => {
    // A fault catches messages in flight, and a stream that is still open may be drawn with what it carries.
    const isOld = (event: TraceEvent) =>
      (event.kind === 'hop' ? event.dueAtUs : event.atUs) < action.atUs && !wasHeld(event);
    if (events.length > 0 && events.every(isOld)) return [[id, 'it plays what happened before the action']];
    return events.length > 0 && events.every(isAnotherCommands)
      ? [[id, 'it plays a request of another command']]
      : [];
  });
}

export const checkOrder: Check = (picture) => {
  const turns = turnsOf(picture);
  return [
    ...turns.flatMap((a) =>
      turns.flatMap((b): readonly Problem[] => {
        const problem = pairProblem(a, b, picture.history);
        return problem === undefined ? [] : [[a.id, problem]];
      }),
    ),
    ...chapterProblems(picture),
  ];
};

/** A write that a step shows for the first time must not be the cause of one that an earlier step has shown. */
export function checkSequence(picture: Picture, earlier: readonly Picture[]): readonly Problem[] {
  const { history } = picture;
  const isWrite = (event: TraceEvent) =>
    event.kind === 'hop' && event.role === 'request' && /^(?:POST|PUT|PATCH|DELETE)$/.test(event.verb);
  const writesIn = (one: Picture) => turnsOf(one).flatMap(({ events }) => events.filter(isWrite));
  const shown = new Set(earlier.flatMap(writesIn));
  const causes = new Set([...shown].flatMap((event) => history.causesOf(event)));
  // The last step sums up, and may add a write that had no step.
  const isSummary = writesIn(picture).some((event) => shown.has(event));
  return turnsOf(picture).flatMap(({ id, events }): readonly Problem[] =>
    !isSummary && events.some((event) => isWrite(event) && causes.has(event))
      ? [[id, 'an earlier step has shown its effect']]
      : [],
  );
}
