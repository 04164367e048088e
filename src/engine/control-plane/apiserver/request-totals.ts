/** How many requests were answered, and how: `apiserver_request_total`. Models apiserver/pkg/endpoints/metrics. */
import { Memo } from '../../../base/collections/memo.ts';
import type { Call, RequestInfo, RequestTotals, Tally, Verb } from './types.ts';

const METHODS: Partial<Record<Verb, string>> = { create: 'POST', update: 'PUT' };

function scopeOf({ resource, name, namespace }: RequestInfo): string {
  if (resource === null) return '';
  if (name !== '') return 'resource';
  return namespace === '' ? 'cluster' : 'namespace';
}

/** Its labels in the order of their names: one text for one series. Of paths that do not exist there is no end, so they have none of their own. */
function labelsOf({ info }: Call, code: number): string {
  const { resource, verb } = info;
  const { group = '', plural = '', version = '' } = resource ?? {};
  const below = resource === null && code < 400 ? info.path : info.subresource;
  const method = METHODS[verb] ?? verb.toUpperCase();
  return `code="${code}",component="apiserver",dry_run="",group="${group}",resource="${plural}",scope="${scopeOf(info)}",subresource="${below}",verb="${method}",version="${version}"`;
}

/** Labels that were written before: every request has some, and there are few different ones. */
const known = new Memo<string>(4096);

function knownLabelsOf(call: Call, code: number): string {
  const { resource, verb, subresource } = call.info;
  if (resource === null) return labelsOf(call, code);
  const place = known.start().at(resource).at(verb).at(scopeOf(call.info)).at(subresource).at(code);
  return place.value ?? known.keep(place, labelsOf(call, code));
}

/** Then they are added up: a new map for every request would be most of the work. */
const TALLIES_MAX = 256;

export const NO_TOTALS: RequestTotals = { counted: new Map(), since: null };

/** A watch counts when it is opened; the real server counts it when it is over. */
export function countRequest({ counted, since }: RequestTotals, call: Call, code: number): RequestTotals {
  const tally: Tally = { labels: knownLabelsOf(call, code), before: since, size: (since?.size ?? 0) + 1 };
  const totals: RequestTotals = { counted, since: tally };
  return tally.size < TALLIES_MAX ? totals : { counted: totalsByLabels(totals), since: null };
}

/** How many requests there were, by their labels. */
export function totalsByLabels({ counted, since }: RequestTotals): ReadonlyMap<string, number> {
  const sums = new Map(counted);
  for (let tally = since; tally !== null; tally = tally.before)
    sums.set(tally.labels, (sums.get(tally.labels) ?? 0) + 1);
  return sums;
}
