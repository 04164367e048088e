/** Chooses the reconcile whose object is drawn. */
import type { HopEvent } from '../../../protocol/trace.ts';
import { subresourceOfLabel } from '../hop-path.ts';
import { countUpTo } from '../sorted-index.ts';
import type { TraceWindow } from '../trace-window.ts';
import { type About, matchesAny } from '../api-requests/about.ts';
import { CONTROLLER_KINDS, objectKeyOf } from './controller-kinds.ts';
import { type Run, runsOf } from './runs.ts';

const LOOK_BACK = 5000;
/** A watch event is on the wire for less than this. */
const DELIVERY_IN_US = 2000;

const isStatusWrite = ({ label }: HopEvent): boolean => subresourceOfLabel(label) === 'status';

/** Whether a request changes the cluster, as opposed to reading or bookkeeping. */
function isAction(run: Run, request: HopEvent): boolean {
  if (request.verb === 'GET') return false;
  if (isStatusWrite(request)) return false;
  // The Job controller removes finalizers, and the Deployment controller annotates its Deployment.
  if (run.controller === 'job') return request.verb !== 'PATCH';
  return run.controller !== 'deployment' || request.subject !== objectKeyOf(run);
}

const hasActed = (run: Run): boolean => run.requests.some((request) => isAction(run, request));

function matches(trace: TraceWindow, run: Run, about: About): boolean {
  if (!matchesAny(about.controller, run.controller)) return false;
  const isReconciled = matchesAny(about.key, objectKeyOf(run));
  if (isReconciled && about.method + about.code === '') return true;
  return run.requests.some((request) => {
    const answer = trace.answerOf(request.id);
    return (
      matchesAny(about.method, request.verb) &&
      matchesAny(about.code, answer?.verb ?? '') &&
      (isReconciled || matchesAny(about.key, request.subject, answer?.subject ?? ''))
    );
  });
}

/** A reconcile is shown from the moment that the event which starts it is sent. */
function hasBegun(trace: TraceWindow, run: Run, us: number): boolean {
  const trigger = trace.hopById(run.cause);
  return run.startUs <= us || (trigger?.dueAtUs === run.startUs && trigger.atUs <= us);
}

/** The reconciles so far that match, oldest first. With no terms, those since the user's first action. */
export function matchingRuns(trace: TraceWindow, about: About, us: number): readonly Run[] {
  const all = runsOf(trace);
  const end = countUpTo(all, us + DELIVERY_IN_US, ({ startUs }) => startUs);
  const isOpen = about.key + about.controller === '';
  const fromUs = isOpen
    ? (trace.notes.find(({ code }) => code === 'root.action' || code === 'root.fault')?.atUs ?? us)
    : 0;
  return all
    .slice(Math.max(0, end - LOOK_BACK), end)
    .filter((run) => run.startUs >= fromUs && hasBegun(trace, run, us) && matches(trace, run, about));
}

/** Most reconciles only update a status, so the last one that acted is preferred, and one that can be drawn. */
export function pickRun(runs: readonly Run[], about: About): Run | undefined {
  const drawn = runs.filter(({ controller }) => CONTROLLER_KINDS.has(controller));
  const own = drawn.filter((run) => matchesAny(about.key, objectKeyOf(run)));
  const candidates = [own, drawn, runs].find((list) => list.length > 0) ?? [];
  return (about.isLatest ? undefined : candidates.findLast(hasActed)) ?? candidates.at(-1);
}
