/** "Inside the request": one bar for each stage. One row opens at a time. */
import { ChevronDown, ChevronRight } from 'lucide-react';
import type { CSSProperties } from 'react';
import type { RequestFacts } from '../../../../protocol/request-facts.ts';
import { type Translate, useText } from '../../../kit/i18n.ts';
import { formatDuration } from '../../../kit/template.ts';
import { useIsPhone } from '../../../kit/use-is-phone.ts';
import type { PartNames } from '../../../narration/part-names.ts';
import { usePartNames } from '../../../session/use-part-names.ts';
import { componentNames } from './names.ts';
import type { RequestCourse, Stage, StageId } from './request-course.ts';
import { StageDetail } from './stage-detail.tsx';
import { widthInEm } from './text-width.ts';
import css from './time.module.css';

const COLOURS: Readonly<Record<StageId, string>> = {
  authentication: 'var(--w-http)',
  authorization: 'var(--w-http)',
  admission: 'var(--w-http)',
  cache: 'var(--w-http)',
  read: 'var(--w-etcd)',
  proposal: 'var(--w-etcd)',
  wal: 'var(--w-raft)',
  watch: 'var(--accent)',
};

/** The least width of the bars' column. */
const TRACK_IN_EM = { phone: 15.5, wide: 20 } as const;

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
  if (id === 'admission')
    return [t('evidence.note.changes', { n: facts.mutations.length + (facts.defaults?.length ?? 0) })];
  const { verb, resource, subresource } = facts.attributes;
  const what = [resource, subresource].filter(Boolean).join('/');
  return [...(what === '' ? [] : [t('evidence.note.may', { verb, what })]), t('evidence.note.allowed')];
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
  if (id === 'proposal') return replication ? [t('evidence.note.entry', { index: replication.index })] : [];
  if (id === 'read' || id === 'cache') return [t(`evidence.note.${id}`)];
  return facts === undefined ? [] : gateNotes(id, facts, t);
}

/** The first note that fits after the bar, inside it or before it. `from` and `to` are shares of the track. */
function placeNote(notes: readonly string[], from: number, to: number, trackInEm: number) {
  const room = { after: 1 - to, inside: to - from, before: from } as const;
  const places = ['inside', 'after', 'before'] as const;
  for (const text of notes) {
    const place = places.find((one) => room[one] * trackInEm >= widthInEm(text) + 0.7);
    if (place !== undefined) return { text, place };
  }
  return { text: notes.at(-1) ?? '', place: room.after >= room.before ? 'after' : 'before' };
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
  const trackInEm = TRACK_IN_EM[useIsPhone() ? 'phone' : 'wide'];
  const { request, answer, stages } = course;
  const lastUs = Math.max(answer?.dueAtUs ?? 0, ...stages.map(({ span }) => span?.[1] ?? 0));
  const shareOf = (us: number) => (us - request.atUs) / Math.max(1, lastUs - request.atUs);
  const end = shareOf(answer?.dueAtUs ?? lastUs);
  // The Raft diagram needs the height of the rows above it.
  const shown = open === 'wal' ? stages.slice(stages.findIndex(({ id }) => id === 'proposal')) : stages;
  return (
    <section
      className={css.waterfall}
      style={{ '--end': end } as CSSProperties}
      aria-label={t('evidence.inside')}
    >
      <div className={css.axis}>
        <h3>{t('evidence.inside')}</h3>
        <span className={css.track}>
          {end > 0.3 && 0}
          <span className={css.total}>{formatDuration((answer?.dueAtUs ?? lastUs) - request.atUs)}</span>
        </span>
      </div>
      {shown.map((stage) => {
        const { id, state, span } = stage;
        const [from = 0, to = 0] = span?.map(shareOf) ?? [];
        const note = placeNote(notesOf(stage, course, facts, names, t), from, to, trackInEm);
        const colour = state === 'failed' ? 'var(--st-failed)' : COLOURS[id];
        const Chevron = id === open ? ChevronDown : ChevronRight;
        return (
          <div key={id}>
            <button
              type="button"
              className={css.stage}
              style={{ '--from': from, '--to': to, '--colour': colour } as CSSProperties}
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
              <span className={css.track}>
                {span && <i className={css.bar} />}
                <span className={css.note} data-place={note.place}>
                  {note.text}
                </span>
              </span>
            </button>
            {id === open && <StageDetail {...{ stage, course, facts }} />}
          </div>
        );
      })}
    </section>
  );
}
