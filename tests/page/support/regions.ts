/** The main regions of the page, and its most common controls. */
import type { Locator } from '../driver/locator.ts';
import type { TestPage } from '../driver/test-page.ts';

export const sceneOf = (page: TestPage): Locator => page.getByRole('application', { name: 'Cluster' });

export const captionOf = (page: TestPage): Locator =>
  page.getByRole('region', { name: 'What happens and why' });

export const inspectorOf = (page: TestPage): Locator => page.getByRole('complementary', { name: 'Evidence' });

export const insideViewOf = (page: TestPage): Locator => page.getByRole('region', { name: /^Inside / });

export const messagesInFlight = (page: TestPage): Locator =>
  page.getByRole('group', { name: 'Messages in flight' });

/** Next, whatever it is about to do. */
export const nextOf = (page: TestPage): Locator => page.locator('button[data-next]');

/** A string must be the button's whole name. */
export const buttonOf = (page: TestPage, name: string | RegExp): Locator =>
  page.getByRole('button', { name, exact: true });
