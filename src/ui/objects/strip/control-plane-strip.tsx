import { memo, type ReactNode } from 'react';
import type { Chain } from '../../../diagnosis/chain.ts';
import type { RosterEntry } from '../../../protocol/update.ts';
import { useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { StatusShape } from '../../kit/status-glyph.tsx';
import { useRosterEntry, useSession, useSessionState } from '../../session/hooks.ts';
import { CodeText } from '../../widgets/diagnosis/code-text.tsx';
import { openDiagnosis } from '../../widgets/diagnosis/open-diagnosis.ts';
import type { Activity } from './activity.ts';
import css from './control-plane-strip.module.css';
import { controllerName, sentenceOf } from './sentence.ts';

const MANAGER = 'kube-controller-manager';
const COMPONENTS = ['kube-apiserver', 'etcd', 'kube-scheduler'];
/** The controllers that have a chip while they wait, by the kind that they reconcile. */
const CONTROLLER_OF_KIND = Object.entries({
  Deployment: 'deployment',
  ReplicaSet: 'replicaset',
  StatefulSet: 'statefulset',
  DaemonSet: 'daemonset',
  CronJob: 'cronjob',
  Job: 'job',
  Service: 'endpointslice',
  HorizontalPodAutoscaler: 'horizontalpodautoscaler',
});
const CHIPS_MAX = 5;

interface ComponentProps {
  readonly kind: string;
  readonly actor: RosterEntry | undefined;
  readonly isLit: boolean;
}

/** Decoding a component's view state is costly in a large cluster, so Live reads it once a second. */
function useIsDown(replicas: readonly RosterEntry[]): boolean {
  const { trace } = useSession();
  const us = useSessionState(({ playheadUs, playing, isLive }) =>
    playing && isLive ? playheadUs - (playheadUs % 1_000_000) : playheadUs,
  );
  return replicas.length > 0 && replicas.every(({ id }) => trace.viewStateAt(id, us)?.status === 'stopped');
}

function Component({ kind, actor, isLit }: ComponentProps) {
  const t = useText();
  const session = useSession();
  const replicas = useSessionState((state) => state.roster).filter((entry) => entry.kind === kind);
  const isDown = useIsDown(replicas);
  const id = actor?.kind === kind ? actor.id : replicas[0]?.id;
  if (id === undefined) return null;
  return (
    <button
      type="button"
      className={css.component}
      data-kind={kind}
      aria-current={isLit}
      title={kind}
      onClick={() => session.select({ kind: 'part', id })}
    >
      {isDown ? (
        <StatusShape status="stopped" label={t('shell.status.stopped')} />
      ) : (
        <PartIcon kind={kind} size={14} coloured={!isLit} />
      )}
      <span className={css.name}>{kind}</span>
    </button>
  );
}

function Chip({ isLit, children }: { readonly isLit: boolean; readonly children: ReactNode }) {
  return (
    <span className={css.chip} aria-current={isLit}>
      {children}
    </span>
  );
}

function chipsOf(kinds: string, active: string | undefined): readonly string[] {
  const waiting = CONTROLLER_OF_KIND.filter(([kind]) => kinds.split(' ').includes(kind));
  const chips = waiting.slice(0, CHIPS_MAX).map(([, name]) => name);
  return active === undefined || chips.includes(active) ? chips : chips.toSpliced(CHIPS_MAX - 1, 1, active);
}

function Sentence({ activity, actor }: { readonly activity: Activity; readonly actor?: RosterEntry }) {
  const t = useText();
  const [what, detail] = sentenceOf(activity, actor ?? { kind: '', title: activity.part, machine: '' }, t);
  // A name stays on one line, although it has hyphens.
  const words = what.split(/(\S+-\S+)/).map((part, i) => (i % 2 === 0 ? part : <span key={i}>{part}</span>));
  return (
    <>
      <span className={css.verb} data-answered={activity.code !== undefined}>
        {activity.code ?? activity.method}
      </span>
      <p className={css.sentence}>
        <strong>{words}</strong>
        {detail}
      </p>
    </>
  );
}

/** While nothing is written, the strip names a problem and opens its diagnosis. */
function IdleSentence({ problem, problemCount }: Pick<StripProps, 'problem' | 'problemCount'>) {
  const t = useText();
  const session = useSession();
  if (problem === undefined) return <p className={css.sentence}>{t('objects.strip.idle')}</p>;
  const { links, rootCause } = problem;
  return (
    <button
      type="button"
      className={`${css.sentence} ${css.problem}`}
      onClick={() => openDiagnosis(session, links[0]?.subject ?? rootCause.subject)}
    >
      <StatusShape status="failed" />
      <div>
        <strong>
          <CodeText text={links.at(-1)?.claim ?? rootCause.text} />
        </strong>
        {problemCount > 1 && ` ${t('objects.strip.more-problems', { n: problemCount - 1 })}`}
      </div>
    </button>
  );
}

interface StripProps {
  readonly activity: Activity | null;
  /** The kinds of the drawn objects, separated by spaces. */
  readonly kinds: string;
  /** The selection's problem, or else the first one. */
  readonly problem: Chain | undefined;
  readonly problemCount: number;
}

/** Lights the component that is writing to the API, and says what it did. */
export const ControlPlaneStrip = memo(function ControlPlaneStrip({
  activity,
  kinds,
  ...problems
}: StripProps) {
  const t = useText();
  const actor = useRosterEntry(activity?.part ?? '');
  const active = actor?.kind === MANAGER ? activity?.controller : undefined;
  const isOutside = actor !== undefined && actor.kind !== MANAGER && !COMPONENTS.includes(actor.kind);
  return (
    <section className={css.strip} aria-label={t('objects.strip.title')}>
      <span className={css.title}>{t('objects.strip.title')}</span>
      {COMPONENTS.map((kind) => (
        <Component key={kind} kind={kind} actor={actor} isLit={actor?.kind === kind} />
      ))}
      <span className={css.manager}>
        <Component kind={MANAGER} actor={actor} isLit={actor?.kind === MANAGER && active === undefined} />
        {chipsOf(kinds, active).map((name) => (
          <Chip key={name} isLit={name === active}>
            {controllerName(name)}
          </Chip>
        ))}
      </span>
      {isOutside && <Chip isLit>{actor.kind === 'kubelet' ? actor.kind : actor.title}</Chip>}
      {activity === null ? <IdleSentence {...problems} /> : <Sentence activity={activity} actor={actor} />}
    </section>
  );
});
