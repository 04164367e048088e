/** Lazily loaded views whose code can also be fetched ahead of time. */
import { type ComponentType, lazy } from 'react';

const loaders = new WeakMap<object, () => Promise<unknown>>();

export function lazyView<Props extends object>(
  load: () => Promise<{ readonly default: ComponentType<Props> }>,
): ComponentType<Props> {
  const view = lazy(load);
  loaders.set(view, load);
  return view as ComponentType<Props>;
}

/** A failure is reported when the view is opened. */
export function preloadView(view: object): void {
  loaders
    .get(view)?.()
    .catch(() => undefined);
}
