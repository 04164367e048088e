/** Finds the user's controllers in the trace, and sums up their state. */
import type { DelayedKey, JsControllerDetail } from '../../protocol/addons/extension-controller.ts';
import { EXTENSIONS_NAMESPACE } from '../../protocol/addons/extensions.ts';
import type { PartId } from '../../protocol/ids.ts';
import type { Status } from '../../protocol/view-state.ts';
import { refusalCauseOf } from './api-requests/refusal-cause.ts';
import type { TraceWindow } from './trace-window.ts';

export const podOfController = (name: string): string => `pods/${EXTENSIONS_NAMESPACE}/${name}`;

/** The part that runs the controller, or that ran it last. */
export const controllerPartAt = (trace: TraceWindow, name: string, us: number): PartId | undefined =>
  trace.dynamicComponents
    .staysInPod(podOfController(name), us)
    .filter(({ entry }) => entry.kind === 'js-controller')
    .toSorted((a, b) => a.atUs - b.atUs)
    .at(-1)?.entry.id;

/** Undefined while its container is not running. */
export function controllerDetailAt(
  trace: TraceWindow,
  name: string,
  us: number,
): JsControllerDetail | undefined {
  const [part] = trace.dynamicComponents.inPod(podOfController(name), us);
  const detail = part === undefined ? undefined : trace.viewStateAt(part, us)?.detail;
  return detail?.kind === 'js-controller' ? detail : undefined;
}

export const CONTROLLER_STATUS = {
  down: 'stopped',
  starting: 'pending',
  broken: 'failed',
  noCrd: 'warning',
  forbidden: 'failed',
  failing: 'warning',
  throttled: 'warning',
  working: 'ready',
  idle: 'ready',
} as const satisfies Readonly<Record<string, Status>>;

export interface ControllerState {
  readonly state: keyof typeof CONTROLLER_STATUS;
  /** The kind or the key that it is about. */
  readonly subject?: string;
  readonly reason?: string;
}

const CALL_NOTES = new Set(['js-controller.started', 'js-controller.call', 'js-controller.answered']);

/** Whether authorization refused the last call of the key's failed reconcile. */
function isUnauthorized(trace: TraceWindow, name: string, { key, sinceUs }: DelayedKey): boolean {
  const part = controllerPartAt(trace, name, sinceUs);
  const last = trace.notes.findLast(
    (note) =>
      note.atUs <= sinceUs && note.part === part && note.params['key'] === key && CALL_NOTES.has(note.code),
  );
  const response = last?.code === 'js-controller.answered' ? trace.hopById(last.cause) : undefined;
  return response !== undefined && refusalCauseOf(trace, response)?.kind === 'authorization';
}

function problemOf(
  trace: TraceWindow,
  { name, loadError, caches, delayed }: JsControllerDetail,
): ControllerState | undefined {
  if (loadError !== undefined) return { state: 'broken', reason: loadError };
  const { kind: subject, error } = caches.find((cache) => cache.error) ?? {};
  if (error?.reason === 'NoKindMatch') return { state: 'noCrd', subject };
  if (error) return { state: error.code === 403 ? 'forbidden' : 'failing', subject, reason: error.message };
  const failed = delayed.find((one) => one.error);
  if (failed?.error === undefined) return undefined;
  return {
    state: isUnauthorized(trace, name, failed) ? 'forbidden' : 'failing',
    subject: failed.key,
    reason: failed.error.message,
  };
}

export function controllerStateOf(
  trace: TraceWindow,
  detail: JsControllerDetail | undefined,
): ControllerState {
  if (detail === undefined) return { state: 'down' };
  const subject = detail.running?.key ?? detail.queue[0];
  const activity = detail.isThrottled ? 'throttled' : subject === undefined ? 'idle' : 'working';
  return problemOf(trace, detail) ?? { state: detail.phase === 'running' ? activity : 'starting', subject };
}
