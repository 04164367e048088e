/** Runs a dial's experiments on an engine of their own, the chosen value first, and keeps the results. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Experiment, Samples } from '../../../protocol/experiment.ts';
import type { DisposableEngine } from '../../session/engine-port.ts';

export type DialResult = { readonly samples: Samples } | { readonly error: string };

export interface DialState {
  /** An index into the dial's values. */
  readonly chosen: number;
  readonly results: readonly (DialResult | undefined)[];
}

export type DialStore = StoreApi<DialState>;

export const createDialStore = (count: number, chosen: number): DialStore =>
  createStore<DialState>(() => ({ chosen, results: Array.from({ length: count }, () => undefined) }));

/** The value without a result that is nearest to the chosen one. */
export const nextOf = ({
  chosen,
  results,
}: {
  readonly chosen: number;
  readonly results: readonly unknown[];
}): number | undefined =>
  results
    .flatMap((result, i) => (result === undefined ? [i] : []))
    .toSorted((a, b) => Math.abs(a - chosen) - Math.abs(b - chosen))[0];

/** Fills in the missing results. The engine ends after the last one, or when the returned function is called. */
export function runDial(
  store: DialStore,
  experiments: readonly Experiment[],
  connect: () => DisposableEngine,
): () => void {
  let engine: DisposableEngine | undefined;
  const end = () => {
    engine?.end();
    engine = undefined;
  };
  const runNext = () => {
    const id = nextOf(store.getState());
    if (id === undefined) return end();
    const own = (engine ??= connect());
    own.onUpdate((update) => {
      const isFailure = update.kind === 'refused' || update.kind === 'broken';
      if (own !== engine || (!isFailure && update.kind !== 'experiment')) return;
      const result = isFailure ? { error: update.message } : { samples: update.samples };
      store.setState(({ results }) => ({ results: results.with(id, result) }));
      if (update.kind === 'broken') end();
      runNext();
    });
    own.post({ kind: 'experiment', id, experiment: experiments[id] as Experiment });
  };
  runNext();
  return end;
}
