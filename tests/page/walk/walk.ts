/** One user's moves in a new browser, each followed by the checks. */
import { streamSeed, WordStream } from '../../../src/base/hashing/random-stream.ts';
import { TestBrowser } from '../driver/test-browser.ts';
import type { TestPage } from '../driver/test-page.ts';
import * as browser from './browser-moves.ts';
import { check } from './checks.ts';
import { Model } from './model.ts';
import { Observer } from './observer.ts';
import { PAGE_MOVES } from './page-moves.ts';
import { Trouble, TROUBLES } from './trouble.ts';
import { type Move, move, type User } from './user.ts';

const { ADDRESSES } = browser;

const MOVES: readonly Move[] = [
  ...PAGE_MOVES,
  ...Object.values(ADDRESSES).map((to) => browser.visit(to, { weight: to.spot.kind === 'lab' ? 0.2 : 0.7 })),
  browser.openLink,
  browser.reload,
  browser.back,
  browser.forward,
  browser.reloadWithSlowStorage,
  browser.storageResponds,
  browser.openSecondTab(),
  browser.closeSecondTab,
  browser.closeFirstTab,
  ...TROUBLES.map((kind) => browser.expectTrouble(kind)),
  browser.endTrouble,
  browser.crash,
];

/** After more, the page would take a slow engine for a hung one. */
const MOVES_IN_TROUBLE_MAX = 4;

export const firstVisit = (to: browser.Address): Move =>
  move(
    `open a tab at /${to.text}`,
    0,
    () => true,
    (user) => browser.openTab(user, to),
  );

export class Walk implements User {
  /** Lessons and replays then wait for the user, which saves frames. */
  readonly browser = new TestBrowser({ media: ['prefers-reduced-motion: reduce'] });
  readonly pages: TestPage[] = [];
  readonly model = new Model();
  readonly observer: Observer;
  readonly trouble: Trouble;
  readonly random: WordStream;
  readonly log: string[] = [];
  readonly #name: string;
  #movesInTrouble = 0;

  /** `taken` gets the transitions that the page takes. */
  constructor(seed: number, name: string, taken = new Set<string>()) {
    this.#name = `Seed ${seed}, ${name}`;
    this.random = new WordStream(new Int32Array(streamSeed(seed, name)), 0);
    this.observer = new Observer(taken);
    this.trouble = new Trouble(this.browser, this.model, this.observer);
    this.browser.onLoad = this.observer.watch;
  }

  get page(): TestPage {
    const page = this.pages.at(-1);
    if (page === undefined) throw new Error('A walk begins with a first visit.');
    return page;
  }

  /** Stops at a move that is not possible, and then returns false. */
  async follow(moves: Iterable<Move>): Promise<boolean> {
    for (const next of moves) {
      if (!next.isPossible(this)) return false;
      await this.#make(next);
    }
    return true;
  }

  /** Moves in the middle of a trouble count less, so that it is not ended before it has met anything. */
  async wander(count: number): Promise<void> {
    for (let made = 0; made < count; made += this.trouble.kind === undefined ? 1 : 0.4) {
      const possible = MOVES.filter(
        (one) => one.isPossible(this) && (one !== browser.endTrouble || this.trouble.hasBegun),
      );
      let left = this.random.next() * possible.reduce((sum, { weight }) => sum + weight, 0);
      const next = possible.find(({ weight }) => (left -= weight) < 0) ?? browser.reload;
      await this.#make(this.#movesInTrouble >= MOVES_IN_TROUBLE_MAX ? browser.endTrouble : next);
    }
  }

  async close(): Promise<void> {
    await Promise.all(this.pages.map((page) => page.close()));
    this.observer.session = undefined;
  }

  async #make({ name, make }: Move): Promise<void> {
    const line = this.log.push(name) - 1;
    try {
      const details = await make(this);
      if (details) this.log[line] += ` ${details}`;
      if (this.pages.length > 0) await check(this);
    } catch (error) {
      const moves = this.log.map((text, i) => `${i + 1}. ${text}`).join('\n');
      throw new Error(`${(error as Error).message}\n${this.#name}:\n${moves}`, { cause: error });
    }
    const { shown, status } = this.model.tab;
    this.log[line] += ` → ${shown} ${status}`;
    this.#movesInTrouble = this.trouble.hasBegun ? this.#movesInTrouble + 1 : 0;
  }
}
