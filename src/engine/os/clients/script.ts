/**
 * What a program does between two waits, written as a generator. It asks for some things at once, rests until all have come about, and goes on with what it heard. Its state is
 * plain data: everything it has heard so far. Each step goes through the generator again from its start, which costs little, as a task has few rounds.
 */
import type { Endpoint, Payload, TransportProtocol } from '../../wires/packet.ts';
import type { SocketError, SocketEvent } from '../../wires/syscall.ts';

export type IoRequest =
  /** Opens a connection, says something (or nothing) and waits for one answer. */
  | {
      readonly do: 'talk';
      readonly protocol: TransportProtocol;
      readonly to: Endpoint;
      readonly payload: Payload | null;
      /** How long the handshake may take; absent: as long as the kernel lets it. */
      readonly connectInUs?: number;
      /** How long all of it may take. */
      readonly withinUs?: number;
    }
  /** Waits for somebody who connects to a port and says something, answers with `payload` and hangs up. */
  | { readonly do: 'accept'; readonly port: number; readonly payload: Payload }
  | { readonly do: 'rest'; readonly inUs: number };

export type IoResult =
  | { readonly heard: 'answer'; readonly payload: Payload; readonly atUs: number }
  | { readonly heard: 'failed'; readonly why: SocketError; readonly atUs: number }
  /** The other end hung up without a word. */
  | { readonly heard: 'closed'; readonly atUs: number }
  /** The time was over. */
  | { readonly heard: 'nothing'; readonly atUs: number };

export function ioResultOf(event: SocketEvent, atUs: number): IoResult {
  if (event.event === 'data') return { heard: 'answer', payload: event.payload, atUs };
  return event.event === 'failed' ? { heard: 'failed', why: event.why, atUs } : { heard: 'closed', atUs };
}

export type Script<T> = Generator<readonly IoRequest[], T, readonly IoResult[]>;

export type Step<T> =
  | { readonly isDone: true; readonly result: T }
  | { readonly isDone: false; readonly wishes: readonly IoRequest[] };

/** Goes through a script with what it has heard in each round so far. */
export function replayScript<T>(script: Script<T>, rounds: readonly (readonly IoResult[])[]): Step<T> {
  let step = script.next();
  for (const heard of rounds) {
    if (step.done === true) break;
    step = script.next(heard);
  }
  return step.done === true ? { isDone: true, result: step.value } : { isDone: false, wishes: step.value };
}

export interface Limited<T> {
  /** Absent if the time ran out. */
  readonly result?: T;
  /** The time spent on requests that got no answer. Answers come too quickly to count. */
  readonly waitedInUs: number;
  /** When the last request ended, if there was one. */
  readonly atUs: number | undefined;
}

/** Gives a script up once its unanswered requests have taken `limitInUs`. */
export function* withinLimit<T>(script: Script<T>, limitInUs: number): Script<Limited<T>> {
  let waitedInUs = 0;
  let atUs: number | undefined;
  let step = script.next();
  while (step.done !== true) {
    const leftInUs = limitInUs - waitedInUs;
    const wishes = step.value.map((wish) =>
      wish.do === 'talk' ? { ...wish, withinUs: Math.min(wish.withinUs ?? leftInUs, leftInUs) } : wish,
    );
    const heard: readonly IoResult[] = yield wishes;
    const waits = wishes.map((wish, i) =>
      wish.do === 'talk' && heard[i]?.heard === 'nothing' ? wish.withinUs : 0,
    );
    waitedInUs += Math.max(0, ...waits);
    atUs = Math.max(...heard.map((one) => one.atUs));
    if (waitedInUs >= limitInUs) return { waitedInUs, atUs };
    step = script.next(heard);
  }
  return { result: step.value, waitedInUs, atUs };
}

/** Several scripts side by side: each round lasts until all of them have heard what they wait for. */
export function* inParallel<T>(scripts: readonly Script<T>[]): Script<readonly T[]> {
  let steps = scripts.map((script) => script.next());
  while (steps.some((step) => step.done !== true)) {
    const wishes = steps.map((step) => (step.done === true ? [] : step.value));
    const heard: readonly IoResult[] = yield wishes.flat();
    let from = 0;
    steps = steps.map((step, i) => {
      if (step.done === true) return step;
      const count = wishes[i]?.length ?? 0;
      from += count;
      return (scripts[i] as Script<T>).next(heard.slice(from - count, from));
    });
  }
  return steps.map((step) => step.value as T);
}
