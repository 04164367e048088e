import { useSyncExternalStore } from 'react';
import type { Chain } from '../../../../diagnosis/chain.ts';
import { useText } from '../../../kit/i18n.ts';
import { type GlyphStatus, StatusShape } from '../../../kit/status-glyph.tsx';
import { SegmentedControl } from '../../../kit/tabs.tsx';
import { WhyPendingButton } from '../../../hands-on/pending/why-pending-button.tsx';
import { useSession } from '../../../session/hooks.ts';
import { CodeText } from '../../../widgets/diagnosis/code-text.tsx';
import { diagnosisStoreOf } from '../../../widgets/diagnosis/diagnosis-store.ts';
import { chainId, useShownChain } from '../../../widgets/diagnosis/shown-chain.ts';
import { useRelations } from '../../../widgets/objects/use-relations.ts';
import { describeCommand } from '../object-actions.ts';
import { ChainView, CommandLine } from './chain-view.tsx';
import css from './diagnosis.module.css';
import { FixPanel, useFixTrial } from './fix-panel.tsx';
import { GapNotice } from './gap-notice.tsx';
import { selectionOfSubject } from '../../../widgets/diagnosis/open-diagnosis.ts';
import type { DiagnosisTarget } from './subjects.ts';
import { type Waiting, waitingFor } from './waiting.ts';

interface DiagnosisTabProps {
  /** An object key, a component or a command. */
  readonly subject: string;
  readonly chains: readonly Chain[];
  readonly isObject: boolean;
  readonly progress: DiagnosisTarget['progress'];
  /** No fix can be tried. */
  readonly isReadOnly: boolean;
}

/** "Why isn't this working?" for the selection. */
export function DiagnosisTab({ subject, chains, isObject, progress, isReadOnly }: DiagnosisTabProps) {
  const t = useText();
  const session = useSession();
  const chain = useShownChain(subject);
  const follow = (next: string) => {
    if (chain === undefined) return;
    session.set({ inspectorTab: 'diagnosis', followedChain: { subject: next, chain } });
    session.select(selectionOfSubject(session, next));
  };
  return (
    <>
      <div className={css.diagnosis}>
        <GapNotice subjects={[subject, ...(chain?.links.map((link) => link.subject) ?? [])]} />
        {chain === undefined ? (
          <NoChain subject={subject} isObject={isObject} progress={progress} />
        ) : (
          <>
            <div className={css.title}>
              <h3 className="type-title">{t('object.diagnosis.title')}</h3>
              <span>{t('object.diagnosis.lead')}</span>
            </div>
            {chains.length > 1 && (
              <div className={css.causes}>
                <SegmentedControl
                  small
                  label={t('object.diagnosis.causes')}
                  options={chains.map((one, i) => ({
                    id: String(i),
                    label: t('object.diagnosis.cause', { n: i + 1, of: chains.length }),
                  }))}
                  value={String(chains.findIndex((one) => chainId(one) === chainId(chain)))}
                  onChange={(i) =>
                    session.set({ followedChain: { subject, chain: chains[Number(i)] ?? chain } })
                  }
                />
              </div>
            )}
            {!isReadOnly && (
              <div className={css.causes}>
                <WhyPendingButton
                  pod={chain.links.findLast((link) => link.subject.startsWith('pods/'))?.subject ?? ''}
                />
              </div>
            )}
            <ChainView chain={chain} selected={subject} onSelect={follow} />
          </>
        )}
      </div>
      <FixPanel chain={chain} isReadOnly={isReadOnly} />
    </>
  );
}

function NoChain({ subject, isObject, progress }: Omit<DiagnosisTabProps, 'chains' | 'isReadOnly'>) {
  const related = useRelations();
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
    return <Verdict glyph="ready" code="object.diagnosis.healthy" />;
  return (
    <>
      <Verdict glyph={waiting.code === 'object.waiting.unknown' ? 'unknown' : 'pending'} {...waiting} />
      <CommandLine line={describeCommand(subject, object)} />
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
