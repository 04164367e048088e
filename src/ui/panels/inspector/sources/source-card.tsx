/** One piece of evidence in a list: a link to it, and a line about it. */
import { Cpu, Crown, File, FileX, Layers, Zap } from 'lucide-react';
import type { ReactNode } from 'react';
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { type Evidence, observed, type StoredObject } from '../../../../protocol/evidence.ts';
import type { PhaseEvent, TraceEvent } from '../../../../protocol/trace.ts';
import type { EtcdDetail } from '../../../../protocol/view-state.ts';
import { kindIn, summaryOf } from '../../../canvas/evidence/summary.ts';
import { type Translate, useText } from '../../../kit/i18n.ts';
import { describeEvent, nameInKey } from '../../../narration/event-text.ts';
import type { PartNames } from '../../../narration/part-names.ts';
import { useSession } from '../../../session/hooks.ts';
import { usePartNames } from '../../../session/use-part-names.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { objectStatus } from '../../../widgets/objects/object-status.ts';
import { EventIcon } from '../event-icon.tsx';
import { componentNames } from '../observed/names.ts';
import { EvidenceLink } from '../page-parts.tsx';
import css from '../panel.module.css';
import { versionsOf } from '../versions/writes.ts';
import { briefClock } from '../brief-clock.ts';
import { partSummaryOf } from './part-summary.ts';

/** Groups are opened, so that each event and object has a line of its own. A count stays one. */
export function sourcesOf(evidence: Evidence): readonly Evidence[] {
  if (evidence.kind === 'all') return evidence.of.flatMap(sourcesOf);
  return evidence.kind === 'observed' ? evidence.events.map((id) => observed(id)) : [evidence];
}

export const citedObjectOf = (
  trace: TraceWindow,
  { key, uid, resourceVersion }: StoredObject,
): KubeObject | undefined =>
  versionsOf(trace, key, uid).find(({ object }) => object.metadata.resourceVersion === resourceVersion)
    ?.object;

interface Source {
  readonly icon: ReactNode;
  readonly title: string;
  readonly note: string;
}

/** `stop` for the beginning of a fault that stops a component. */
export const faultKindOf = (event: TraceEvent | undefined): string | undefined =>
  event?.kind === 'note' && event.code === 'root.fault' && event.params['healed'] === undefined
    ? String(event.params['fault'])
    : undefined;

function roleChangeOf({ from, to }: PhaseEvent): EtcdDetail['role'] | 'steppedDown' {
  if (to === 'Follower') return from === 'Leader' ? 'steppedDown' : to;
  return to === 'Leader' || to === 'PreCandidate' ? to : 'Candidate';
}

/** Several events are faults of one kind. */
function eventsSourceOf(events: readonly TraceEvent[], names: PartNames, t: Translate): Source | undefined {
  const [event] = events;
  if (event === undefined) return undefined;
  const listOf = (items: readonly string[]) => new Intl.ListFormat(t.locale).format(new Set(items));
  const note = t('evidence.source.observed', { clock: listOf(events.map(({ atUs }) => briefClock(atUs))) });
  const title = t.say(describeEvent(event, { ...names, has: t.has }));
  if (event.kind === 'phase' && event.chart === 'raft-role') {
    const code = `evidence.source.${roleChangeOf(event)}` as const;
    const change = event.from === event.to ? [] : [`${event.from} → ${event.to}`];
    return {
      icon: <Crown />,
      title: t(code, { part: names.nameOf(event.part) }),
      note: [note, ...change].join(' · '),
    };
  }
  if (event.kind !== 'note' || event.code !== 'root.fault')
    return { icon: <EventIcon event={event} kindOf={names.kindOf} />, title, note };
  const parts = events.map((one) => (one.kind === 'note' ? String(one.params['part']) : ''));
  const joint = { code: `evidence.source.faults.${faultKindOf(event)}`, params: { parts: listOf(parts) } };
  const isJoint = events.length > 1 && t.has(joint.code);
  return { icon: <Zap color="var(--st-failed)" />, title: isJoint ? t.say(joint) : title, note };
}

function sourceOf(
  trace: TraceWindow,
  evidence: Evidence,
  atUs: number,
  names: PartNames,
  t: Translate,
): Source {
  const title = summaryOf(trace, evidence, names, t).text;
  switch (evidence.kind) {
    case 'observed': {
      const events = evidence.events.flatMap((id) => trace.eventById(id) ?? []);
      return eventsSourceOf(events, componentNames(names), t) ?? { icon: <FileX />, title, note: '' };
    }
    case 'object': {
      const object = citedObjectOf(trace, evidence);
      const status = evidence.isDeleted ? t('evidence.deleted') : object && objectStatus(object)?.word;
      const pod = object?.kind === 'Pod' ? (object as Pod) : undefined;
      return {
        icon: <File />,
        title: `${kindIn(trace, evidence.key)} ${nameInKey(evidence.key)}`,
        note: [
          t('evidence.source.stored', { version: evidence.resourceVersion }),
          status,
          pod?.spec.nodeName,
          pod?.status?.podIP,
        ]
          .filter(Boolean)
          .join(' · '),
      };
    }
    case 'absent':
      return {
        icon: <FileX />,
        title,
        note: t('evidence.at', { clock: briefClock(evidence.atUs ?? atUs) }),
      };
    case 'state': {
      const us = evidence.atUs ?? atUs;
      const summary = partSummaryOf(trace, evidence.part, us, names, t);
      const note = [...summary.facts, t('evidence.source.at', { clock: briefClock(us) })].join(' · ');
      return { icon: summary.isLeader ? <Crown /> : <Cpu />, title: summary.title, note };
    }
    case 'inferred':
      return { icon: <Layers />, title: t(`evidence.rule.${evidence.rule}.claim`), note: title };
    case 'all':
    case 'count':
      return { icon: <Layers />, title, note: '' };
  }
}

/** `atUs` is the instant of the picture. */
export function SourceCard({ evidence, atUs }: { readonly evidence: Evidence; readonly atUs: number }) {
  const t = useText();
  const { trace } = useSession();
  const { icon, title, note } = sourceOf(trace, evidence, atUs, usePartNames(), t);
  return (
    <li className={css.source} data-link>
      <span aria-hidden>{icon}</span>
      <div>
        <EvidenceLink to={evidence}>{title}</EvidenceLink>
        {note !== '' && <small>{note}</small>}
      </div>
    </li>
  );
}
