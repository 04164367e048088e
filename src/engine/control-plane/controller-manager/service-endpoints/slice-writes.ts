/**
 * Writes of EndpointSlices, one after the other: what came of each is remembered before the next is sent, and the first that fails ends them. Models
 * finalize of endpointslice/reconciler.go.
 */
import type { EndpointSlice } from '../../../../kube/types/service.ts';
import { keyOf } from '../../../../kube/json/value.ts';
import type { Action, Answer, Plan } from '../../../client-go/controller.ts';
import type { EventSpec } from '../../../client-go/event-recorder.ts';
import { GONE } from './slice-tracker.ts';

export interface SliceChanges {
  /** Without a name. */
  readonly create: readonly EndpointSlice[];
  readonly update: readonly EndpointSlice[];
  readonly remove: readonly EndpointSlice[];
}

/** A slice as the server has it after a write, for the tracker. */
export interface WrittenSlice {
  readonly slice: EndpointSlice;
  readonly generation: number;
}

interface SliceWrite {
  readonly action: Action;
  /** As it was wanted, or as it stood before it was deleted. */
  readonly slice: EndpointSlice;
}

/** What is said once all is written. */
type Ending = Pick<Plan, 'saw' | 'failure'>;

interface Rest {
  readonly done: SliceWrite;
  readonly writes: readonly SliceWrite[];
  readonly ending: Ending;
}

const RESOURCE = 'endpointslices.discovery.k8s.io';

function writeOf(
  slice: EndpointSlice,
  verb: 'create' | 'update' | 'delete',
  failed?: (what: string) => EventSpec,
): SliceWrite {
  const { namespace, name = '' } = slice.metadata;
  const collection = `/apis/discovery.k8s.io/v1/namespaces/${namespace}/endpointslices`;
  const what =
    verb === 'create' ? 'failed to create EndpointSlice' : `failed to ${verb} ${name} EndpointSlice`;
  const onFailure = failed?.(what);
  const place = { path: `${collection}/${name}`, subject: `${RESOURCE}/${keyOf(slice)}`, onFailure };
  if (verb === 'delete') return { slice, action: { method: 'DELETE', ...place } };
  if (verb === 'update') return { slice, action: { method: 'PUT', ...place, body: slice } };
  const subject = `${RESOURCE}/${namespace}`;
  return { slice, action: { method: 'POST', path: collection, subject, onFailure, body: slice } };
}

/** All that has to be written, in upstream's order. `failed` makes an Event of what could not be done. */
export function writesOf(
  { create, update, remove }: SliceChanges,
  failed?: (what: string) => EventSpec,
): readonly SliceWrite[] {
  return [
    ...create.map((slice) => writeOf(slice, 'create', failed)),
    ...update.map((slice) => writeOf(slice, 'update', failed)),
    ...remove.map((slice) => writeOf(slice, 'delete', failed)),
  ];
}

/** A plan with the first of the writes; `nextWrite` goes on from its answer. */
export function firstWrite(writes: readonly SliceWrite[], ending: Ending): Plan {
  const [done, ...rest] = writes;
  if (done === undefined) return { batches: [], ...ending };
  const then: Rest = { done, writes: rest, ending };
  return { batches: [{ actions: [done.action] }], saw: ending.saw, then };
}

/** The plan after a write: what the tracker has to know, and the next write. */
export function nextWrite(then: unknown, [answer]: readonly Answer[]): Plan & { remember: WrittenSlice } {
  const { done, writes, ending } = then as Rest;
  const { method, subject } = done.action;
  const saw = [...ending.saw, `${method} ${subject}`];
  const slice = method === 'DELETE' ? done.slice : (answer?.body as EndpointSlice);
  const generation = method === 'DELETE' ? GONE : (slice.metadata.generation ?? 0);
  return { ...firstWrite(writes, { ...ending, saw }), remember: { slice, generation } };
}
