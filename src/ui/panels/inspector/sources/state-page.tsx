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
import css from '../panel.module.css';
import { PropertyList } from '../section.tsx';
import { briefClock } from '../brief-clock.ts';
import { Head } from './head.tsx';
import { cellsOf, LogCell, LogLegend } from './log-cells.tsx';
import own from './state.module.css';

const SCORED_NODES_SHOWN = 3;
const NODES_SHOWN = 12;
const ENTRIES_SHOWN = 3;

function LogFact({ detail }: { readonly detail: EtcdDetail }) {
  const t = useText();
  const { applied, firstIndex, lastIndex } = detail;
  const cells = cellsOf(detail).slice(-ENTRIES_SHOWN);
  return (
    <Fact name={t('evidence.state.log')}>
      <ol className={own.cells}>
        {cells.map((cell) => (
          <li key={cell.index}>
            <LogCell {...cell} />
            <span title={cell.about}>{cell.about.replace('/registry/', '…/')}</span>
          </li>
        ))}
      </ol>
      <LogLegend cells={cells} />
      <small>{t('evidence.state.log.about', { firstIndex, lastIndex, applied })}</small>
      <small>{t('evidence.state.log.leases')}</small>
    </Fact>
  );
}

function EtcdFacts({ detail }: { readonly detail: EtcdDetail }) {
  const t = useText();
  const { nameOf } = usePartNames();
  const { role, term, leader, keys, revision, watchers, progress } = detail;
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
      {role === 'Leader' && progress.length > 1 && (
        <Fact name={t('evidence.state.replicas')}>
          {progress
            .filter(({ member }) => member !== leader)
            .map(({ member, match }) => t('evidence.state.match', { member: nameOf(member), index: match }))
            .join(' · ')}
        </Fact>
      )}
      <Fact name={t('evidence.state.store')}>
        {t('evidence.state.keys', { n: keys, revision })}
        <small>{t('evidence.state.revision')}</small>
        <small>{t('evidence.part.watches', { n: watchers })}</small>
      </Fact>
    </>
  );
}

const rankedIn = (decision: Decision) =>
  nodesInOrder(decision).toSorted(
    (a, b) => Number(b.name === decision.chosen) - Number(a.name === decision.chosen) || b.total - a.total,
  );

/** What the best nodes' totals are made of. The plugins that tell them apart are marked. */
function PluginScores({ decision }: { readonly decision: Decision }) {
  const t = useText();
  const nodes = rankedIn(decision)
    .filter(({ scores }) => scores.length > 0)
    .slice(0, SCORED_NODES_SHOWN);
  const [best] = nodes;
  if (best === undefined) return null;
  return (
    <table className={own.plugins}>
      <caption>
        {t(nodes[1]?.total === best.total ? 'evidence.state.plugins.tied' : 'evidence.state.plugins.about')}
      </caption>
      <thead>
        <tr>
          <th scope="col">{t('evidence.state.plugins')}</th>
          {nodes.map(({ name }) => (
            <th key={name} scope="col">
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {best.scores.map(({ plugin, weight }, i) => {
          const points = nodes.map(({ scores }) => (scores[i]?.normalized ?? 0) * weight);
          return (
            <tr key={plugin} data-differs={new Set(points).size > 1}>
              <th scope="row">{plugin}</th>
              {nodes.map(({ name }, at) => (
                <td key={name}>{points[at]}</td>
              ))}
            </tr>
          );
        })}
      </tbody>
      <tfoot>
        <tr>
          <th scope="row">{t('evidence.state.total')}</th>
          {nodes.map(({ name, total }) => (
            <td key={name}>{total}</td>
          ))}
        </tr>
      </tfoot>
    </table>
  );
}

function DecisionFact({ decision }: { readonly decision: Decision }) {
  const t = useText();
  const { pod, chosen, message } = decision;
  const best = Math.max(1, ...decision.nodes.map(({ total }) => total));
  const ranked = rankedIn(decision);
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

function DecisionFacts({ decision }: { readonly decision: Decision }) {
  return (
    <>
      <Facts>
        <DecisionFact decision={decision} />
      </Facts>
      <PluginScores decision={decision} />
    </>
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
      {decision && <PluginScores decision={decision} />}
      <div className={own.rows} data-counters={detail.kind === 'kube-scheduler'}>
        {detail.kind === 'kube-scheduler' && <h3 className={css.heading}>{t('evidence.state.counters')}</h3>}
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
  // A picture cites the scheduler at an instant of its own for a decision. Its status then would be out of date.
  const decision = evidence.atUs === undefined ? undefined : lastDecisionOf(state?.detail);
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
        lead={
          decision
            ? t('evidence.state.lead.decision', { clock: briefClock(decision.startedAtUs) })
            : t('evidence.state.lead', { clock: briefClock(atUs) })
        }
      />
      {decision ? <DecisionFacts decision={decision} /> : state && <StateFacts state={state} />}
    </Page>
  );
}
