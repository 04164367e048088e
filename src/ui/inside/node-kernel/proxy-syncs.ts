/** When and why kube-proxy synced its rules, read from its state chart in the trace. */
import type { PartId } from '../../../protocol/ids.ts';
import type { HopEvent, PhaseEvent } from '../../../protocol/trace.ts';
import type { RosterEntry } from '../../../protocol/update.ts';
import type { TranslatableText } from '../../kit/i18n.ts';
import { objectName } from '../../narration/captions/caption-names.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

/** The end of the last time that rules were written up to an instant. */
export function lastSyncEnd(trace: TraceWindow, proxy: PartId, us: number): PhaseEvent | undefined {
  return trace.phasesOf(proxy).findLast(({ from, atUs }) => from === 'writing' && atUs <= us);
}

/** The same for the last few, the newest first. */
export function recentSyncEnds(
  trace: TraceWindow,
  proxy: PartId,
  us: number,
  max: number,
): readonly PhaseEvent[] {
  const found: PhaseEvent[] = [];
  const phases = trace.phasesOf(proxy);
  for (let i = phases.length - 1; i >= 0 && found.length < max; i -= 1) {
    const phase = phases[i] as PhaseEvent;
    if (phase.from === 'writing' && phase.atUs <= us) found.push(phase);
  }
  return found;
}

export interface SyncReason {
  /** The message of a watch that had come; undefined where none had. */
  readonly hop?: HopEvent;
  readonly words: TranslatableText;
}

/** Why kube-proxy began to write. */
export function syncReasonOf(trace: TraceWindow, end: PhaseEvent): SyncReason {
  const begin = trace
    .phasesOf(end.part)
    .findLast(({ to, subject, id }) => to === 'writing' && subject === end.subject && id < end.id);
  if (begin?.from === 'listing') return { words: { code: 'xray.proxy.listed' } };
  const hop = trace
    .causesOf(begin?.id ?? 0)
    .find(
      (event): event is HopEvent => event.kind === 'hop' && event.wire === 'http' && event.subject !== '',
    );
  if (hop === undefined) return { words: { code: 'xray.proxy.byItself' } };
  const params = { verb: hop.verb, name: objectName(hop.subject) };
  return { hop, words: { code: 'xray.kernel.from.reason', params } };
}

/** What a client watches. The load balancer may have connected it to any of the API servers. */
export function watchedResources(
  trace: TraceWindow,
  roster: readonly RosterEntry[],
  client: PartId,
  us: number,
): readonly string[] {
  const watches = roster.flatMap(({ id, kind }) => {
    const detail = kind === 'kube-apiserver' ? trace.viewStateAt(id, us)?.detail : undefined;
    return detail?.kind === 'kube-apiserver' ? detail.watches.filter((watch) => watch.client === client) : [];
  });
  return [...new Set(watches.map(({ uri }) => uri.split('?')[0]?.split('/').at(-1) ?? ''))].sort();
}
