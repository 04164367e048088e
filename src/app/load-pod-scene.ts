/** Loads a Pod's scene so that it can replace the cluster without an empty frame in between. */
import { type ComponentProps, type ComponentType, lazy, useEffect, useState } from 'react';
import type { PodScene } from '../ui/scene/pod-scene.tsx';
import { firstPaint } from './first-paint.ts';

type Component = ComponentType<ComponentProps<typeof PodScene>>;

let loaded: Component | undefined;

export async function loadPodScene(): Promise<Component> {
  await firstPaint;
  loaded = (await import('../ui/scene/pod-scene.tsx')).PodScene;
  return loaded;
}

const LazyPodScene = lazy(async () => ({ default: await loadPodScene() }));

/** A lazy component suspends once even if its module is there. */
export const podSceneComponent = (): Component => loaded ?? LazyPodScene;

/** True once the scene has loaded, or has failed to, which rendering it then reports. */
export function useIsPodSceneSettled(isWanted: boolean): boolean {
  const [isSettled, setSettled] = useState(loaded !== undefined);
  useEffect(() => {
    const settle = () => setSettled(true);
    if (isWanted && !isSettled) void loadPodScene().then(settle, settle);
  }, [isWanted, isSettled]);
  return isSettled;
}
