/** The top of an event's pages: the label, a chooser among the cited events, and who sent it to whom. */
import { ArrowRight, Check } from 'lucide-react';
import { useStore } from 'zustand';
import type { PartId } from '../../../../protocol/ids.ts';
import type { TraceEvent } from '../../../../protocol/trace.ts';
import { heldPictureOf } from '../../../canvas/evidence/panel-link.ts';
import { useText } from '../../../kit/i18n.ts';
import { SegmentedControl } from '../../../kit/tabs.tsx';
import { describeEvent } from '../../../narration/event-text.ts';
import { highlightHandlers } from '../../../session/highlight.ts';
import { useSession } from '../../../session/hooks.ts';
import type { ShapeLabel } from '../../../session/state.ts';
import { usePartNames } from '../../../session/use-part-names.ts';
import { shortName } from '../../../widgets/objects/short-name.ts';
import { Badge, Pill } from '../page-parts.tsx';
import { usePanel } from '../panel-context.ts';
import css from '../panel.module.css';
import { useIsTight } from '../use-is-tight.ts';
import { choiceNamesOf, componentNames } from './names.ts';

/** More choices are in a list. */
const CHOICE_LETTERS_MAX = 26;
const POD_LETTERS_MAX = 16;

function Chooser() {
  const t = useText();
  const session = useSession();
  const { trace } = session;
  const { selection, tab, show } = usePanel();
  const evidence = selection.cited?.evidence;
  if (evidence?.kind !== 'observed' || evidence.events.length < 2) return null;
  const names = choiceNamesOf(trace, evidence.events);
  const options = evidence.events.map((id, i) => ({ id: String(id), label: names[i] ?? '' }));
  const choose = (id: string) => {
    show({ ...selection, kind: trace.hopById(Number(id)) === undefined ? 'event' : 'hop', id });
    session.set({ inspectorTab: tab });
  };
  const label = t('evidence.choose', { n: options.length });
  if (names.join('   ').length <= CHOICE_LETTERS_MAX)
    return (
      <div className={css.pick} data-code>
        <SegmentedControl label={label} options={options} value={selection.id} onChange={choose} />
      </div>
    );
  return (
    <select
      className={css.select}
      aria-label={label}
      value={selection.id}
      onChange={(event) => choose(event.target.value)}
    >
      {options.map(({ id, label: name }, i) => (
        <option key={id} value={id}>
          {`${i + 1}/${options.length} ${name}`}
        </option>
      ))}
    </select>
  );
}

/** The picture's label, or else what the event itself is called. */
export function useEventLabel(event: TraceEvent): ShapeLabel {
  const t = useText();
  const leg = useStore(heldPictureOf(useSession()), ({ path }) =>
    path?.find(({ hop }) => hop.id === event.id),
  );
  const { number = String(leg?.number ?? ''), text = '' } = usePanel().selection.cited?.label ?? {};
  const own = event.kind === 'hop' ? event.verb : t(`inspector.title.${event.kind}`);
  return { number, text: text.replace(/\s*×\d+$/, '') || own };
}

export function ObservedLabel({ event }: { readonly event: TraceEvent }) {
  const t = useText();
  return (
    <div className={css.row}>
      <Pill label={useEventLabel(event)} />
      <Chooser />
      <Badge icon={<Check aria-hidden />} tone="good">
        {t('evidence.observed')}
      </Badge>
    </div>
  );
}

function PartName({ part }: { readonly part: PartId }) {
  const session = useSession();
  const { selection, show, isReadOnly } = usePanel();
  const names = usePartNames();
  const whole = componentNames(names).nameOf(part);
  const name = useIsTight() && names.kindOf(part) === 'process' ? shortName(whole, POD_LETTERS_MAX) : whole;
  if (isReadOnly) return <span>{name}</span>;
  return (
    <button
      type="button"
      title={names.nameOf(part)}
      onClick={() => show({ kind: 'part', id: part, from: selection })}
      {...highlightHandlers(session, [part])}
    >
      {name}
    </button>
  );
}

export function ObservedTitle({ event }: { readonly event: TraceEvent }) {
  const t = useText();
  const names = componentNames(usePartNames());
  if (event.kind !== 'hop')
    return (
      <h2 className={css.title} data-long>
        <bdi>{t.say(describeEvent(event, { ...names, has: t.has }))}</bdi>
      </h2>
    );
  return (
    <h2 className={css.title}>
      <PartName part={event.from} />
      <ArrowRight role="img" aria-label={t('inspector.to')} />
      <PartName part={event.to} />
    </h2>
  );
}
