import { useState } from 'react';
import type { Chain } from '../../../../diagnosis/chain.ts';
import { useText } from '../../../kit/i18n.ts';
import { type GlyphStatus, StatusShape } from '../../../kit/status-glyph.tsx';
import { SegmentedControl } from '../../../kit/tabs.tsx';
import { useSession } from '../../../session/hooks.ts';
import { CodeText } from '../../../widgets/diagnosis/code-text.tsx';
import { useRelations } from '../../../widgets/objects/relations-at.ts';
import { describeCommand } from '../object-actions.ts';
import { ChainView, CommandLine } from './chain-view.tsx';
import css from './diagnosis.module.css';
import { FixPanel } from './fix-panel.tsx';
import { chainId, selectionOfSubject } from './subjects.ts';
import { type Waiting, waitingFor } from './waiting.ts';

interface DiagnosisTabProps {
  /** An object key, a component or a command. */
  readonly subject: string;
  readonly chains: readonly Chain[];
  readonly isObject: boolean;
  /** The subject is a request or command that has failed. */
  readonly hasFailed: boolean;
}

/** "Why isn't this working?" for the selection. */
export function DiagnosisTab({ subject, chains, isObject, hasFailed }: DiagnosisTabProps) {
  const t = useText();
  const session = useSession();
  const [pickedId, setPickedId] = useState('');
  // The chain in which the user clicked. Seen from the clicked object, it could start at another symptom.
  const [followed, setFollowed] = useState<{ readonly subject: string; readonly chain: Chain } | null>(null);
  const current = chains.find((one) => chainId(one) === pickedId) ?? chains[0];
  const keepsFollowed =
    current !== undefined &&
    followed?.subject === subject &&
    chainId(followed.chain) === chainId(current) &&
    followed.chain.links[0]?.subject !== current.links[0]?.subject &&
    followed.chain.links.every((link) => current.affected.includes(link.subject));
  const chain = keepsFollowed ? followed.chain : current;
  const follow = (next: string) => {
    if (chain === undefined) return;
    setPickedId(chainId(chain));
    setFollowed({ subject: next, chain });
    session.set({ inspectorTab: 'diagnosis' });
    session.select(selectionOfSubject(session, next));
  };
  return (
    <>
      <div className={css.diagnosis}>
        {chain === undefined ? (
          <NoChain subject={subject} isObject={isObject} hasFailed={hasFailed} />
        ) : (
          <>
            <h3 className="type-title">{t('object.diagnosis.title')}</h3>
            <p className={css.lead}>{t('object.diagnosis.lead')}</p>
            {chains.length > 1 && (
              <div className={css.causes}>
                <SegmentedControl
                  small
                  label={t('object.diagnosis.causes')}
                  options={chains.map((one, i) => ({
                    id: String(i),
                    label: t('object.diagnosis.cause', { n: i + 1, of: chains.length }),
                  }))}
                  value={String(chains.indexOf(current ?? chain))}
                  onChange={(i) => setPickedId(chainId(chains[Number(i)] ?? chain))}
                />
              </div>
            )}
            <ChainView chain={chain} selected={subject} onSelect={follow} />
          </>
        )}
      </div>
      <FixPanel chain={chain} />
    </>
  );
}

function NoChain({ subject, isObject, hasFailed }: Omit<DiagnosisTabProps, 'chains'>) {
  const related = useRelations();
  const object = related.index.get(subject);
  if (hasFailed) return <Verdict glyph="unknown" code="object.diagnosis.failed" />;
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
