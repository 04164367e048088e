/** A packet's request: its way there and back, and why it reached this Pod. */
import { Eye, Power, Shuffle } from 'lucide-react';
import { type CSSProperties, Fragment, useEffect } from 'react';
import { observed } from '../../../../protocol/evidence.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import type { RuleTraversal } from '../../../../protocol/view-state.ts';
import { heldPictureOf } from '../../../canvas/evidence/panel-link.ts';
import { useStable } from '../../../canvas/use-stable.ts';
import { useEndpointNames } from '../../../inside/node-kernel/endpoint-names.ts';
import { useRuleTraversal } from '../../../inside/node-kernel/use-rule-traversal.ts';
import { Button } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { StatusGlyph } from '../../../kit/status-glyph.tsx';
import { formatDuration } from '../../../kit/template.ts';
import { useIsPhone } from '../../../kit/use-is-phone.ts';
import { nameInKey, verbWithReason } from '../../../narration/event-text.ts';
import type { PathLeg } from '../../../pictures/cluster/messages/request-trails.ts';
import { setInside } from '../../../session/change-canvas.ts';
import { highlightHandlers } from '../../../session/highlight.ts';
import { useFaults, useSession, useSessionState } from '../../../session/hooks.ts';
import { usePartNames } from '../../../session/use-part-names.ts';
import { endsOf, opensOrCloses, type RequestPath } from '../../../trace/traffic/request-path.ts';
import { shortName } from '../../../widgets/objects/short-name.ts';
import { explainEndpointChoice } from '../endpoint-choice.ts';
import { OpenRows } from '../open-rows.tsx';
import { EvidenceLink, Fact, Facts } from '../page-parts.tsx';
import { useOpenEvidence, usePanel } from '../panel-context.ts';
import panel from '../panel.module.css';
import { Axis, Bar } from './bars.tsx';
import { WhyFact } from './fact-rows.tsx';
import { type Leg, legsOf, outboundOf, translatedLegOf } from './packet-legs.ts';
import css from './time.module.css';

const NAME_LETTERS_MAX = 14;
const CONTROL_PLANE = ['kube-apiserver', 'etcd', 'kube-scheduler', 'kube-controller-manager'];

interface PacketProps {
  readonly hop: HopEvent;
  readonly path: RequestPath;
}

/** Packets that only open a connection ask for nothing yet. */
const urlPathOf = ({ label }: HopEvent): string =>
  label.startsWith('/') ? (label.split(' · ', 1)[0] ?? '') : '';

function RequestStatus({ path: { answer, answeredAtUs, isFailed } }: Pick<PacketProps, 'path'>) {
  const t = useText();
  const us = useSessionState((state) => state.playheadUs);
  if (answer === undefined) return <StatusGlyph status="pending" word={t('inspector.road.waits')} />;
  const verb = verbWithReason(answer.verb);
  if (answeredAtUs > us)
    return <StatusGlyph status="pending" word={t('evidence.packet.answerLater', { verb })} />;
  const isBad = isFailed || Number(answer.verb) >= 400;
  const word = t(answer.dueAtUs > us ? 'inspector.road.onItsWay' : 'inspector.road.answered', { verb });
  return <StatusGlyph status={isBad ? 'failed' : 'ready'} word={word} />;
}

/** The message, and the request that it is part of. */
function PacketFacts({ hop, path }: PacketProps) {
  const t = useText();
  const { request, stops } = path;
  const [source, destination] = endsOf(hop).split(' → ');
  const isResponse = /^\d{3}$/.test(hop.verb);
  const about = hop.wire === 'packet' ? hop.label.split(' · ').slice(0, -1).join(' · ') : hop.label;
  return (
    <>
      <Fact name={t(hop.wire === 'packet' ? 'evidence.packet' : 'evidence.raw.event')}>
        <code>
          <b>{verbWithReason(hop.verb)}</b> {!isResponse && <bdi>{about}</bdi>}
        </code>
        {source && destination && <small>{t('evidence.packet.ends', { source, destination })}</small>}
      </Fact>
      <Fact name={t('evidence.packet.of')}>
        <code>
          <b>{request.verb}</b>{' '}
          <bdi>
            {stops[0]?.ends.split(' → ')[1]}
            {urlPathOf(request)}
          </bdi>
        </code>{' '}
        <small data-inline>
          <RequestStatus path={path} />
        </small>
      </Fact>
    </>
  );
}

interface LegRowProps {
  readonly leg: Leg;
  /** When the leg before it ended. */
  readonly sinceUs: number;
  readonly shareOf: (us: number) => number;
  readonly isCurrent: boolean;
  /** A handshake has none. */
  readonly number: number | undefined;
  /** The picture has an arrow with its number. */
  readonly isDrawn: boolean;
}

