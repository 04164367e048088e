/** What scripts need of a browser, whichever remote control it has. */

export interface DrivenBrowser {
  /** May return before the page is there. */
  readonly open: (address: string) => Promise<void>;
  /** Runs the body of a function in the page; gives what it returns, as JSON has it. */
  readonly run: (body: string) => Promise<unknown>;
  readonly close: () => Promise<void>;
}
