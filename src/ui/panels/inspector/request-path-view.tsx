/** Shows a request's path through the network and why it reached this Pod. */
import { Eye, Power } from 'lucide-react';
import type { RuleTraversal } from '../../../protocol/view-state.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { Button } from '../../kit/button.tsx';
import { WirePill } from '../../kit/chip.tsx';
import { useText } from '../../kit/i18n.ts';
import { StatusGlyph } from '../../kit/status-glyph.tsx';
import { formatDuration } from '../../kit/template.ts';
import { useEndpointNames } from '../../inside/node-kernel/endpoint-names.ts';
import { useRuleTraversal } from '../../inside/node-kernel/use-rule-traversal.ts';
import { setInside } from '../../session/change-canvas.ts';
import { useFaults, useSession, useSessionState } from '../../session/hooks.ts';
import { highlightHandlers } from '../../session/highlight.ts';
import { verbWithReason } from '../../narration/event-text.ts';
import css from './inspector.module.css';
import { type RequestPath, type RequestPathStop, requestPathOf } from '../../trace/traffic/request-path.ts';
import { explainEndpointChoice } from './endpoint-choice.ts';
import own from './request-path-view.module.css';
import { Section } from './section.tsx';
import { usePartNames } from '../../session/use-part-names.ts';

/** The road of a request on the network: who had it when, why it went to this Pod, and who was never asked. */
export function RequestPathView({ hop }: { readonly hop: HopEvent }) {
  const t = useText();
  const session = useSession();
  const us = useSessionState((state) => state.playheadUs);
  const requestPath = requestPathOf(session.trace, hop.exchange);
  // Each program on the way may have asked for a Service, and rules have chosen a Pod for it.
  const first = useRuleTraversal(requestPath?.exchanges[0]) ?? undefined;
  const second = useRuleTraversal(requestPath?.exchanges[1]) ?? undefined;
  if (requestPath === undefined) return null;
  const passages = [first, second].filter((passage) => passage !== undefined);
  const [start] = requestPath.stops;
  const beganUs = start?.atUs ?? 0;
  const isBack = requestPath.answer !== undefined && requestPath.answer.dueAtUs <= us;
  const tookInUs = (isBack ? (requestPath.answer?.dueAtUs ?? us) : Math.max(us, beganUs)) - beganUs;
  return (
    <>
      <Section>
        <div className={`${css.line} ${css.sideOnly}`}>
          <WirePill wire="packet">{requestPath.request.verb}</WirePill>
          <bdi className={css.uri}>
            {start?.ends.split(' → ')[1] ?? ''}
            {pathOf(requestPath.request)}
          </bdi>
        </div>
        <div className={css.line}>
          <RequestPathStatus requestPath={requestPath} us={us} />
        </div>
      </Section>
      <Section
        title={t('inspector.road')}
        end={
          <span className={css.aside}>
            {t(isBack ? 'inspector.road.took' : 'inspector.road.soFar', { took: tookInUs })}
          </span>
        }
      >
        <ol className={own.requestPath}>
          {requestPath.stops.map((stop, i) => (
            <Stop
              key={`${stop.exchange} ${stop.part}`}
              stop={stop}
              number={i + 1}
              beganUs={beganUs}
              isLater={stop.atUs > us}
              isLast={i === requestPath.stops.length - 1}
              passage={passages.find(
                ({ kernel, event }) =>
                  kernel === stop.part && session.trace.hopById(event)?.exchange === stop.exchange,
              )}
              requestPath={requestPath}
            />
          ))}
        </ol>
      </Section>
      {passages.map((passage) => (
        <EndpointChoice key={passage.event} passage={passage} />
      ))}
      <NotAsked requestPath={requestPath} />
    </>
  );
}

function RequestPathStatus({
  requestPath: { answer, answeredAtUs, isFailed },
  us,
}: {
  readonly requestPath: RequestPath;
  readonly us: number;
}) {
  const t = useText();
  if (answer === undefined || answeredAtUs > us)
    return <StatusGlyph status="pending" word={t('inspector.road.waits')} />;
  const verb = verbWithReason(answer.verb);
  const isBad = isFailed || Number(answer.verb) >= 400;
  const word = t(answer.dueAtUs > us ? 'inspector.road.onItsWay' : 'inspector.road.answered', { verb });
  return <StatusGlyph status={isBad ? 'failed' : 'ready'} word={word} />;
}

