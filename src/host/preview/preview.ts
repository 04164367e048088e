/** Runs an action on a hidden branch, and reports what it changes. */
import type { Timeline, World } from '../../engine/world/world.ts';
import type { KubeObject } from '../../kube/json/value.ts';
import type { ActionOutcome, ObjectChange, PreviewRequest } from '../../protocol/preview.ts';
import type { LogEvent, LogStream } from '../../protocol/trace.ts';
import { HiddenBranch, retargetIn } from '../grader/hidden-branch.ts';
import type { Objects } from '../grader/object-conditions.ts';
import { resolveActionTarget } from '../worker/action-target.ts';
import { quietPeriodInUs } from './quiet-period.ts';

/** A new terminal session, because the user's may be busy or inside a container. */
const SESSION = 'preview';
const STEP_IN_US = 1_000_000;
/** Queue entries. A small cluster can lose a node and evict its Pods within this budget. */
const EVENTS_MAX = 60_000;

const REPORTED = /^(?:pods|nodes|services)\//;
const ROUTINE = /^(?:events|leases)\b/;
const BOOKKEEPING = new Set(['resourceVersion', 'managedFields', 'lastHeartbeatTime', 'images']);

const contentOf = (object: KubeObject | null): string =>
  JSON.stringify(object, (field, value: unknown) => (BOOKKEEPING.has(field) ? undefined : value));

function changesOf(keys: Iterable<string>, from: Objects, to: Objects): readonly ObjectChange[] {
  return [...keys]
    .filter((key) => REPORTED.test(key))
    .map((key) => ({ key, before: from.get(key) ?? null, after: to.get(key) ?? null }))
    .filter(({ before, after }) => contentOf(before) !== contentOf(after));
}

/** Collects the writes and the terminal output of a branch as it runs. */
class Observer {
  readonly written = new Set<string>();
  private readonly logs: LogEvent[] = [];
  private readonly branch: HiddenBranch;
  private activeAtUs = Number.POSITIVE_INFINITY;
  private place: number;

  constructor(branch: HiddenBranch) {
    this.branch = branch;
    this.place = branch.timeline.simulator.trace.size;
  }

  catchUp(): void {
    const { trace } = this.branch.timeline.simulator;
    for (; this.place < trace.size; this.place += 1) {
      const event = trace.rareAt(this.place);
      if (event?.kind === 'log' && event.source === SESSION) this.logs.push(event);
      else if (event?.kind === 'object' && !ROUTINE.test(event.key)) this.written.add(event.key);
      else continue;
      this.activeAtUs = event.atUs;
    }
  }

  linesOf(stream: LogStream): readonly string[] {
    return this.logs.filter((log) => log.stream === stream).flatMap(({ text }) => text.split('\n'));
  }

  get exitCode(): number | null {
    const [code] = this.linesOf('exit');
    return code === undefined ? null : Number(code);
  }

  isQuiet(): boolean {
    const quietInUs = this.branch.nowUs - this.activeAtUs;
    if (quietInUs < STEP_IN_US) return false;
    const objects = this.branch.objects();
    return [...this.written].every((key) => quietInUs >= quietPeriodInUs(key, objects.get(key)));
  }
}

/** Null if the action's target does not exist. */
export function previewAction(
  world: World,
  from: Timeline,
  { atUs, action, forInUs }: PreviewRequest,
  eventsMax = EVENTS_MAX,
): ActionOutcome | null {
  const branch = new HiddenBranch(world, from, atUs);
  const { timeline } = branch;
  const resolved = resolveActionTarget(timeline.simulator, retargetIn(timeline, action));
  if (resolved === null) return null;
  const before = branch.objects();
  const observer = new Observer(branch);
  timeline.act(atUs, resolved.kind === 'kubectl' ? { ...resolved, session: SESSION } : resolved);
  // A fault takes effect through timeouts, so silence does not mean that it is over.
  const mayEndEarly = (): boolean =>
    timeline.simulator.faults.active.length === 0 &&
    (action.kind === 'add-machine' || observer.exitCode !== null);
  const untilUs = atUs + forInUs;
  let eventsLeft = eventsMax;
  let isComplete = false;
  while (!isComplete && eventsLeft > 0) {
    eventsLeft -= timeline.run(Math.min(branch.nowUs + STEP_IN_US, untilUs), eventsLeft);
    observer.catchUp();
    isComplete = branch.nowUs >= untilUs || (mayEndEarly() && observer.isQuiet());
  }
  return {
    changes: changesOf(observer.written, before, branch.objects()),
    output: observer.linesOf('stdout'),
    errors: observer.linesOf('stderr'),
    exitCode: observer.exitCode,
    isComplete,
  };
}
