import type { EventId } from '../../../protocol/ids.ts';
import { isProgramPart, isProgramWrite } from '../../../protocol/external-program.ts';
import type { HopEvent, LogEvent, NoteEvent, PhaseEvent, TraceEvent } from '../../../protocol/trace.ts';
import type { NarratedStep } from '../story-step.ts';
import type { Depth } from '../depth.ts';
import { isMachineNote } from '../../trace/machines.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { CLIENTS, isTraffic } from '../../trace/traffic/traffic-log.ts';
import { BROWSER, CLICK_VERB, onDashboardClick, onDashboardRequest } from './on-dashboard.ts';
import { onElection, onFault } from './on-fault.ts';
import { onHelmNote } from './on-helm.ts';
import { onHop } from './on-hop.ts';
import { onCalls, onLog } from './on-log.ts';
import { evictionRootOf, isDeletionByController, rootOnNode } from './on-node.ts';
import { onAction, onLost, onMachine } from './on-note.ts';
import { onObject } from './on-object.ts';
import { onExternalKubectl } from './on-external-kubectl.ts';
import { onProgramWrite } from './on-external-program.ts';
import { onPhase } from './on-phase.ts';
import { onPodResponse } from './on-pod-request.ts';
import { onForwardedRequest } from './on-port-forward.ts';
import { onRequest, onTraffic } from './on-traffic.ts';
import { onWebhookNote } from './on-webhook.ts';
import { runOfPod, newRun, type StoryRun } from './run.ts';
import {
  copyNarratorState,
  eventEndUs,
  narrateLater,
  type NarratorState,
  newNarratorState,
  narrate,
  narrateEvent,
  type NarrationContext,
} from './narration.ts';
import { affectedKeyOf, isSystemSideEffect } from './side-effects.ts';
import { narrateStalledRuns } from './waits.ts';

/** What was known before an event: where the story goes on from when what came behind it is dropped. */
interface Mark {
  readonly count: number;
  readonly last: TraceEvent | undefined;
  readonly storySteps: number;
  readonly memory: NarratorState;
}

const EVENTS_A_MARK = 5_000;
/** After so long the control plane has found its leaders, and the nodes are there. */
const BOOT_IN_US = 1_000_000;

/**
 * Walks a trace once, event by event, and tells what is worth it. It looks only back: what was told never changes when more comes. Events at the
 * frontier are left for later, since more of that instant may follow.
 */
export class Narrator {
  readonly #telling: NarrationContext;
  /** In which note the causes of an event end, by its id. */
  readonly #roots = new Map<EventId, EventId>();
  readonly #marks: Mark[] = [];
  #count = 0;
  #cuts = -1;
  #told: readonly NarratedStep[] = [];

  constructor(trace: TraceWindow, depth: Depth) {
    this.#telling = { trace, depth, memory: newNarratorState(), storySteps: [] };
  }

