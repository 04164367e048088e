/** The preStop sleep that gives kube-proxy time to remove a Pod's endpoint before its container stops. */

const PAUSE_IN_SECONDS = 5;

/** So long a container waits before it ends: longer than kube-proxy takes on any node. */
export const PRE_STOP_IN_US = PAUSE_IN_SECONDS * 1_000_000;
/** The same as a field of a container. */
export const PRE_STOP_LIFECYCLE = { preStop: { sleep: { seconds: PAUSE_IN_SECONDS } } } as const;
