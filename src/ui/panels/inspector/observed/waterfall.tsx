/** "Inside the request": one bar for each stage. One row opens at a time. */
import { ChevronDown, ChevronRight } from 'lucide-react';
import type { CSSProperties } from 'react';
import type { RequestFacts } from '../../../../protocol/request-facts.ts';
import { type Translate, useText } from '../../../kit/i18n.ts';
import { formatDuration } from '../../../kit/template.ts';
import type { PartNames } from '../../../narration/part-names.ts';
import { usePartNames } from '../../../session/use-part-names.ts';
import { Axis, Bar } from './bars.tsx';
import { componentNames } from './names.ts';
import { isImpersonated, type RequestCourse, type Stage, type StageId } from './request-course.ts';
import { StageDetail } from './stage-detail.tsx';
import css from './time.module.css';

const COLOURS: Readonly<Record<StageId, string>> = {
  authentication: 'var(--w-http)',
  authorization: 'var(--w-http)',
  admission: 'var(--w-http)',
  cache: 'var(--w-http)',
  read: 'var(--w-etcd)',
  proposal: 'var(--w-etcd)',
  wal: 'var(--w-raft)',
  apply: 'var(--w-etcd)',
  watch: 'var(--accent)',
};

function watchNotes(
  { watchEvents, request }: RequestCourse,
  names: PartNames,
  t: Translate,
): readonly string[] {
  const watchers = watchEvents.map(({ to }) => to);
  const first =
    watchers.find((part) => names.kindOf(part) === 'kubelet') ??
    watchers.find((part) => part !== request.from) ??
    watchers[0];
  const count = t('evidence.note.watchers', { n: watchers.length });
  if (first === undefined) return [count];
  const more = watchers.length > 1 ? `, +${watchers.length - 1}` : '';
  return [t('evidence.note.to', { name: names.nameOf(first) + more }), count];
}

function gateNotes(id: StageId, facts: RequestFacts, t: Translate): readonly string[] {
  if (id === 'authentication') return [t(`evidence.note.${facts.credential}`)];
  // Defaults are set earlier, while the body is decoded.
  if (id === 'admission') return [t('evidence.note.changes', { n: facts.mutations.length })];
  const { verb, resource, subresource } = facts.attributes;
  const what = [resource, subresource].filter(Boolean).join('/');
  return [...(what === '' ? [] : [t('evidence.note.may', { verb, what })]), t('evidence.note.allowed')];
}

function entryNotes(
  id: 'proposal' | 'apply',
  { replication, busyMembers, etcdMessages }: RequestCourse,
  names: PartNames,
  t: Translate,
): readonly string[] {
  if (replication === undefined) return [];
  const { index } = replication;
  if (id === 'apply') {
    const member = names.nameOf(etcdMessages.findLast(({ verb }) => verb === 'Txn')?.to ?? '');
    return [t('evidence.note.applied', { member, index }), t('evidence.note.applied.short', { member })];
  }
  if (busyMembers.length === 0) return [t('evidence.note.entry', { index })];
  return [
    t('evidence.note.busy', { index }),
    t('evidence.note.busy.short'),
    t('evidence.note.busy.shortest'),
  ];
}

/** The longest wording first. */
function notesOf(
  { id, state }: Stage,
  course: RequestCourse,
  facts: RequestFacts | undefined,
  names: PartNames,
  t: Translate,
): readonly string[] {
  const { replication, model } = course;
  if (state === 'unreached') return [t('evidence.note.unreached')];
  if (id === 'wal' && replication !== undefined) {
    const { members, quorum, committedAtUs } = replication;
    const n = committedAtUs === undefined ? members.filter(({ knownAtUs }) => knownAtUs).length : quorum;
    return [t('evidence.note.majority', { n, of: members.length })];
  }
  if (state === 'failed') return [t('evidence.note.failed', { code: model.code }), model.code];
  if (state === 'waiting') return [t('evidence.note.waiting')];
  if (id === 'watch') return watchNotes(course, names, t);
  if (id === 'proposal' || id === 'apply') return entryNotes(id, course, names, t);
  if (id === 'read' || id === 'cache') return [t(`evidence.note.${id}`)];
  if (facts === undefined) return [];
  if (id === 'authentication' && facts.credential !== 'none' && isImpersonated(course))
    return [t(`evidence.note.caller.${facts.credential}`)];
  return gateNotes(id, facts, t);
}

interface WaterfallProps {
  readonly course: RequestCourse;
  readonly facts: RequestFacts | undefined;
  readonly open: StageId | undefined;
  readonly onOpen: (stage: StageId | undefined) => void;
}

export function Waterfall({ course, facts, open, onOpen }: WaterfallProps) {
  const t = useText();
  const names = componentNames(usePartNames());
  const { request, answer, stages } = course;
  const lastUs = Math.max(answer?.dueAtUs ?? 0, ...stages.map(({ span }) => span?.[1] ?? 0));
  const shareOf = (us: number) => (us - request.atUs) / Math.max(1, lastUs - request.atUs);
  const end = shareOf(answer?.dueAtUs ?? lastUs);
  // The Raft diagram needs the height of the rows above it.
  const rows = open === 'wal' ? stages.slice(stages.findIndex(({ id }) => id === open)) : stages;
  // A refusal's message needs the height of the rows after the WAL.
  const shown = rows.filter(({ id, state }) => state !== 'unreached' || (id !== 'apply' && id !== 'watch'));
  return (
    <section
      className={css.waterfall}
      style={{ '--end': end } as CSSProperties}
      aria-label={t('evidence.inside')}
    >
      <Axis title={t('evidence.inside')} end={end} totalInUs={(answer?.dueAtUs ?? lastUs) - request.atUs} />
      {shown.map((stage) => {
        const { id, state, span } = stage;
        const colour = state === 'failed' ? 'var(--st-failed)' : COLOURS[id];
        const Chevron = id === open ? ChevronDown : ChevronRight;
        return (
          <div key={id}>
            <button
              type="button"
              className={css.stage}
              data-state={state}
              disabled={state === 'unreached'}
              aria-expanded={id === open}
              title={span && formatDuration(span[1] - span[0])}
              onClick={() => onOpen(id === open ? undefined : id)}
            >
              <span className={css.name}>
                <Chevron aria-hidden />
                {t(`evidence.stage.${id}`)}
              </span>{' '}
              <Bar
                shares={span?.map(shareOf)}
                colour={colour}
                notes={notesOf(stage, course, facts, names, t)}
              />
            </button>
            {id === open && <StageDetail {...{ stage, course, facts }} />}
          </div>
        );
      })}
    </section>
  );
}
