/** What the moves and the checks of one walk share. */
import type { RandomStream } from '../../../src/base/hashing/random-stream.ts';
import type { TestBrowser } from '../driver/test-browser.ts';
import type { TestPage } from '../driver/test-page.ts';
import type { Model } from './model.ts';
import type { Observer } from './observer.ts';
import type { Trouble } from './trouble.ts';

export interface User {
  readonly browser: TestBrowser;
  /** The tab in front is the last. */
  readonly pages: TestPage[];
  readonly page: TestPage;
  readonly model: Model;
  readonly trouble: Trouble;
  readonly observer: Observer;
  readonly random: RandomStream;
}

export interface Move {
  readonly name: string;
  /** How often it is chosen at random. */
  readonly weight: number;
  readonly isPossible: (user: User) => boolean;
  /** Changes the model and then acts on the page. It may return details for the log. */
  readonly make: (user: User) => Promise<string | void>;
}

export const move = (
  name: string,
  weight: number,
  isPossible: Move['isPossible'],
  make: Move['make'],
): Move => ({ name, weight, isPossible, make });
