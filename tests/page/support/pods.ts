import type { Locator } from '../driver/locator.ts';
import type { TestPage } from '../driver/test-page.ts';

/** Shows the Pods table in the second pane, until the next load. */
export const showPods = (page: TestPage): Promise<void> =>
  page.input(() => page.session.set({ splitTab: 'resources', bottomTab: 'terminal', tableResource: 'pods' }));

export const podsTable = (page: TestPage): Locator => page.getByRole('region', { name: 'Pod objects' });

export const podRow = (page: TestPage, name: string): Locator =>
  podsTable(page)
    .getByRole('row')
    .filter({ has: page.getByRole('button', { name, exact: true }) });

interface Pod {
  readonly spec?: { readonly nodeName?: string };
  readonly status?: { readonly phase?: string };
}

/** A Pod of the default namespace, at the playhead. */
export function podOf(page: TestPage, name: string): Pod | undefined {
  const { trace, playhead } = page.session;
  return trace.objectAt(`pods/default/${name}`, playhead.us)?.object as Pod | undefined;
}
