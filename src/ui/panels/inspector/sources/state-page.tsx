/** What a component held at an instant. */
import { Crown, Info, ScanSearch } from 'lucide-react';
import type { CSSProperties } from 'react';
import type { PartState } from '../../../../protocol/evidence.ts';
import type { Decision, EtcdDetail, ViewState } from '../../../../protocol/view-state.ts';
import { standingOf } from '../../../canvas/evidence/score-table.ts';
import { Button } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { StatusGlyph } from '../../../kit/status-glyph.tsx';
import { nodesInOrder } from '../../../narration/decision/checks.ts';
import { lastDecisionOf } from '../../../narration/decision/last-decision.ts';
import { nameInKey } from '../../../narration/event-text.ts';
import { setInside } from '../../../session/change-canvas.ts';
import { useSession } from '../../../session/hooks.ts';
import type { Citation } from '../../../session/state.ts';
import { usePartNames } from '../../../session/use-part-names.ts';
import { detailRows } from '../detail-rows.ts';
import { Fact, Facts, Page } from '../page-parts.tsx';
import { usePanel } from '../panel-context.ts';
import { PropertyList } from '../section.tsx';
import { briefClock } from '../brief-clock.ts';
import { Head } from './head.tsx';
import own from './state.module.css';

const CELLS_SHOWN = 6;
const NODES_SHOWN = 12;

function LogFact({
  detail: { log, committed, applied, firstIndex, lastIndex },
}: {
  readonly detail: EtcdDetail;
}) {
  const t = useText();
  const cells = log.slice(-CELLS_SHOWN).map(({ index, onDisk }) => ({
    index,
    state:
      index <= committed ? ('committed' as const) : onDisk ? ('written' as const) : ('unwritten' as const),
  }));
  return (
    <Fact name={t('evidence.state.log')}>
      <ol className={own.cells}>
        {(cells[0]?.index ?? 0) > firstIndex && <li aria-hidden>…</li>}
        {cells.map(({ index, state }) => (
          <li key={index} data-state={state} title={t(`evidence.state.${state}`)}>
            {index}
          </li>
        ))}
      </ol>
      <small className={own.legend}>
        {[...new Set(cells.map(({ state }) => state))].map((state) => (
          <span key={state}>
            <i data-state={state} /> {t(`evidence.state.${state}`)}
          </span>
        ))}
      </small>
      <small>{t('evidence.state.log.about', { firstIndex, lastIndex, applied })}</small>
    </Fact>
  );
}

function EtcdFacts({ detail }: { readonly detail: EtcdDetail }) {
  const t = useText();
  const { nameOf } = usePartNames();
  const { role, term, leader, keys, revision, watchers } = detail;
  return (
    <>
      <Fact name={t('evidence.state.role')}>
        {role === 'Leader' && <Crown className={own.crown} aria-hidden />}
        {t(`evidence.role.${role}`, { term })}
        {leader !== '' && role !== 'Leader' && (
          <small>{t('evidence.state.leader', { leader: nameOf(leader) })}</small>
        )}
      </Fact>
      <LogFact detail={detail} />
      <Fact name={t('evidence.state.store')}>
        {t('evidence.state.keys', { n: keys, revision })}
        <small>{t('evidence.part.watches', { n: watchers })}</small>
      </Fact>
    </>
  );
}

function DecisionFact({ decision }: { readonly decision: Decision }) {
  const t = useText();
  const { pod, chosen, message } = decision;
  const best = Math.max(1, ...decision.nodes.map(({ total }) => total));
  const ranked = nodesInOrder(decision).toSorted(
    (a, b) => Number(b.name === chosen) - Number(a.name === chosen) || b.total - a.total,
  );
  return (
    <Fact name={t('evidence.state.decision')}>
      <code>{nameInKey(pod)}</code> → {chosen === '' ? message : <b>{chosen}</b>}
      <ol className={own.scores}>
        {ranked.slice(0, NODES_SHOWN).map((node) => {
          const standing = standingOf(decision, node);
          const isScored = node.scores.length > 0;
          const style = { '--share': isScored ? node.total / best : 1 } as CSSProperties;
          return (
            <li key={node.name}>
              <span>{node.name}</span>
              <span style={style} data-scored={isScored} data-chosen={node.name === chosen}>
                {isScored && <b>{node.total} </b>}
                {standing !== 'lower' && t(`canvas.score.${standing}`)}
              </span>
            </li>
          );
        })}
      </ol>
      {ranked.length > NODES_SHOWN && (
        <small>{t('canvas.evidence.more', { n: ranked.length - NODES_SHOWN })}</small>
      )}
    </Fact>
  );
}

function StateFacts({ state: { status, waitingFor, detail, rows } }: { readonly state: ViewState }) {
  const t = useText();
  const decision = lastDecisionOf(detail);
  const derived = detailRows(detail, t).filter(({ name }) => !rows.some((row) => row.name === name));
  const others =
    detail.kind === 'etcd' ? [] : [...rows, ...derived].filter(({ name }) => name !== 'decision');
  return (
    <>
      <Facts>
        <Fact name={t('evidence.state.status')}>
          <StatusGlyph status={status} />
          {waitingFor !== null && <small>{t.say(waitingFor)}</small>}
        </Fact>
        {detail.kind === 'etcd' && <EtcdFacts detail={detail} />}
        {decision && <DecisionFact decision={decision} />}
      </Facts>
      <div className={own.rows}>
        <PropertyList rows={others} />
      </div>
    </>
  );
}

export function StatePage({ cited, evidence }: { readonly cited: Citation; readonly evidence: PartState }) {
  const t = useText();
  const session = useSession();
  const { selection, show, isReadOnly } = usePanel();
  const { part, atUs = cited.atUs } = evidence;
  const name = usePartNames().nameOf(part);
  const state = session.trace.viewStateAt(part, atUs);
  const buttons = !isReadOnly && (
    <>
      <Button look="fill" icon={Info} onClick={() => show({ kind: 'part', id: part, from: selection })}>
        {t('evidence.state.now')}
      </Button>
      <Button look="fill" icon={ScanSearch} onClick={() => setInside(session, { part })}>
        {t('inspector.xray')}
      </Button>
    </>
  );
  return (
    <Page buttons={buttons}>
      <Head
        cited={cited}
        badge={t('evidence.state')}
        title={name}
        lead={t('evidence.state.lead', { clock: briefClock(atUs) })}
      />
      {state && <StateFacts state={state} />}
    </Page>
  );
}