  /** The beats up to the frontier; the same list while none is new. */
  storySteps(): readonly NarratedStep[] {
    const { trace, storySteps } = this.#telling;
    this.read(trace.frontierUs, Number.POSITIVE_INFINITY);
    this.#passTime(trace.frontierUs);
    if (this.#told.length !== storySteps.length || this.#told.at(-1) !== storySteps.at(-1))
      this.#told = [...storySteps];
    return this.#told;
  }

  /** Reads at most `countMax` more of the events before an instant. Returns whether any may be left. */
  read(untilUs: number, countMax: number): boolean {
    const { trace } = this.#telling;
    if (trace.cuts !== this.#cuts) this.#goBack();
    const { events, frontierUs } = trace;
    const endUs = Math.min(untilUs, frontierUs);
    for (const end = Math.min(events.length, this.#count + countMax); this.#count < end; this.#count += 1) {
      const event = events[this.#count] as TraceEvent;
      if (event.atUs >= endUs) return false;
      if (isActionEvent(event) || this.#count % EVENTS_A_MARK === 0) this.#mark();
      this.#passTime(event.atUs);
      this.#hear(event);
    }
    return this.#count < events.length;
  }

  #mark(): void {
    const { memory, storySteps, trace } = this.#telling;
    const last = trace.events[this.#count - 1];
    this.#marks.push({
      count: this.#count,
      last,
      storySteps: storySteps.length,
      memory: copyNarratorState(memory),
    });
  }

  /** To the latest mark before which nothing was dropped. */
  #goBack(): void {
    const { trace, storySteps } = this.#telling;
    this.#cuts = trace.cuts;
    // A summary has an action but not its effects, and its story would be that nothing happened.
    const first = trace.eventCount(trace.startUs - 1);
    let mark = this.#marks.pop();
    while (
      mark !== undefined &&
      (mark.count < first || mark.count > trace.events.length || trace.events[mark.count - 1] !== mark.last)
    )
      mark = this.#marks.pop();
    if (mark === undefined) this.#roots.clear();
    this.#count = mark?.count ?? first;
    storySteps.length = mark?.storySteps ?? 0;
    this.#telling.memory = mark?.memory ?? newNarratorState();
  }

  /** Tells what was due before an instant, and what has come to nothing by then. */
  #passTime(untilUs: number): void {
    const { memory } = this.#telling;
    for (let next = memory.later[0]; next !== undefined && next.said.atUs < untilUs; next = memory.later[0]) {
      memory.later = memory.later.slice(1);
      const run = memory.runs.get(next.run);
      if (run !== undefined) narrate(this.#telling, run, next.said);
    }
    if (memory.quietAtUs < untilUs) narrateStalledRuns(this.#telling, untilUs);
  }

  #hear(event: TraceEvent): void {
    const root = this.#rootOf(event);
    this.#roots.set(event.id, root);
    if (event.background && !mayEndCommand(event)) return;
    if (event.kind === 'note') return this.#onNote(event, root);
    if (event.kind === 'phase' && event.chart === 'raft-role' && event.atUs > BOOT_IN_US)
      return onElection(this.#telling, event);
    if (event.kind === 'hop' && this.#isFromOutside(event)) return onRequest(this.#telling, event, root);
    if (event.kind === 'hop') this.#tellClick(event, root);
    const run = this.#tellingRunOf(event, root);
    if (run !== undefined) run.busyUntilUs = Math.max(run.busyUntilUs, eventEndUs(event));
    if (event.kind === 'object') return onObject(this.#telling, run, event);
    if (run !== undefined && run.kind !== 'own') this.#tell(run, event);
  }

  /** What a click in the dashboard asks for may be about somebody else's Pod: it is the click's own all the same. */
  #tellClick(hop: HopEvent, root: EventId): void {
    const run = this.#telling.memory.runs.get(root);
    if (run?.verb === CLICK_VERB) onDashboardRequest(this.#telling, run, hop);
    else if (run?.kind === 'line') {
      onForwardedRequest(this.#telling, run, hop);
      onPodResponse(this.#telling, run, hop);
    }
  }

  #isFromOutside(hop: HopEvent): boolean {
    return isTraffic(hop.wire) && this.#telling.trace.hopById(hop.exchange)?.from === CLIENTS;
  }

  #rootOf(event: TraceEvent): EventId {
    if (event.cause === 0) return this.#firstOf(event);
    const traced = this.#roots.get(event.cause) ?? 0;
    if (isProgramWrite(event) && (this.#telling.memory.runs.get(traced)?.kind ?? 'own') === 'own')
      return event.id;
    const isOfRun = this.#telling.memory.runs.has(traced);
    const root = isOfRun ? traced : (evictionRootOf(this.#telling, event) ?? traced);
    return event.kind === 'hop' ? (rootOnNode(this.#telling, event, root) ?? root) : root;
  }

  /** A real kubectl does one thing by several requests, each an act of its own: all belong to the first. */
  #firstOf(event: TraceEvent): EventId {
    const mark = event.kind === 'note' && event.part === 'kubectl' ? event.params['run'] : undefined;
    return this.#telling.memory.terminals.get(String(mark ?? '')) ?? event.id;
  }

  #tell(run: StoryRun, event: HopEvent | PhaseEvent | LogEvent): void {
    if (event.kind === 'log') {
      if (event.part === 'kubectl') onLog(this.#telling, run, event);
      return;
    }
    const { storySteps, depth } = this.#telling;
    const before = storySteps.length;
    if (event.kind === 'hop') onCalls(run, event);
    if (event.kind === 'hop') onHop(this.#telling, run, event);
    else onPhase(this.#telling, run, event);
    if (event.kind === 'hop' && run.terminal !== '') onExternalKubectl(this.#telling, run, event);
    if (depth === 3 && storySteps.length === before) narrateEvent(this.#telling, run, event);
  }

  #tellingRunOf(event: TraceEvent, root: EventId): StoryRun | undefined {
    const { trace } = this.#telling;
    const pod = event.kind === 'hop' || event.kind === 'phase' ? podOf(trace, event) : '';
    const run = this.#runOf(event, root, pod);
    return run !== undefined && isSystemSideEffect(run, pod || affectedKeyOf(event)) ? undefined : run;
  }

  /** For what happens to a Pod the run that the Pod belongs to; for all else that of the act in which its causes end. */
  #runOf(event: TraceEvent, root: EventId, podKey: string): StoryRun | undefined {
    const { runs, cluster, terminals } = this.#telling.memory;
    if (event.kind === 'log' && event.part === 'kubectl') {
      if (event.stream === 'prompt') terminals.set(event.source, root);
      return runs.get(terminals.get(event.source) ?? root);
    }
    // What sets an answer free may be something else than what was asked.
    if (event.kind === 'hop' && isToClient(event)) return runs.get(this.#roots.get(event.exchange) ?? root);
    // A controller takes a Pod away for whoever has just changed something, not for who made it.
    if (isDeletionByController(event) && runs.get(root)?.kind === 'line') return runs.get(root);
    return runOfPod(cluster.pod(podKey), runs.get(root), runs);
  }

  #onNote(event: NoteEvent, root: EventId): void {
    if (isProgramWrite(event)) return onProgramWrite(this.#telling, event, root);
    if (event.code === 'root.boot') return this.#sayIdle(event);
    if (event.code === 'root.action' && event.part === CLIENTS) return onTraffic(this.#telling, event);
    if (event.code === 'root.action' && event.part === BROWSER) return onDashboardClick(this.#telling, event);
    if (event.code === 'root.action') return root === event.id ? onAction(this.#telling, event) : undefined;
    if (event.code === 'root.fault') return onFault(this.#telling, event);
    if (event.code.startsWith('helm.')) return onHelmNote(this.#telling, event);
    if (isMachineNote(event.code)) return onMachine(this.#telling, event);
    const run = this.#telling.memory.runs.get(root);
    if (run === undefined) return;
    onWebhookNote(this.#telling, run, event);
    const hop = this.#telling.trace.hopById(event.of);
    if (event.code === 'fault.lost' && hop !== undefined) onLost(this.#telling, run, event, hop);
  }

  /** Before anybody has asked for anything. */
  #sayIdle(event: NoteEvent): void {
    const run = newRun(event.id, 'own');
    this.#telling.memory.runs.set(event.id, run);
    const atUs = event.atUs + BOOT_IN_US;
    const said = {
      moment: 'idle',
      text: 'idle',
      atUs,
      untilUs: atUs,
      event: 0,
      lights: ['kubectl'],
      subject: '',
    } as const;
    narrateLater(this.#telling, { run: run.root, part: '', said });
  }
}

/** A timeout can end a command through a background timer, and the story must still end with it. */
function mayEndCommand(event: TraceEvent): boolean {
  if (event.kind === 'log') return event.part === 'kubectl';
  return event.kind === 'hop' && event.to === 'kubectl' && Number(event.verb) >= 400;
}

const isToClient = ({ to, role }: HopEvent): boolean =>
  to === 'kubectl' || (role === 'answer' && isProgramPart(to));

/** Key of the Pod that an event in the scheduler or on a node is about; empty for what kubectl, kube-apiserver and etcd do. */
function podOf(trace: TraceWindow, event: HopEvent | PhaseEvent): string {
  if (event.kind === 'hop')
    return event.from === 'kubectl' ||
      isProgramPart(event.from) ||
      isToClient(event) ||
      event.wire === 'etcd' ||
      event.wire === 'raft'
      ? ''
      : event.subject;
  switch (event.chart) {
    case 'scheduling-cycle':
    case 'binding-cycle':
      return event.subject;
    case 'pod-worker':
    case 'sandbox':
    case 'container':
      return `pods/${event.subject.split('/').slice(0, 2).join('/')}`;
    case 'image':
      return trace.hopById(event.cause)?.subject ?? '';
    default:
      return '';
  }
}

/** Something that a person did: here the future may be dropped. */
const isActionEvent = (event: TraceEvent) =>
  event.kind === 'note' &&
  (event.code === 'root.action' || event.code === 'root.fault' || isMachineNote(event.code));
