/** Records what happens in a browser's pages between two checks. */
import type { DOMWindow } from 'jsdom';
import type { BranchInfo } from '../../../src/protocol/update.ts';
import type { Session } from '../../../src/ui/session/session.ts';
import type { TestPage } from '../driver/test-page.ts';
import { readScreen, type Screen } from './screens.ts';
import { watchTransitions } from './transitions.ts';

export class Observer {
  /** That of the page that was loaded last. */
  session: Session | undefined;
  /** Every list of branches that a page has had. */
  readonly branchLists: (readonly BranchInfo[])[] = [];
  /** Storage has replaced a session that was already in use. */
  hasRestored = false;
  readonly taken: Set<string>;
  /** By tab, which is known by its `sessionStorage`. */
  readonly #screens = new Map<Storage, Screen[]>();

  constructor(taken: Set<string>) {
    this.taken = taken;
  }

  /** The screens since the last call. */
  takeScreens({ sessionStorage }: TestPage): readonly Screen[] {
    return this.#screens.get(sessionStorage)?.splice(0) ?? [];
  }

  readonly watch = (window: DOMWindow): void => {
    const screens = this.#screens.get(window.sessionStorage) ?? [];
    this.#screens.set(window.sessionStorage, screens);
    const { body } = window.document;
    let last = '';
    new window.MutationObserver(() => {
      const screen = readScreen(body);
      const text = JSON.stringify(screen);
      // Before the first render, there is only the static page.
      if (text !== last && (last !== '' || screen.place !== undefined)) {
        last = text;
        screens.push(screen);
      }
    }).observe(body, {
      subtree: true,
      childList: true,
      characterData: true,
      attributeFilter: ['data-place', 'data-place-status', 'data-replay', 'data-restoring'],
    });
    let own: Session | undefined;
    Object.defineProperty(window, '__orrery', {
      get: () => own,
      set: (session: Session) => {
        this.session = own = session;
        watchTransitions(session, this.taken);
        session.onRestored(() => (this.hasRestored = true));
        session.store.subscribe((now, before) => {
          if (now.branches !== before.branches) this.branchLists.push(now.branches);
        });
      },
    });
  };
}
