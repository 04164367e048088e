/** The members of a count, what they have in common, and a command that lists them. */
import { groupBy } from '../../../../base/collections/group-by.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { resourceOfKey } from '../../../../kube/relations/object-index.ts';
import { type Evidence, stored } from '../../../../protocol/evidence.ts';
import type { EtcdDetail } from '../../../../protocol/view-state.ts';
import { useText } from '../../../kit/i18n.ts';
import { StatusGlyph } from '../../../kit/status-glyph.tsx';
import { useSession } from '../../../session/hooks.ts';
import { usePartNames } from '../../../session/use-part-names.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { objectStatus } from '../../../widgets/objects/object-status.ts';
import { etcdAt } from '../observed/replication.ts';
import { EvidenceLink, Fact, Facts } from '../page-parts.tsx';
import css from '../panel.module.css';
import { RuleCard, TestIt } from './inference.tsx';
import { cellsOf, LogCell, LogLegend } from './log-cells.tsx';
import { citedObjectOf } from './source-card.tsx';
import { SourceList } from './source-list.tsx';
import own from './state.module.css';

interface Member {
  readonly key: string;
  readonly object: KubeObject;
}

/** Empty unless all sources are stored objects of one resource. */
function membersOf(trace: TraceWindow, sources: readonly Evidence[]): readonly Member[] {
  const members = sources.flatMap((one) => {
    if (one.kind !== 'object' || one.isDeleted) return [];
    const object = citedObjectOf(trace, one);
    return object ? { key: one.key, object } : [];
  });
  const resources = new Set(members.map(({ key }) => resourceOfKey(key)));
  return members.length === sources.length && resources.size === 1 ? members : [];
}

function commonOwnerOf(trace: TraceWindow, members: readonly Member[], us: number): Member | undefined {
  const [uid, ...others] = members.map(({ object }) => object.metadata.ownerReferences?.[0]?.uid);
  if (uid === undefined || others.some((one) => one !== uid)) return undefined;
  return (trace.objectsAt(us) as readonly Member[]).find(({ object }) => object.metadata.uid === uid);
}

/** Only if a label selects exactly these objects. */
function listCommandOf(trace: TraceWindow, members: readonly Member[], us: number): string | undefined {
  const [first] = members;
  if (first === undefined) return undefined;
  const { labels = {}, namespace = 'default' } = first.object.metadata;
  const peers = trace.objectsAt(us, first.key.slice(0, first.key.lastIndexOf('/') + 1)) as readonly Member[];
  const keys = new Set(members.map(({ key }) => key));
  const label = Object.entries(labels).find(([name, value]) => {
    const selected = peers.filter(({ object }) => object.metadata.labels?.[name] === value);
    return selected.length === keys.size && selected.every(({ key }) => keys.has(key));
  });
  const scope = namespace === 'default' ? '' : ` -n ${namespace}`;
  return label && `kubectl get ${resourceOfKey(first.key)}${scope} -l ${label.join('=')}`;
}

interface EtcdMember {
  readonly part: string;
  readonly detail: EtcdDetail;
}

/** Empty unless all sources are etcd members. */
function etcdMembersOf(trace: TraceWindow, sources: readonly Evidence[], us: number): readonly EtcdMember[] {
  const members = sources.flatMap((one) => {
    if (one.kind !== 'state') return [];
    const detail = etcdAt(trace, one.part, one.atUs ?? us);
    return detail ? { part: one.part, detail } : [];
  });
  return members.length === sources.length ? members : [];
}

function MemberLogs({ members }: { readonly members: readonly EtcdMember[] }) {
  const t = useText();
  const { nameOf } = usePartNames();
  return (
    <section>
      <h3 className={css.heading}>{t('evidence.state.log')}</h3>
      <ul className={own.cells} data-members>
        {members.map(({ part, detail }) => (
          <li key={part}>
            <span>{nameOf(part)}</span>
            <div>
              {cellsOf(detail).map((cell) => (
                <LogCell key={cell.index} {...cell} />
              ))}
            </div>
          </li>
        ))}
      </ul>
      <LogLegend cells={members.flatMap(({ detail }) => cellsOf(detail))} />
    </section>
  );
}

export function CountDetails({
  sources,
  atUs,
}: {
  readonly sources: readonly Evidence[];
  readonly atUs: number;
}) {
  const t = useText();
  const { trace } = useSession();
  const members = membersOf(trace, sources);
  const statuses = groupBy(
    members.flatMap(({ object }) => objectStatus(object) ?? []),
    ({ word }) => word,
  );
  const owner = commonOwnerOf(trace, members, atUs);
  const line = listCommandOf(trace, members, atUs);
  const etcd = etcdMembersOf(trace, sources, atUs);
  const voters = etcd[0]?.detail.members.filter(({ isLearner }) => !isLearner).length ?? 0;
  return (
    <>
      {(statuses.size > 0 || owner) && (
        <Facts>
          {statuses.size > 0 && (
            <Fact name={t('evidence.state.status')}>
              <span className={own.statuses}>
                {[...statuses].map(([word, all]) => (
                  <StatusGlyph
                    key={word}
                    status={all[0]?.glyph ?? 'unknown'}
                    word={`${word} ×${all.length}`}
                  />
                ))}
              </span>
            </Fact>
          )}
          {owner && (
            <Fact name={t('evidence.count.owner')}>
              <EvidenceLink to={stored(owner.key, owner.object)}>
                {owner.object.kind} {owner.object.metadata.name}
              </EvidenceLink>
            </Fact>
          )}
        </Facts>
      )}
      <SourceList title={t('evidence.count.list')} {...{ sources, atUs }}>
        {voters > 1 ? (
          <RuleCard rule="illustration" majority={{ members: voters, needed: Math.floor(voters / 2) + 1 }} />
        ) : undefined}
      </SourceList>
      {etcd.length > 0 && <MemberLogs members={etcd} />}
      {line !== undefined && <TestIt line={line} />}
    </>
  );
}
