import { type ReactNode, useLayoutEffect, useSyncExternalStore } from 'react';
import type { Chain } from '../../../../diagnosis/chain.ts';
import type { Note } from '../../../../diagnosis/notes/note.ts';
import { withDefaultNamespace } from '../../../../kube/cli/default-namespace.ts';
import { useText } from '../../../kit/i18n.ts';
import { type GlyphStatus, StatusShape } from '../../../kit/status-glyph.tsx';
import { SegmentedControl } from '../../../kit/tabs.tsx';
import { nameInKey } from '../../../narration/event-text.ts';
import { useSession } from '../../../session/hooks.ts';
import { CodeText } from '../../../widgets/diagnosis/code-text.tsx';
import { diagnosisStoreOf } from '../../../widgets/diagnosis/diagnosis-store.ts';
import { selectionOfSubject } from '../../../widgets/diagnosis/open-diagnosis.ts';
import { chainId, useShownChain } from '../../../widgets/diagnosis/shown-chain.ts';
import { useRelations } from '../../../widgets/objects/use-relations.ts';
import { describeCommand } from '../object-actions.ts';
import { useContextNamespace } from '../../../widgets/kubectl/use-context-namespace.ts';
import { PANEL_ID } from '../page-parts.tsx';
import { ChainView } from './chain-view.tsx';
import { CommandLine } from './command-line.tsx';
import css from './diagnosis.module.css';
import { FixPanel, useFixTrial } from './fix-panel.tsx';
import { GapNotice } from './gap-notice.tsx';
import { NoteList } from './note-list.tsx';
import { NameColours, useNameColours } from './sentence.tsx';
import type { DiagnosisTarget } from './subjects.ts';
import { type Waiting, waitingFor } from './waiting.ts';

interface DiagnosisTabProps {
  /** An object key, a component or a command. */
  readonly subject: string;
  readonly chains: readonly Chain[];
  readonly notes: readonly Note[];
  readonly isObject: boolean;
  readonly progress: DiagnosisTarget['progress'];
  /** No fix can be tried. */
  readonly isReadOnly: boolean;
  /** Shown above a chain, which leaves no room for the selection's heading. */
  readonly notice: ReactNode;
}

/** "Why isn't this working?" for the selection. */
export function DiagnosisTab(props: DiagnosisTabProps) {
  const { subject, notes, isReadOnly } = props;
  const chain = useShownChain(subject);
  return (
    <>
      {chain === undefined ? (
        <div className={css.diagnosis}>
          <GapNotice subjects={[subject]} />
          <NoChain {...props} />
          <NoteList notes={notes} isOpen />
        </div>
      ) : (
        <ShownChain {...props} chain={chain} />
      )}
      <FixPanel chain={chain} isReadOnly={isReadOnly} />
    </>
  );
}

/** A chain covers the picture, unless the user has just selected something there. Then it takes the terminal's room. */
function useKeptPicture(): void {
  const session = useSession();
  useLayoutEffect(() => {
    if (!document.activeElement?.closest('#map')) return;
    if (session.state.inspectorTab === null) session.set({ isTerminalAside: true });
    // The button that opened the chain is now covered.
    else document.getElementById(PANEL_ID)?.focus({ preventScroll: true });
  }, [session]);
}

/** Tells the problems of one object apart. */
function causeNameOf({ rootCause: { subject, field = '', conflict } }: Chain): string {
  if (conflict?.kind === 'unset') return conflict.wants;
  return /\w+(?=(?:\[\d+\])?$)/.exec(field)?.[0] ?? nameInKey(subject);
}

function ShownChain({
  subject,
  chains,
  chain,
  notes,
  notice,
}: DiagnosisTabProps & { readonly chain: Chain }) {
  const t = useText();
  const session = useSession();
  useKeptPicture();
  const follow = (next: string) => {
    session.set({ inspectorTab: 'diagnosis', followedChain: { subject: next, chain } });
    session.select(selectionOfSubject(session, next));
  };
  return (
    <NameColours value={useNameColours(chain)}>
      {chains.length > 1 && (
        <div className={css.causes}>
          <SegmentedControl
            small
            label={t('object.diagnosis.causes')}
            options={chains.map((one, i) => ({
              id: String(i),
              label: t('object.diagnosis.cause', { n: i + 1, of: chains.length, name: causeNameOf(one) }),
            }))}
            value={String(chains.findIndex((one) => chainId(one) === chainId(chain)))}
            onChange={(i) => session.set({ followedChain: { subject, chain: chains[Number(i)] ?? chain } })}
          />
        </div>
      )}
      <ChainView key={`${chainId(chain)} ${t.locale}`} chain={chain} selected={subject} onSelect={follow}>
        <div className={css.notices}>
          {notice}
          <GapNotice subjects={[subject, ...chain.links.map((link) => link.subject)]} />
          <NoteList notes={notes} isOpen={false} />
        </div>
      </ChainView>
    </NameColours>
  );
}

function NoChain({ subject, notes, isObject, progress }: DiagnosisTabProps) {
  const t = useText();
  const related = useRelations();
  const contextNamespace = useContextNamespace();
  const object = related.index.get(subject);
  const store = diagnosisStoreOf(useSession());
  const readIsLoaded = () => store.current() !== undefined;
  const isLoaded = useSyncExternalStore(store.subscribe, readIsLoaded, readIsLoaded);
  const isFixing = useFixTrial()?.outcome === null;
  // Until the rules have run and a fix has taken effect, an empty list of chains does not mean healthy.
  if (!isLoaded || isFixing) return <Verdict glyph="pending" code="object.diagnosis.checking" />;
  if (progress === 'running') return <Verdict glyph="pending" code="object.diagnosis.running" />;
  if (progress === 'failed') return <Verdict glyph="unknown" code="object.diagnosis.failed" />;
  if (isObject && object === undefined) return <Verdict glyph="unknown" code="object.diagnosis.absent" />;
  const waiting = waitingFor(subject, related);
  if (waiting === undefined || object === undefined)
    return notes.length > 0 ? (
      <p className={css.verdict}>{t('object.diagnosis.doubts')}</p>
    ) : (
      <Verdict glyph="ready" code="object.diagnosis.healthy" />
    );
  return (
    <>
      <Verdict glyph={waiting.code === 'object.waiting.unknown' ? 'unknown' : 'pending'} {...waiting} />
      <CommandLine line={withDefaultNamespace(describeCommand(subject, object), contextNamespace)} />
    </>
  );
}

function Verdict({
  glyph,
  ...text
}: Pick<Waiting, 'code'> & Partial<Waiting> & { readonly glyph: GlyphStatus }) {
  return (
    <p className={css.verdict}>
      <StatusShape status={glyph} />
      <span>
        <CodeText text={text} />
      </span>
    </p>
  );
}