interface StopProps {
  readonly stop: RequestPathStop;
  readonly number: number;
  readonly beganUs: number;
  readonly isLater: boolean;
  readonly isLast: boolean;
  readonly passage: RuleTraversal | undefined;
  readonly requestPath: RequestPath;
}

function Stop({ stop, number, beganUs, isLater, isLast, passage, requestPath }: StopProps) {
  const t = useText();
  const session = useSession();
  const names = usePartNames();
  const { part, ends } = stop;
  const [from = '', to = ''] = ends.split(' → ');
  const next = requestPath.stops[number];
  const isHandedOver = next !== undefined && names.kindOf(next.part) === 'process';
  return (
    <li data-later={isLater} data-last={isLast}>
      <span className={own.number}>{number}</span>
      <button
        type="button"
        onClick={() => session.select({ kind: 'part', id: part })}
        {...highlightHandlers(session, [part])}
      >
        {names.nameOf(part)}
      </button>
      <span className={own.time}>{formatDuration(stop.atUs - beganUs)}</span>
      <span className={own.what}>
        {passage !== undefined ? (
          <>
            <span className="mono">{passage.to}</span> {t('inspector.road.becomes')}{' '}
            <b className="mono">{passage.newTo}</b>
          </>
        ) : number === 1 && to !== '' ? (
          <>
            {t('inspector.road.to')} <span className="mono">{to}</span>
          </>
        ) : names.kindOf(part) === 'process' ? (
          t(isLast ? 'inspector.road.reads' : 'inspector.road.asksOn', {
            request: `${requestPath.request.verb} ${pathOf(requestPath.request)}`,
          })
        ) : (
          from !== '' && t(isHandedOver ? 'inspector.road.handsOver' : 'inspector.road.passesOn')
        )}
      </span>
    </li>
  );
}

/** Packets that only open a connection ask for nothing yet. */
const pathOf = ({ label }: HopEvent) => (label.startsWith('/') ? (label.split(' · ', 1)[0] ?? '') : '');
const nodeOf = (kernel: string) => kernel.slice(kernel.indexOf('/') + 1);

/** Why this Pod, with the way to the rules that said so. */
function EndpointChoice({ passage }: { readonly passage: RuleTraversal }) {
  const t = useText();
  const session = useSession();
  const nameOf = useEndpointNames();
  const exchange = session.trace.hopById(passage.event)?.exchange ?? 0;
  const [first] = session.trace.byExchange(exchange);
  const isReused = first?.wire === 'packet' && first.verb !== 'SYN';
  return (
    <Section title={t('inspector.road.why', { name: nameOf(passage.newTo) })}>
      <p className={css.note}>{t.say(explainEndpointChoice(passage, nameOf))}</p>
      {isReused && <p className={css.note}>{t('inspector.road.why.open')}</p>}
      <div className={own.button}>
        <Button icon={Eye} onClick={() => setInside(session, { part: passage.kernel })}>
          {t('inspector.road.rules', { node: nodeOf(passage.kernel) })}
        </Button>
      </div>
    </Section>
  );
}

const CONTROL_PLANE = ['kube-apiserver', 'etcd', 'kube-scheduler', 'kube-controller-manager'];

/** Parts of the control plane that had nothing to do with the request, and the proof: without them it goes as well. */
function NotAsked({ requestPath }: { readonly requestPath: RequestPath }) {
  const t = useText();
  const session = useSession();
  const names = usePartNames();
  const faults = useFaults();
  const asked = new Set(requestPath.stops.map(({ part }) => names.kindOf(part)));
  const left = CONTROL_PLANE.filter((kind) => !asked.has(kind));
  const parts = session.state.roster.filter(({ kind }) => left.includes(kind)).map(({ id }) => id);
  const stops = faults.filter(({ fault }) => fault.kind === 'stop' && parts.includes(fault.part));
  const isStopped = stops.length > 0;
  const toggle = () => {
    const begin = isStopped ? [] : parts.map((part) => ({ kind: 'stop', part }) as const);
    void session.act({ kind: 'faults', begin, heal: stops.map(({ id }) => id) });
    session.playhead.play();
  };
  return (
    <Section title={t('inspector.road.notAsked')}>
      <p className={css.note}>{t('inspector.road.notAsked.why', { parts: left.join(', ') })}</p>
      <div className={own.button}>
        <Button icon={Power} onClick={toggle}>
          {t(isStopped ? 'inspector.road.startThem' : 'inspector.road.stopThem')}
        </Button>
      </div>
    </Section>
  );
}