function LegRow({ leg, sinceUs, shareOf, isCurrent, number, isDrawn }: LegRowProps) {
  const t = useText();
  const session = useSession();
  const open = useOpenEvidence();
  const { nameOf, kindOf } = usePartNames();
  const [hop] = leg;
  const isLater = useSessionState((state) => state.playheadUs < sinceUs);
  const untilUs = Math.max(...leg.map(({ dueAtUs }) => dueAtUs));
  const took = formatDuration(untilUs - sinceUs);
  // A program's time before it sends belongs to its message.
  const isHandled = kindOf(hop.from) === 'process' && hop.atUs > sinceUs && !opensOrCloses(hop);
  const notes = [
    ...(hop.verb === 'SYN' && leg.length > 1 ? [t('evidence.packet.handshake')] : []),
    ...(isHandled ? [t('evidence.packet.handled', { took })] : []),
    took,
  ].map((note) => (isLater ? t('evidence.packet.later', { note }) : note));
  const verbs = [...new Set(leg.map(({ verb }) => verb))].join(', ');
  return (
    <button
      type="button"
      className={css.stage}
      aria-current={isCurrent || undefined}
      data-later={isLater}
      title={`${nameOf(hop.from)} → ${nameOf(hop.to)}`}
      onClick={() => open(observed(...leg))}
      {...highlightHandlers(session, [hop.to])}
    >
      <span className={css.hop}>
        <i data-drawn={number === undefined ? undefined : isDrawn}>{number}</i>
        <b>{verbs}</b> {leg.length === 1 && `→ ${shortName(nameOf(hop.to), NAME_LETTERS_MAX)}`}
      </span>{' '}
      <Bar shares={[sinceUs, untilUs].map(shareOf)} colour="var(--w-packet)" notes={notes} />
    </button>
  );
}

/** It happens inside a kernel, between two messages. */
function DnatRow({ passage: { kernel, to, newTo } }: { readonly passage: RuleTraversal }) {
  const t = useText();
  return (
    <p className={css.dnat}>
      <span className={css.hop}>
        <i>
          <Shuffle aria-hidden />
        </i>
        {t('evidence.packet.dnat', { node: nameInKey(kernel) })}
      </span>{' '}
      <code>
        <span>{to}</span> → <b>{newTo}</b>
      </code>
    </p>
  );
}

/** After a DNAT, that decides where a packet goes, in both directions. */
function DnatWhy({ passage, isOutbound }: { readonly passage: RuleTraversal; readonly isOutbound: boolean }) {
  const t = useText();
  const name = shortName(useEndpointNames()(passage.newTo), NAME_LETTERS_MAX);
  const node = nameInKey(passage.kernel);
  return (
    <Fact name={t('evidence.why')}>
      <EvidenceLink to={observed(passage.event)}>
        {isOutbound
          ? t('evidence.packet.why.dnat', { node, name })
          : t('evidence.packet.why.return', { node })}
      </EvidenceLink>
    </Fact>
  );
}

function usePathInPicture(listed: readonly PathLeg[]): void {
  const store = heldPictureOf(useSession());
  const path = useStable(listed);
  useEffect(() => {
    store.setState({ path: path.length > 0 ? path : undefined });
    return () => store.setState({ path: undefined });
  }, [store, path]);
}

/** Why this Pod, with the way to the rules that said so. */
function EndpointChoice({ passage }: { readonly passage: RuleTraversal }) {
  const t = useText();
  const session = useSession();
  const nameOf = useEndpointNames();
  const exchange = session.trace.hopById(passage.event)?.exchange ?? 0;
  const [first] = session.trace.byExchange(exchange);
  const isReused = first?.wire === 'packet' && first.verb !== 'SYN';
  return (
    <div className={css.detail}>
      <p className={css.about}>{t('evidence.packet.choice', { from: passage.to, to: passage.newTo })}</p>
      <p>{t.say(explainEndpointChoice(passage, nameOf))}</p>
      {!passage.isRejected && passage.newFrom !== passage.from && (
        <p>
          {t('evidence.packet.snat', {
            from: passage.from,
            to: passage.newFrom,
            node: nameInKey(passage.kernel),
          })}
        </p>
      )}
      {isReused && <p>{t('inspector.road.why.open')}</p>}
      <div className={panel.row}>
        <Button icon={Eye} onClick={() => setInside(session, { part: passage.kernel })}>
          {t('inspector.road.rules', { node: nameInKey(passage.kernel) })}
        </Button>
      </div>
    </div>
  );
}

