import { Box, Layers, Split } from 'lucide-react';
import { useCallback } from 'react';
import { useText } from '../../../kit/i18n.ts';
import { StatusGlyph } from '../../../kit/status-glyph.tsx';
import { useSessionState } from '../../../session/hooks.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { useAllClusters } from './use-all-clusters.ts';
import { ClusterName } from './cluster-name.tsx';
import css from './federation.module.css';
import {
  type MemberClusterStatus,
  memberClusterStatus,
  type ClusterShare,
  type TemplatePlacement,
  placementsOf,
} from './placement.ts';
import { useSubjects } from '../../../widgets/subjects/use-subjects.ts';
import { subjectEnds } from '../../../widgets/subjects/subject-keys.ts';
import { nameIn } from '../../../../protocol/cluster-id.ts';
import { controlPlaneOf, type WorldParts } from './cluster-view.ts';
import { ControlPlaneParts } from './control-plane-parts.tsx';
import { ObjectChips } from './object-chips.tsx';
import { karmadaInputsOf } from './object-summaries.ts';

interface KarmadaFrameProps {
  readonly name: string;
  readonly members: readonly string[];
  readonly world: WorldParts;
}

/** Karmada's control plane: its templates and policies, each member's share, and the Work sent to that member. */
export function KarmadaFrame({ name, members, world }: KarmadaFrameProps) {
  const t = useText();
  const isTold = useSessionState((state) => state.cluster === name && state.subjects.length === 0);
  const subjects = subjectEnds(useSubjects());
  const readParts = useCallback(
    (trace: TraceWindow, us: number) => controlPlaneOf(trace, us, world, name),
    [world, name],
  );
  const parts = useAllClusters(readParts, 'sometimes');
  const readSpreads = useCallback(
    (trace: TraceWindow, us: number) => placementsOf(trace, us, name, members),
    [name, members],
  );
  const readWords = useCallback(
    (trace: TraceWindow, us: number) => members.map((member) => memberClusterStatus(trace, us, name, member)),
    [name, members],
  );
  const spreads = useAllClusters(readSpreads, 'sometimes');
  const words = useAllClusters(readWords, 'sometimes');
  return (
    <section
      className={isTold ? `${css.karmada} ${css.told}` : css.karmada}
      aria-label={name}
      data-subject={name}
    >
      <header className={css.head}>
        <ClusterName cluster={name} title="Karmada" icon={Layers} />
        <ControlPlaneParts
          cluster={name}
          parts={parts.filter(({ kind }) => kind !== 'kube-controller-manager')}
        />
        <b className={css.end}>{t('canvas.clusters.noPods')}</b>
      </header>
      <ObjectChips cluster={name} read={karmadaInputsOf} />
      {spreads.length === 0 && <p className={css.empty}>{t('canvas.clusters.nothing')}</p>}
      {spreads.map((spread) => (
        <PlacementRow key={spread.key} subject={nameIn(name, spread.key)} spread={spread} members={members} />
      ))}
      {words.some(
        (word) => word !== null && (!word.isReady || word.taints.length > 0 || subjects.includes(word.key)),
      ) && (
        <div className={css.columns}>
          {members.map((member, i) => (
            <MemberStatusLabel key={member} member={member} word={words[i] ?? null} />
          ))}
        </div>
      )}
    </section>
  );
}

/** A binding: one column a cluster, with a square for each replica. */
function PlacementRow({
  subject,
  spread,
  members,
}: {
  readonly subject: string;
  readonly spread: TemplatePlacement;
  readonly members: readonly string[];
}) {
  const t = useText();
  const us = useSessionState((state) => state.playheadUs);
  return (
    <div className={css.spread} data-subject={subject}>
      <div className={css.spreadHead}>
        <Split size={14} strokeWidth={1.75} aria-hidden />
        <span>
          ResourceBinding <b>{spread.key.split('/').at(-1)}</b>
        </span>
        <span className={css.end}>{t('canvas.clusters.divided', { since: us - spread.atUs })}</span>
      </div>
      <div className={css.columns}>
        {members.map((member) => (
          <ShareOf key={member} member={member} share={spread.shares[member]} />
        ))}
      </div>
    </div>
  );
}

const SQUARES_MAX = 8;

function ShareOf({ member, share }: { readonly member: string; readonly share: ClusterShare | undefined }) {
  const t = useText();
  if (share === undefined) return null;
  const { replicas, before, work, workKey } = share;
  const [now, was] = [replicas ?? 0, before ?? replicas ?? 0];
  const squares = Math.min(SQUARES_MAX, Math.max(now, was));
  return (
    <div className={css.share}>
      <span className={css.shareName}>{member}</span>
      <span className={css.squares} aria-hidden>
        {Array.from({ length: squares }, (_, i) => (
          // A square that was there before is grey, one that came wears the lamp, one that went is an outline.
          // oxlint-disable-next-line react/no-array-index-key -- squares have no other name
          <i key={i} data-square={i >= now ? 'gone' : i >= was ? 'new' : 'there'} />
        ))}
      </span>
      <span>
        {before === null || before === replicas ? now : t('canvas.clusters.was', { n: now, before: was })}
      </span>
      <span className={css.work} data-work={work} data-subject={workKey}>
        <Box size={12} strokeWidth={1.75} aria-hidden />
        {t(`canvas.clusters.work.${work}`)}
      </span>
    </div>
  );
}

/** What Karmada itself has heard of a cluster. */
function MemberStatusLabel({
  member,
  word,
}: {
  readonly member: string;
  readonly word: MemberClusterStatus | null;
}) {
  const t = useText();
  if (word === null) return <span />;
  return (
    <span className={css.memberWord} data-subject={word.key}>
      Cluster <span className="unseen">{member}</span>
      <StatusGlyph
        status={word.isReady ? 'ready' : 'failed'}
        word={word.isReady ? 'Ready' : t('canvas.clusters.notReady')}
        tiny
      />
      {word.taints.length > 0 && (
        <span>{word.taints.includes('NoExecute') ? 'NoExecute' : word.taints[0]}</span>
      )}
    </span>
  );
}
