/** What the page and the engine share about forwarded ports. */

/** The terminal session in which the browser pane runs curl, so that each load is an ordinary action. */
export const BROWSER_SESSION = 'browser';

/** A local port on which `kubectl port-forward` listens. */
export interface ForwardedPort {
  readonly localPort: number;
  readonly podPort: number;
  /** `pods/default/web` */
  readonly pod: string;
}
