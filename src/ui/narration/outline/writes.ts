/** The object writes during a command, and the story steps that are made of them. */
import type { KubeObject } from '../../../kube/json/value.ts';
import type { EventId } from '../../../protocol/ids.ts';
import type { Text } from '../../../protocol/text.ts';
import type { HopEvent, ObjectEvent } from '../../../protocol/trace.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { Chapter, StoryStep } from '../story-step.ts';
import { outlineText, type Params } from './texts.ts';

export interface Write<T = KubeObject> {
  readonly event: ObjectEvent;
  readonly key: string;
  readonly atUs: number;
  readonly before: T | undefined;
  readonly after: T | undefined;
}

/** A command, with everything that was written until its story ended. */
export interface CommandCase {
  readonly trace: TraceWindow;
  readonly root: EventId;
  /** The narrator's steps. */
  readonly steps: readonly StoryStep[];
  readonly endUs: number;
  /** What the command itself wrote. */
  readonly own: readonly Write[];
  readonly writes: readonly Write[];
}

/** A story step, with the title of the chapter that it starts, if it starts one. */
export interface Moment {
  readonly step: StoryStep;
  readonly opens?: Text;
  /** The step stands for this Pod's scheduling. */
  readonly scheduled?: { readonly pod: string; readonly node: string };
}

/** kube-proxy changes its rules at most once a second. */
export const SETTLE_IN_US = 1_900_000;

export function commandCase(trace: TraceWindow, root: EventId, steps: readonly StoryStep[]): CommandCase {
  const endUs = (steps.at(-1)?.standUs ?? 0) + SETTLE_IN_US;
  const writes = trace
    .eventsBetween(trace.eventById(root)?.atUs ?? endUs, endUs)
    .flatMap((event): Write[] => {
      if (event.kind !== 'object' || /^(?:events|leases|ipaddresses)\b/.test(event.key)) return [];
      const { key, atUs } = event;
      const [before, after] = [atUs - 1, atUs].map(
        (us) => trace.objectAt(key, us)?.object as KubeObject | undefined,
      );
      return [{ event, key, atUs, before, after }];
    });
  const own = writes.filter(({ event }) => {
    const request = requestOf(trace, event);
    return request?.from === 'kubectl' && trace.causesOf(request.id).at(-1)?.id === root;
  });
  return { trace, root, steps, endUs, own, writes };
}

/** The request to kube-apiserver that led to a write, from the client that sent it. */
function requestOf(trace: TraceWindow, event: ObjectEvent): HopEvent | undefined {
  const causes = trace.causesOf(event.id).filter((cause) => cause.kind === 'hop');
  const index = causes.findIndex(({ wire, role }) => wire === 'http' && role === 'request');
  const [last, earlier] = [causes[index], causes[index + 1]];
  // A load balancer passes the request on.
  return earlier?.role === 'request' && earlier.to === last?.from && earlier.label === last.label
    ? earlier
    : last;
}

export const writesTo = <T>({ writes }: CommandCase, prefix: string): readonly Write<T>[] =>
  writes.filter(({ key }) => key.startsWith(prefix)) as readonly Write<unknown>[] as readonly Write<T>[];

export const ownerUidOf = (object: Pick<KubeObject, 'metadata'> | undefined): string | undefined =>
  object?.metadata.ownerReferences?.find(({ controller }) => controller)?.uid;

interface StepPlan {
  /** Its texts are `outline.NAME.what` and `outline.NAME.why`. */
  readonly name: string;
  readonly params: Params;
  readonly chapter: Chapter;
  readonly subject: string;
  readonly atUs: number;
  /** The message that it shows, from its start. */
  readonly hop?: HopEvent | undefined;
}

export function stepOf(
  { root }: CommandCase,
  { name, params, chapter, subject, atUs, hop }: StepPlan,
): StoryStep {
  return {
    atUs: hop?.atUs ?? atUs,
    standUs: hop ? Math.ceil((hop.atUs + hop.dueAtUs) / 2) : atUs + 1,
    what: outlineText(`${name}.what`, params),
    why: outlineText(`${name}.why`, params),
    event: hop?.id ?? 0,
    lights: hop ? [`hop:${hop.id}`, hop.from, hop.to, subject] : [subject],
    chapter,
    subject,
    root,
  };
}

/** A step that shows the request behind a write. */
export const writeStep = (
  command: CommandCase,
  write: Write<unknown>,
  name: string,
  params: Params,
  chapter: Chapter = 'control',
) =>
  stepOf(command, {
    name,
    params,
    chapter,
    subject: write.key,
    atUs: write.atUs,
    hop: requestOf(command.trace, write.event),
  });
