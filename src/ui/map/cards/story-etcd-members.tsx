/** etcd on the Story map: one card while its members agree, otherwise one per member. */
import type { ReactNode } from 'react';
import type { PartId } from '../../../protocol/ids.ts';
import { type Translate, useText } from '../../kit/i18n.ts';
import { iconOf, PartIcon } from '../../kit/part-icon.tsx';
import { useAtPlayhead, useSession } from '../../session/hooks.ts';
import { STORY_SIZES } from '../graph/sizes.ts';
import { pointerHandlers } from '../../scene/cluster/input/pointer-handlers.ts';
import { etcdMembersViewAt, type EtcdMemberState } from '../../scene/cluster/model/etcd-members.ts';
import card from './card.module.css';
import type { CardProps } from './card-data.ts';
import portrait from './portrait.module.css';
import css from './story-card.module.css';
import { useIsHighlighted, useIsSelected, useIsCaptionFocus } from '../../scene/cluster/input/use-part.ts';
import { useSubjectEnds } from './use-subject.ts';

const ROOM = {
  left: STORY_SIZES.members.x - STORY_SIZES.etcd.x,
  width: STORY_SIZES.members.width,
  height: STORY_SIZES.members.height,
} as const;

/** One card, unless the members differ or a lesson step is about one of them. */
export function StoryEtcdMembers({ data, one }: CardProps & { readonly one: ReactNode }) {
  const t = useText();
  const { parts, title } = data.node;
  const isSubject = useSubjectEnds().some((key) => parts.includes(key));
  const said = useAtPlayhead((trace, us) => {
    const { agree, working, voters, canWrite, isElecting, states } = etcdMembersViewAt(trace, us, parts);
    return agree && !isSubject
      ? ''
      : [working, voters, canWrite, isElecting, ...states.map(([, state]) => state)].join(' ');
  });
  if (said === '' || parts.length < 2) return one;
  const [working = '', voters, canWrite, isElecting, ...states] = said.split(' ');
  const sum = t('canvas.members.work', { n: Number(working), of: Number(voters) });
  const blocked = t(isElecting === 'true' ? 'canvas.members.electing' : 'canvas.members.noWrites');
  const consequence = canWrite === 'true' ? '' : blocked;
  const isPortrait = data.machineForm === 'portrait';
  const label = `${title}: ${sum}${consequence}`;
  const members = parts.map((part, index) => (
    <Member
      key={part}
      part={part}
      state={(states[index] ?? 'waits') as EtcdMemberState}
      isBrief={isPortrait}
    />
  ));
  if (isPortrait)
    return (
      <section className={portrait.members} aria-label={label} data-subject="etcd">
        <strong>{title}</strong>
        <span className={portrait.consequence}>
          {sum}
          {consequence}
        </span>
        <div className={portrait.memberRow}>{members}</div>
      </section>
    );
  return (
    <section className={css.members} style={ROOM} aria-label={label} data-subject="etcd">
      <div className={css.membersHead}>
        <PartIcon kind="etcd" size={20} />
        <strong>{title}</strong>
        <span>
          {sum}
          {consequence}
        </span>
      </div>
      <div className={css.membersRow}>{members}</div>
    </section>
  );
}

const WELL: ReadonlySet<EtcdMemberState> = new Set(['leads', 'follows', 'votes', 'waits']);

interface MemberProps {
  readonly part: PartId;
  readonly state: EtcdMemberState;
  /** Only its number and the icon of its state. */
  readonly isBrief: boolean;
}

function Member({ part, state, isBrief }: MemberProps) {
  const t = useText();
  const session = useSession();
  const selected = useIsSelected([part]);
  const lit = useIsHighlighted([part]);
  const spokenOf = useIsCaptionFocus([part]);
  const word = memberLabelOf(t, state);
  const well = WELL.has(state);
  const names = [
    isBrief ? portrait.member : css.member,
    well ? '' : css.broken,
    selected ? card.selected : '',
    lit ? card.lit : '',
    spokenOf ? card.spokenOf : '',
  ];
  const Icon = iconOf(state === 'leads' ? 'leader' : state === 'cut' ? 'cut' : 'fault');
  return (
    <button
      type="button"
      tabIndex={-1}
      className={names.filter(Boolean).join(' ')}
      aria-label={t('canvas.label.member', { name: part, word })}
      aria-pressed={selected}
      aria-current={spokenOf ? 'step' : undefined}
      data-focus={`part:${part}`}
      data-subject={part}
      {...pointerHandlers(session, { kind: 'part', id: part }, { kind: 'part', id: part })}
    >
      <strong>{isBrief ? part.split('-').at(-1) : part}</strong>
      <span className={well ? undefined : card.fault}>
        {(!well || state === 'leads') && <Icon size={15} strokeWidth={1.9} aria-hidden />}
        {!isBrief && word}
      </span>
    </button>
  );
}

function memberLabelOf(t: Translate, state: EtcdMemberState): string {
  switch (state) {
    case 'leads':
    case 'follows':
    case 'votes':
    case 'waits':
    case 'cut':
    case 'outside':
      return t(`canvas.members.${state}`);
    default:
      return t(`canvas.fault.${state}`);
  }
}
