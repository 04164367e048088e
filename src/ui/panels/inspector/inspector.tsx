import { useEffect, useMemo, useRef, useState } from 'react';
import { hasGaps } from '../../../kube/support/gaps.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { Tabs } from '../../kit/tabs.tsx';
import { useObjects, useSession, useSessionState } from '../../session/hooks.ts';
import type { InspectorTab, Selection } from '../../session/state.ts';
import { DiagnosisTab } from './diagnosis/diagnosis-tab.tsx';
import { useSelectionDiagnosis } from './diagnosis/use-selection-diagnosis.ts';
import { EdgeView } from './edge-view.tsx';
import { EventView } from './event-view.tsx';
import { eventsAbout } from '../../widgets/listings/events-about.ts';
import { InspectorHead } from './inspector-head.tsx';
import css from './inspector.module.css';
import { MessageView } from './message-view.tsx';
import { ObjectSubtitle } from './object-title.tsx';
import { ObjectView } from './object-view.tsx';
import { PartView } from './part-view.tsx';
import { type InspectorSubject, resolveSelection } from './subject.ts';
import './texts.ts';
import { useObjectVersions } from './use-object-versions.ts';

/** Shows the selection at the playhead, also if it no longer exists or does not exist yet. */
export function Inspector() {
  const t = useText();
  const session = useSession();
  const chosen = useSessionState((state) => state.selection);
  const pinned = useSessionState((state) => state.pinned);
  const [kept, setKept] = useState<Selection | null>(null);
  const selection = pinned && chosen !== null ? (kept ?? chosen) : chosen;
  const us = useSessionState((state) => state.playheadUs);
  useSessionState((state) => state.frontierUs);
  if (selection === null) {
    return (
      <div className={css.inspector} data-t={us}>
        <div className={css.head}>
          <h2 className="type-title">{t('shell.inspector')}</h2>
        </div>
        <div className={css.empty}>
          <p>{t('inspector.empty')}</p>
          <Button onClick={() => selectNext(session)}>{t('inspector.empty.button')}</Button>
        </div>
      </div>
    );
  }
  return <Selected selection={selection} us={us} onPin={() => setKept(selection)} />;
}

interface SelectedProps {
  readonly selection: Selection;
  readonly us: number;
  readonly onPin: () => void;
}

const OBJECT_TABS = ['diagnosis', 'details', 'yaml', 'events'] as const;
const PANEL_ID = 'inspector-panel';

function Selected({ selection, us, onPin }: SelectedProps) {
  const t = useText();
  const session = useSession();
  const id = `${selection.kind}:${selection.id}`;
  const subject = resolveSelection(session.trace, selection);
  const isObject = subject.kind === 'object';
  const { diagnosed, chains, progress, hadProblem } = useSelectionDiagnosis(id, subject, us);
  const { object } = useObjectVersions(isObject ? subject.key : '');
  const storedEvents = useObjects('events');
  const events = useMemo(
    () => (object === undefined ? [] : eventsAbout(object, storedEvents)),
    [object, storedEvents],
  );

  const tabs: readonly InspectorTab[] = isObject
    ? OBJECT_TABS
    : OBJECT_TABS.slice(0, hadProblem || progress !== undefined ? 2 : 0);
  const picked = useSessionState((state) => state.inspectorTab);
  const tab = tabs.find((one) => one === picked) ?? (hadProblem || hasGaps(object) ? 'diagnosis' : 'details');
  const counts: Partial<Record<InspectorTab, number>> = { diagnosis: chains.length, events: events.length };

  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // A click in a chain selects another object, but the list must not jump.
    const isInChain = tab === 'diagnosis' && session.state.followedChain?.subject === selection.id;
    if (!isInChain) box.current?.parentElement?.scrollTo({ top: 0 });
  }, [session, selection.id, tab]);
  const panelProps = tabs.length > 0 && {
    id: PANEL_ID,
    role: 'tabpanel',
    'aria-labelledby': `${PANEL_ID}-${tab}`,
  };
  return (
    <div ref={box} className={css.inspector} data-t={us} data-selection={id}>
      <div className={css.top} data-tabs={tabs.length > 0}>
        <InspectorHead selection={selection} subject={subject} us={us} onPin={onPin} />
        {isObject && <ObjectSubtitle id={subject.key} hasProblem={chains.length > 0} />}
        {tabs.length > 0 && (
          <Tabs
            label={t('object.tabs')}
            panelId={PANEL_ID}
            tabs={tabs.map((one) => ({
              id: one,
              label: t(`object.tab.${one}`),
              ...(counts[one] ? { count: counts[one] } : {}),
            }))}
            value={tab}
            onChange={(inspectorTab) => session.set({ inspectorTab })}
          />
        )}
      </div>
      <div className={tab === 'diagnosis' ? css.fill : css.columns} {...panelProps}>
        {tab === 'diagnosis' ? (
          <DiagnosisTab subject={diagnosed} chains={chains} isObject={isObject} progress={progress} />
        ) : isObject ? (
          <ObjectView id={subject.key} tab={tab} events={events} />
        ) : (
          <SubjectView subject={subject} />
        )}
      </div>
    </div>
  );
}

/** Steps to the next message and shows it: the way out of "Nothing selected". */
function selectNext(session: ReturnType<typeof useSession>): void {
  const shown = () => session.trace.hopsInFlight(session.playhead.us);
  if (!shown().some((hop) => !hop.background)) session.playhead.step(1, 'hop');
  session.playhead.pause();
  const hops = shown();
  const hop = hops.find((candidate) => !candidate.background) ?? hops[0];
  if (hop !== undefined) session.select({ kind: 'hop', id: String(hop.id) });
}

function SubjectView({ subject }: { readonly subject: Exclude<InspectorSubject, { kind: 'object' }> }) {
  const t = useText();
  switch (subject.kind) {
    case 'message':
      return <MessageView hop={subject.hop} />;
    case 'event':
      return <EventView event={subject.event} />;
    case 'part':
      return <PartView part={subject.part} />;
    case 'edge':
      return <EdgeView id={subject.id} />;
    case 'unknown':
      return <p className={`${css.note} ${css.facts}`}>{t('inspector.unknown')}</p>;
  }
}
