/** The pages of evidence that is neither an event nor an object: an inference, a count, a link or a part's state. */
import { groupBy } from '../../../../base/collections/group-by.ts';
import { type Evidence, type Inferred, observedAll, type Several } from '../../../../protocol/evidence.ts';
import { kindIn } from '../../../canvas/evidence/summary.ts';
import { type Translate, useText } from '../../../kit/i18n.ts';
import { nameInKey } from '../../../narration/event-text.ts';
import type { PartNames } from '../../../narration/part-names.ts';
import { useSession } from '../../../session/hooks.ts';
import type { Citation } from '../../../session/state.ts';
import { usePartNames } from '../../../session/use-part-names.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { Page } from '../page-parts.tsx';
import { kindOfKey } from '../subject.ts';
import { CountDetails } from './count-details.tsx';
import { Head } from './head.tsx';
import { RuleCard, TestIt } from './inference.tsx';
import { citedObjectOf, faultKindOf, sourcesOf } from './source-card.tsx';
import { SourceList } from './source-list.tsx';
import { StatePage } from './state-page.tsx';

/** Events first, as they happened. Faults of one kind share a card, if there is a sentence for that. */
function inferenceSourcesOf(trace: TraceWindow, { from }: Inferred, t: Translate): readonly Evidence[] {
  const sources = from.flatMap(sourcesOf);
  const ids = sources.flatMap((one) => (one.kind === 'observed' ? one.events : [])).sort((a, b) => a - b);
  const groups = groupBy(ids, (id) => {
    const code = `evidence.source.faults.${faultKindOf(trace.eventById(id))}`;
    return t.has(code) ? code : id;
  });
  return [
    ...[...groups.values()].flatMap((group) => observedAll(group) ?? []),
    ...sources.filter(({ kind }) => kind !== 'observed'),
  ];
}

function InferredPage({ cited, evidence }: { readonly cited: Citation; readonly evidence: Inferred }) {
  const t = useText();
  const { trace } = useSession();
  const { nameOf } = usePartNames();
  const { rule, test, sender } = evidence;
  const title = sender ? t('evidence.notSent', { sender: nameOf(sender) }) : t(`evidence.rule.${rule}.claim`);
  return (
    <Page>
      <Head cited={cited} badge="" title={title} lead={t(`evidence.rule.${rule}.lead`)} />
      <SourceList
        title={t('evidence.inferredFrom')}
        sources={inferenceSourcesOf(trace, evidence, t)}
        atUs={cited.atUs}
      >
        <RuleCard {...evidence} />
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
function countTitleOf(
  trace: TraceWindow,
  sources: readonly Evidence[],
  names: PartNames,
  t: Translate,
): string {
  const [first] = sources;
  const n = sources.length;
  const sortOf = (one: Evidence) => (one.kind === 'object' ? kindIn(trace, one.key) : one.kind);
  if (first === undefined || sources.some((one) => sortOf(one) !== sortOf(first)))
    return t('evidence.count', { n });
  if (first.kind === 'object') return t('evidence.count.objects', { n, kind: sortOf(first) });
  if (first.kind !== 'state')
    return t(first.kind === 'observed' ? 'evidence.count.events' : 'evidence.count', { n });
  const kind = names.kindOf(first.part);
  if (sources.some((one) => one.kind === 'state' && names.kindOf(one.part) !== kind))
    return t('evidence.count.parts', { n });
  return t(kind === 'etcd' ? 'evidence.count.members' : 'evidence.count.instances', { n, kind });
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
  const names = usePartNames();
  const { kind } = evidence;
  const sources = kind === 'count' ? evidence.of : sourcesOf(evidence);
  const words = (kind === 'all' && (ownershipOf(trace, sources, t) ?? absenceOf(sources, t))) || {
    title:
      kind === 'count' ? countTitleOf(trace, sources, names, t) : t('evidence.all', { n: sources.length }),
    lead: t(sources.length === 0 ? 'evidence.count.none' : `evidence.${kind}.lead`),
  };
  return (
    <Page>
      <Head cited={cited} badge={t(`evidence.${kind}.badge`)} {...words} />
      {kind === 'count' ? (
        <CountDetails sources={sources} atUs={cited.atUs} />
      ) : (
        <SourceList title={t('evidence.all.list')} sources={sources} atUs={cited.atUs} />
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