/** The components that had nothing to do with the request, and the proof: without them it goes as well. */
function NotInvolved({ kinds }: { readonly kinds: readonly string[] }) {
  const t = useText();
  const session = useSession();
  const { isReadOnly } = usePanel();
  const faults = useFaults();
  const parts = session.state.roster.filter(({ kind }) => kinds.includes(kind)).map(({ id }) => id);
  const stops = faults.filter(({ fault }) => fault.kind === 'stop' && parts.includes(fault.part));
  const isStopped = stops.length > 0;
  const toggle = () => {
    const begin = isStopped ? [] : parts.map((part) => ({ kind: 'stop', part }) as const);
    void session.act({ kind: 'faults', begin, heal: stops.map(({ id }) => id) });
    session.playhead.play();
  };
  return (
    <div className={css.detail}>
      <p>{t('inspector.road.notAsked.why', { parts: kinds.join(', ') })}</p>
      {!isReadOnly && (
        <div className={panel.row}>
          <Button icon={Power} onClick={toggle}>
            {t(isStopped ? 'inspector.road.startThem' : 'inspector.road.stopThem')}
          </Button>
        </div>
      )}
    </div>
  );
}

export function PacketPath({ hop, path }: PacketProps) {
  const t = useText();
  const { trace } = useSession();
  const { kindOf } = usePartNames();
  const endpointName = useEndpointNames();
  // A phone's sheet is low, and the path explains the picture above it.
  const isPathFirst = useIsPhone();
  // Each program on the way may have asked for a Service, and rules have chosen a Pod for it.
  const first = useRuleTraversal(path.exchanges[0]) ?? undefined;
  const second = useRuleTraversal(path.exchanges[1]) ?? undefined;
  const passages = [first, second].filter((passage) => passage !== undefined);
  const legs = legsOf(trace, path, hop);
  const ends = legs.map((leg) => Math.max(...leg.map(({ dueAtUs }) => dueAtUs)));
  const startUs = legs[0]?.[0].atUs ?? hop.atUs;
  const totalInUs = Math.max(startUs + 1, ...ends) - startUs;
  const passageOf = new Map(passages.map((passage) => [translatedLegOf(trace, legs, passage)?.[0], passage]));
  const numbered = legs
    .filter(([one]) => !opensOrCloses(one))
    .map(([one], i) => ({ hop: one, number: i + 1, isTranslated: passageOf.has(one) }));
  const outbound = outboundOf(legs);
  // Both directions share their lanes, so the picture draws only that of the selected message.
  const isOutbound = opensOrCloses(hop) || outbound.includes(hop);
  const drawn = numbered.filter((one) => outbound.includes(one.hop) === isOutbound);
  usePathInPicture(drawn);
  const asked = new Set<string>(path.stops.map(({ part }) => kindOf(part)));
  const [, dnat] = [...passageOf].find(([one]) => one?.exchange === hop.exchange && one.id <= hop.id) ?? [];
  const facts = (
    <Facts>
      {dnat && !opensOrCloses(hop) ? (
        <DnatWhy passage={dnat} isOutbound={isOutbound} />
      ) : (
        <WhyFact event={hop} />
      )}
      <PacketFacts {...{ hop, path }} />
    </Facts>
  );
  return (
    <>
      {!isPathFirst && facts}
      <section
        className={css.waterfall}
        data-packets
        style={{ '--end': 1 } as CSSProperties}
        aria-label={t('inspector.road')}
      >
        <Axis title={t('inspector.road')} end={1} totalInUs={totalInUs} />
        {legs.map((leg, i) => {
          const passage = passageOf.get(leg[0]);
          return (
            <Fragment key={leg[0].id}>
              {passage && <DnatRow passage={passage} />}
              <LegRow
                leg={leg}
                sinceUs={Math.min(leg[0].atUs, ends[i - 1] ?? startUs)}
                shareOf={(us) => (us - startUs) / totalInUs}
                isCurrent={leg.includes(hop)}
                number={numbered.find((one) => one.hop === leg[0])?.number}
                isDrawn={drawn.some((one) => one.hop === leg[0])}
              />
            </Fragment>
          );
        })}
      </section>
      {isPathFirst && facts}
      <OpenRows
        rows={[
          ...passages.map((passage) => ({
            id: String(passage.event),
            title: t('inspector.road.why', { name: endpointName(passage.newTo) }),
            content: <EndpointChoice passage={passage} />,
          })),
          {
            id: 'idle',
            title: t('inspector.road.notAsked'),
            content: <NotInvolved kinds={CONTROL_PLANE.filter((kind) => !asked.has(kind))} />,
          },
        ]}
      />
    </>
  );
}
