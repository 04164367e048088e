/** The pages of evidence that is neither an event nor an object: an inference, a count, a link or a part's state. */
import { Check, Info, ScanSearch } from 'lucide-react';
import {
  type Evidence,
  type Inferred,
  isInferred,
  type PartState,
  type Several,
} from '../../../../protocol/evidence.ts';
import { kindIn } from '../../../canvas/evidence/summary.ts';
import { Button } from '../../../kit/button.tsx';
import { type Translate, useText } from '../../../kit/i18n.ts';
import { StatusGlyph } from '../../../kit/status-glyph.tsx';
import { formatClock } from '../../../kit/template.ts';
import { nameInKey } from '../../../narration/event-text.ts';
import { setInside } from '../../../session/change-canvas.ts';
import { useSession } from '../../../session/hooks.ts';
import type { Citation } from '../../../session/state.ts';
import { usePartNames } from '../../../session/use-part-names.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { detailRows } from '../detail-rows.ts';
import { Badge, Page, Pill } from '../page-parts.tsx';
import { usePanel } from '../panel-context.ts';
import css from '../panel.module.css';
import { PropertyList } from '../section.tsx';
import { kindOfKey } from '../subject.ts';
import { RuleCard, TestIt } from './inference.tsx';
import { citedObjectOf, sourcesOf } from './source-card.tsx';
import { SourceList } from './source-list.tsx';

const HOLLOW_ARROW = (
  <svg
    className={css.hollow}
    viewBox="0 0 50 22"
    fill="none"
    stroke="currentColor"
    strokeWidth={1.8}
    aria-hidden
  >
    <path d="M0 7.5H35M0 14.5H35" strokeDasharray="4 3.5" />
    <path d="M48 11L35 2V20z" strokeLinejoin="round" />
  </svg>
);

function Head({
  cited,
  badge,
  title,
  lead,
}: {
  readonly cited: Citation;
  readonly badge: string;
  readonly title: string;
  readonly lead: string;
}) {
  const t = useText();
  const isPrediction = isInferred(cited.evidence);
  return (
    <>
      <div className={css.row}>
        {cited.label?.text && <Pill label={cited.label} isInferred={isPrediction} />}
        <Badge
          icon={isPrediction ? HOLLOW_ARROW : <Check aria-hidden />}
          tone={isPrediction ? 'plain' : 'good'}
        >
          {isPrediction ? t('evidence.notObserved') : badge}
        </Badge>
      </div>
      <div>
        <h2 className={css.title}>{title}</h2>
        <p className={css.lead}>{lead}</p>
      </div>
    </>
  );
}

/** Events first, as they happened. */
function inOrder(sources: readonly Evidence[]): readonly Evidence[] {
  const idOf = (one: Evidence) => (one.kind === 'observed' ? one.events[0] : Number.MAX_SAFE_INTEGER);
  return sources.toSorted((a, b) => idOf(a) - idOf(b));
}

function InferredPage({
  cited,
  evidence: { rule, from, test },
}: {
  readonly cited: Citation;
  readonly evidence: Inferred;
}) {
  const t = useText();
  return (
    <Page>
      <Head
        cited={cited}
        badge=""
        title={t(`evidence.rule.${rule}.claim`)}
        lead={t(`evidence.rule.${rule}.lead`)}
      />
      <SourceList
        title={t('evidence.inferredFrom')}
        sources={inOrder(from.flatMap(sourcesOf))}
        atUs={cited.atUs}
      >
        <RuleCard rule={rule} />
      </SourceList>
      {test !== undefined && <TestIt line={test} />}
    </Page>
  );
}

