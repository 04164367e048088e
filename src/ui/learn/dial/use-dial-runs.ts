/** Computes a scene dial's runs in a second worker, the chosen value first. */
import { useEffect, useMemo } from 'react';
import { createStore, type StoreApi, useStore } from 'zustand';
import type { Lesson, SceneDial } from '../../../lessons/format/lesson.ts';
import type { DisposableEngine } from '../../session/engine-port.ts';
import { useSession } from '../../session/hooks.ts';
import { nextOf } from './dial-runs.ts';
import { type DialRun, runDialValue } from './run-dial-value.ts';

export interface SceneDialState {
  /** An index into the dial's values. */
  readonly chosen: number;
  readonly results: readonly (DialRun | Error | undefined)[];
}

export interface DialRuns extends SceneDialState {
  readonly dial: SceneDial;
  readonly choose: (index: number) => void;
}

function fill(
  store: StoreApi<SceneDialState>,
  dial: SceneDial,
  world: string,
  connect: () => DisposableEngine,
): () => void {
  if (nextOf(store.getState()) === undefined) return () => undefined;
  const engine = connect();
  const runAll = async () => {
    for (let i; (i = nextOf(store.getState())) !== undefined;) {
      const index = i;
      const result = await runDialValue(engine, dial, world, dial.values[index] ?? '').catch(
        (error: unknown) => error as Error,
      );
      store.setState(({ results }) => ({ results: results.with(index, result) }));
    }
    engine.end();
  };
  void runAll();
  return engine.end;
}

/** Undefined if the lesson has no such dial. Nothing runs until `isNear`. */
export function useDialRuns({ dial: any, world }: Lesson, isNear: boolean): DialRuns | undefined {
  const { connectAnother } = useSession();
  const dial = connectAnother && any && 'subjects' in any ? any : undefined;
  const store = useMemo(
    () =>
      createStore<SceneDialState>(() => ({
        chosen: dial?.values.indexOf(dial.start) ?? 0,
        results: dial?.values.map(() => undefined) ?? [],
      })),
    [dial],
  );
  useEffect(
    () => (dial && connectAnother && isNear ? fill(store, dial, world, connectAnother) : undefined),
    [store, dial, world, connectAnother, isNear],
  );
  const state = useStore(store);
  return dial && { ...state, dial, choose: (chosen) => store.setState({ chosen }) };
}
