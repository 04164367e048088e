/** One piece of evidence in a list: a link to it, and a line about it. */
import { Cpu, File, FileX, Layers, Zap } from 'lucide-react';
import type { ReactNode } from 'react';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { type Evidence, observed, type StoredObject } from '../../../../protocol/evidence.ts';
import { kindIn, summaryOf } from '../../../canvas/evidence/summary.ts';
import { type Translate, useText } from '../../../kit/i18n.ts';
import { formatClock } from '../../../kit/template.ts';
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
      const event = trace.eventById(evidence.events[0]);
      if (event === undefined) return { icon: <FileX />, title, note: '' };
      const isFault = event.kind === 'note' && event.code === 'root.fault';
      return {
        icon: isFault ? <Zap color="var(--st-failed)" /> : <EventIcon event={event} kindOf={names.kindOf} />,
        title: t.say(describeEvent(event, { ...names, has: t.has })),
        note: t('evidence.source.observed', { clock: formatClock(event.atUs) }),
      };
    }
    case 'object': {
      const object = citedObjectOf(trace, evidence);
      const status = evidence.isDeleted ? t('evidence.deleted') : object && objectStatus(object)?.word;
      return {
        icon: <File />,
        title: `${kindIn(trace, evidence.key)} ${nameInKey(evidence.key)}`,
        note: [t('evidence.source.stored', { version: evidence.resourceVersion }), status]
          .filter(Boolean)
          .join(' · '),
      };
    }
    case 'absent':
      return {
        icon: <FileX />,
        title,
        note: t('evidence.at', { clock: formatClock(evidence.atUs ?? atUs) }),
      };
    case 'state': {
      const us = evidence.atUs ?? atUs;
      const status = trace.viewStateAt(evidence.part, us)?.status;
      const facts = [t('evidence.at', { clock: formatClock(us) }), status && t(`shell.status.${status}`)];
      return { icon: <Cpu />, title, note: facts.filter(Boolean).join(' · ') };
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
  const { icon, title, note } = sourceOf(trace, evidence, atUs, componentNames(usePartNames()), t);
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
