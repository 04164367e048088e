/** What scripts need of a browser, whichever remote control it has. */

export interface DrivenBrowser {
  /** May return before the page is there. */
  readonly open: (address: string) => Promise<void>;
  /** Runs the body of a function in the page; gives what it returns, as JSON has it. */
  readonly run: (body: string) => Promise<unknown>;
  /** A real click at a point of the viewport. */
  readonly click: (x: number, y: number) => Promise<void>;
  /** Real key presses. Each key is a character, or a name such as `Enter`. */
  readonly press: (keys: readonly string[]) => Promise<void>;
  /** The viewport, as a PNG. */
  readonly screenshot: () => Promise<Buffer>;
  readonly close: () => Promise<void>;
}
