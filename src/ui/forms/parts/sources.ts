/** Finds the messages and the versions that a form cites. */
import type { KubeObject } from '../../../kube/json/value.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import {
  allOf,
  type Cited,
  deleted,
  type Evidence,
  observedAll,
  stored,
} from '../../../protocol/evidence.ts';
import { isApiRequest, nearestCause } from '../../cluster-model/objects/writes.ts';
import { lastHop } from '../../trace/hop-search.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { FormReading } from '../form.ts';

type Instant = Pick<FormReading, 'trace' | 'us'>;

export const latestHop = ({ trace, us }: Instant, test: (hop: HopEvent) => boolean): HopEvent | undefined =>
  lastHop(trace, us, Number.POSITIVE_INFINITY, test);

/** The request that wrote an object at exactly this instant. Undefined if the trace no longer has it. */
export function writeRequestAt(trace: TraceWindow, key: string, atUs: number): HopEvent | undefined {
  const write = trace.eventsBetween(atUs - 1, atUs).find((one) => one.kind === 'object' && one.key === key);
  return write && (nearestCause(trace, write, isApiRequest) as HopEvent | undefined);
}

export const createdAtUs = ({ trace, us }: Instant, key: string): number =>
  trace.objectHistory(key).findLast(({ atUs, object }, i, all) => atUs <= us && object && !all[i - 1]?.object)
    ?.atUs ?? 0;

export const createRequestOf = (reading: Instant, key: string): HopEvent | undefined =>
  writeRequestAt(reading.trace, key, createdAtUs(reading, key));

/** Those of the other sources that exist. */
export const together = (first: Evidence, ...rest: readonly (Evidence | undefined)[]): Evidence =>
  allOf(first, ...rest.filter((one) => one !== undefined));

/** An owner, the object that its controller created, and the request that did. */
export const creationEvidence = (reading: Instant, owner: Evidence, own: Cited & { key: string }): Evidence =>
  together(owner, own.evidence, observedAll([createRequestOf(reading, own.key)]));

/** The latest version of an object that may have been deleted, or replaced by another of its name. */
export function latestEvidence(
  { trace, us, cluster }: FormReading,
  key: string,
  object: KubeObject,
): Evidence {
  const isSame = (other: unknown) => (other as KubeObject | null)?.metadata.uid === object.metadata.uid;
  const current = cluster.index.get(key);
  if (current && isSame(current)) return stored(key, current);
  const last = trace.objectHistory(key).findLast((one) => one.atUs <= us && isSame(one.object));
  return deleted(key, (last?.object as KubeObject | undefined) ?? object);
}

/** For a count of nodes. */
export const citeNodes = ({ cluster }: FormReading, nodes: readonly { readonly name: string }[]): Cited[] =>
  nodes.map(({ name }) => ({ evidence: cluster.evidenceOf(`nodes/${name}`) }));