/** A link between an owner and its dependent says so. */
function ownershipOf(trace: TraceWindow, sources: readonly Evidence[], t: Translate) {
  const objects = sources.flatMap((one) => (one.kind === 'object' && citedObjectOf(trace, one)) || []);
  for (const owner of sources.length === 2 ? objects : []) {
    const owned = objects.find(({ metadata }) =>
      metadata.ownerReferences?.some(({ uid }) => uid === owner.metadata.uid),
    );
    if (owned === undefined) continue;
    const params = { owner: owner.kind, owned: owned.kind };
    return { title: t('evidence.owns', params), lead: t('evidence.owns.lead', params) };
  }
  return undefined;
}

/** "3 Pod objects", if the things are of one sort. */
function countTitleOf(trace: TraceWindow, sources: readonly Evidence[], t: Translate): string {
  const [first] = sources;
  const n = sources.length;
  const sortOf = (one: Evidence) => (one.kind === 'object' ? kindIn(trace, one.key) : one.kind);
  if (first === undefined || sources.some((one) => sortOf(one) !== sortOf(first)))
    return t('evidence.count', { n });
  if (first.kind === 'object') return t('evidence.count.objects', { n, kind: sortOf(first) });
  return t(first.kind === 'state' ? 'evidence.count.parts' : 'evidence.count', { n });
}

/** A missing object's card also cites the request that looked for it. */
function absenceOf(sources: readonly Evidence[], t: Translate) {
  const [missing, other] = sources.filter((one) => one.kind === 'absent');
  if (missing === undefined || other !== undefined) return undefined;
  const params = { kind: kindOfKey(missing.key), name: nameInKey(missing.key) };
  return { title: t('evidence.all.absent', params), lead: t('evidence.all.absent.lead') };
}

function SeveralPage({ cited, evidence }: { readonly cited: Citation; readonly evidence: Several }) {
  const t = useText();
  const { trace } = useSession();
  const { kind } = evidence;
  const sources = kind === 'count' ? evidence.of : sourcesOf(evidence);
  const words = (kind === 'all' && (ownershipOf(trace, sources, t) ?? absenceOf(sources, t))) || {
    title: kind === 'count' ? countTitleOf(trace, sources, t) : t('evidence.all', { n: sources.length }),
    lead: t(sources.length === 0 ? 'evidence.count.none' : `evidence.${kind}.lead`),
  };
  return (
    <Page>
      <Head cited={cited} badge={t(`evidence.${kind}.badge`)} {...words} />
      <SourceList title={t(`evidence.${kind}.list`)} sources={sources} atUs={cited.atUs} />
    </Page>
  );
}

function StatePage({
  cited,
  evidence: { part, atUs = cited.atUs },
}: {
  readonly cited: Citation;
  readonly evidence: PartState;
}) {
  const t = useText();
  const session = useSession();
  const { selection, show, isReadOnly } = usePanel();
  const name = usePartNames().nameOf(part);
  const state = session.trace.viewStateAt(part, atUs);
  const own = state?.rows ?? [];
  const derived = state ? detailRows(state.detail, t) : [];
  const buttons = !isReadOnly && (
    <>
      <Button look="fill" icon={Info} onClick={() => show({ kind: 'part', id: part, from: selection })}>
        {t('object.tab.details')}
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
        title={t('canvas.evidence.state', { part: name })}
        lead={t('evidence.state.lead', { part: name, clock: formatClock(atUs) })}
      />
      {state && (
        <section>
          <h3 className={css.heading}>{t('evidence.state.then')}</h3>
          <div className={css.state}>
            <StatusGlyph status={state.status} />
            {state.waitingFor !== null && <p>{t.say(state.waitingFor)}</p>}
            <PropertyList
              rows={[...own, ...derived.filter((row) => !own.some((one) => one.name === row.name))]}
            />
          </div>
        </section>
      )}
    </Page>
  );
}

export function SourcesPage({ cited }: { readonly cited: Citation }) {
  const { evidence } = cited;
  if (evidence.kind === 'inferred') return <InferredPage {...{ cited, evidence }} />;
  if (evidence.kind === 'state') return <StatePage {...{ cited, evidence }} />;
  return 'of' in evidence && <SeveralPage {...{ cited, evidence }} />;
}
