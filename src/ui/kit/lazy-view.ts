/** Lazily loaded views whose code can also be fetched ahead of time. */
import { type ComponentType, createElement, lazy, useState } from 'react';

const loaders = new WeakMap<object, () => Promise<unknown>>();

export function lazyView<Props extends object>(
  load: () => Promise<{ readonly default: ComponentType<Props> }>,
): ComponentType<Props> {
  let latest = lazy(load) as ComponentType<Props>;
  // `lazy` suspends once even if the code has arrived, and React then shows the fallback for 300 ms.
  function View(props: Props) {
    const [component] = useState(() => latest);
    return createElement(component, props);
  }
  loaders.set(View, async () => {
    latest = (await load()).default;
  });
  return View;
}

/** The caller may ignore a failure, which is then reported when the view is opened. */
export function preloadView(view: object): Promise<unknown> {
  const loaded = loaders.get(view)?.() ?? Promise.resolve();
  loaded.catch(() => undefined);
  return loaded;
}
