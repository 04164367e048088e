/** Any event but an API request: a watch event, a call, a packet, a Raft message, a phase, a line or a note. */
import { observed } from '../../../../protocol/evidence.ts';
import type { HopEvent, ObjectEvent, TraceEvent } from '../../../../protocol/trace.ts';
import { isOnNetwork } from '../../../inside/node-kernel/connections.ts';
import { useText } from '../../../kit/i18n.ts';
import { formatClock, formatDuration } from '../../../kit/template.ts';
import { describeEvent, nameInKey, resourceInKey } from '../../../narration/event-text.ts';
import { useSession } from '../../../session/hooks.ts';
import { usePartNames } from '../../../session/use-part-names.ts';
import { evidenceAt } from '../../../trace/evidence-at.ts';
import { requestPathOf } from '../../../trace/traffic/request-path.ts';
import { shortName } from '../../../widgets/objects/short-name.ts';
import { PlainBody } from '../body-view.tsx';
import { EventIcon } from '../event-icon.tsx';
import { EvidenceLink, Fact, Facts } from '../page-parts.tsx';
import css from '../panel.module.css';
import { PartLink } from '../part-link.tsx';
import { PropertyList } from '../section.tsx';
import { ChangedFact, StatusFact, WhyFact } from './fact-rows.tsx';
import { componentNames } from './names.ts';
import { ObservedTitle } from './observed-head.tsx';
import { PacketPath } from './packet-path.tsx';
import { RaftDiagram } from './raft-diagram.tsx';
import { useDetailRows, useEventBody } from './raw-view.tsx';
import { replicationAround } from './replication.ts';
import { useReading } from './use-reading.ts';
import { isWatchEvent, mainEffectsOf, writeBehind } from './why.ts';

const NAME_LETTERS_MAX = 16;

/** A watch with a selector reports a change as ADDED or DELETED if the object begins or ceases to match. */
function SelectorNote({ hop: { verb, to, subject } }: { readonly hop: HopEvent }) {
  const t = useText();
  const isKubeletsPod = usePartNames().kindOf(to) === 'kubelet' && resourceInKey(subject) === 'pods';
  if (verb === 'DELETED') return <small>{t('evidence.event.DELETED')}</small>;
  return <small>{t(isKubeletsPod ? 'evidence.event.ADDED.kubelet' : 'evidence.event.ADDED')}</small>;
}

function MessageFacts({ hop, write }: { readonly hop: HopEvent; readonly write: ObjectEvent | undefined }) {
  const t = useText();
  const { trace } = useSession();
  const answer = hop.role === 'request' ? trace.answerOf(hop.exchange) : undefined;
  return (
    <>
      <Fact name={t(isWatchEvent(hop) ? 'evidence.event' : `evidence.raw.${hop.role}`)}>
        <code>
          <b>{hop.verb}</b> <bdi>{hop.label}</bdi>
        </code>
        {write?.verb === 'MODIFIED' && hop.verb !== 'MODIFIED' && <SelectorNote hop={hop} />}
      </Fact>
      <StatusFact hop={hop} />
      {answer && (
        <Fact name={t('evidence.response')}>
          <EvidenceLink to={observed(answer)}>
            <code>{answer.verb}</code>
          </EvidenceLink>{' '}
          {t('evidence.after', { took: answer.dueAtUs - hop.atUs })}
        </Fact>
      )}
    </>
  );
}

/** The object that the event is about, as it was then. */
function ObjectFact({ event }: { readonly event: TraceEvent }) {
  const t = useText();
  const { trace } = useSession();
  const key = 'subject' in event ? event.subject : '';
  const evidence = evidenceAt(trace, key, event.atUs);
  return (
    evidence.kind === 'object' && (
      <Fact name={t('evidence.object')}>
        <EvidenceLink to={evidence}>
          <code>{key}</code>
        </EvidenceLink>
      </Fact>
    )
  );
}

function Effects({ event }: { readonly event: TraceEvent }) {
  const t = useText();
  const names = componentNames(usePartNames());
  const effects = useReading(event, mainEffectsOf);
  if (effects.length === 0) return null;
  const sentenceOf = (effect: TraceEvent): string => {
    if (effect.kind === 'phase' && effect.chart === 'pod-worker') {
      const code = `captions.pod-${effect.to.split('.').at(-1)}.what`;
      if (t.has(code))
        return t.say({ code, params: { object: shortName(nameInKey(effect.subject), NAME_LETTERS_MAX) } });
    }
    return t.say(describeEvent(effect, { ...names, has: t.has }));
  };
  return (
    <section>
      <h3 className={css.heading}>{t('evidence.ledTo')}</h3>
      <ol className={css.effects}>
        {effects.map((effect) => (
          <li key={effect.id}>
            <EventIcon event={effect} kindOf={names.kindOf} />
            <EvidenceLink to={observed(effect)}>{sentenceOf(effect).replace(/[.。]$/, '')}</EvidenceLink>
            <span>+{formatDuration(Math.max(0, effect.atUs - event.atUs))}</span>
          </li>
        ))}
      </ol>
    </section>
  );
}

function Content({ event }: { readonly event: TraceEvent }) {
  const t = useText();
  const { text, toggle } = useEventBody(event);
  const rows = useDetailRows(event).filter(({ name }) => name !== 'subject');
  if (text === '' && rows.length === 0) return null;
  return (
    <section>
      <h3 className={css.heading}>{t('evidence.content')}</h3>
      <div className={css.raw}>
        <PropertyList rows={rows} />
        {toggle}
        {text !== '' && <PlainBody text={text} />}
      </div>
    </section>
  );
}

function Subtitle({ event }: { readonly event: TraceEvent }) {
  const t = useText();
  const clock = formatClock(event.atUs);
  if (event.kind === 'hop')
    return <p className={css.subtitle}>{t('evidence.sent', { clock, took: event.dueAtUs - event.atUs })}</p>;
  const took = event.kind === 'phase' ? (event.untilUs ?? event.atUs) - event.atUs : 0;
  return <p className={css.subtitle}>{t(took > 0 ? 'evidence.lasted' : 'evidence.at', { clock, took })}</p>;
}

export function EventSummary({ event }: { readonly event: TraceEvent }) {
  const t = useText();
  const { trace } = useSession();
  const write = useReading(event, writeBehind);
  const replication = useReading(event, replicationAround);
  const path = event.kind === 'hop' && isOnNetwork(event) ? requestPathOf(trace, event.exchange) : undefined;
  const packet = event.kind === 'hop' && path !== undefined && { hop: event, path };
  return (
    <>
      <div>
        <ObservedTitle event={event} />
        {!packet && <Subtitle event={event} />}
      </div>
      {packet ? (
        <PacketPath {...packet} />
      ) : (
        <Facts>
          <WhyFact event={event} />
          {event.kind === 'hop' && <MessageFacts hop={event} write={write} />}
          {event.kind !== 'hop' && event.part !== '' && (
            <Fact name={t('evidence.part')}>
              <PartLink part={event.part} />
            </Fact>
          )}
          {write ? <ChangedFact write={write} /> : !replication && <ObjectFact event={event} />}
        </Facts>
      )}
      {replication ? (
        <RaftDiagram replication={replication} originUs={replication.startUs} />
      ) : (
        !packet && (
          <>
            <Effects event={event} />
            {!write && <Content event={event} />}
          </>
        )
      )}
    </>
  );
}
