import { Play } from 'lucide-react';
import type { Chain, Evidence, Link } from '../../../../diagnosis/chain.ts';
import { IconButton } from '../../../kit/button.tsx';
import { CopyButton } from '../../../kit/copy-button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { StatusGlyph } from '../../../kit/status-glyph.tsx';
import { highlightHandlers } from '../../../session/highlight.ts';
import { useSession } from '../../../session/hooks.ts';
import { CodeText } from '../../../widgets/diagnosis/code-text.tsx';
import { runInTerminal } from '../../../widgets/kubectl/run-in-terminal.ts';
import css from './diagnosis.module.css';

interface ChainViewProps {
  readonly chain: Chain;
  readonly selected: string;
  readonly onSelect: (subject: string) => void;
}

const subjectsOf = ({ subject, alike = [] }: Link) => [subject, ...alike];

/** The numbered links from the symptom to the root cause. */
export function ChainView({ chain: { links, rootCause }, selected, onSelect }: ChainViewProps) {
  const t = useText();
  const session = useSession();
  return (
    <ol className={css.chain}>
      {links.map((link, i) => {
        const isLast = i === links.length - 1;
        const isSelected = subjectsOf(link).includes(selected);
        return (
          <li key={`${link.rule} ${link.subject}`} aria-current={isSelected ? 'true' : undefined}>
            <span className={css.number} aria-hidden>
              {i + 1}
            </span>
            <div className={css.claimRow}>
              <button
                type="button"
                className={css.claim}
                onClick={() => onSelect(isSelected ? selected : link.subject)}
                {...highlightHandlers(session, subjectsOf(link))}
              >
                <CodeText text={link.claim} />
              </button>
              {isLast && (
                <StatusGlyph
                  tiny
                  status={rootCause.isUnknown ? 'unknown' : 'failed'}
                  word={t(rootCause.isUnknown ? 'object.diagnosis.unknown' : 'object.diagnosis.root')}
                />
              )}
              {!isLast && isSelected && (
                <span className={css.selected}>{t('object.diagnosis.selected')}</span>
              )}
            </div>
            {link.evidence.map((evidence, at) => (
              <EvidenceLine key={at} evidence={evidence} />
            ))}
            <CommandLine line={link.command} />
          </li>
        );
      })}
    </ol>
  );
}

function EvidenceLine({ evidence }: { readonly evidence: Evidence }) {
  return (
    <p className={css.evidence}>
      {'text' in evidence ? (
        <CodeText text={evidence.text} />
      ) : (
        <>
          <b>{evidence.label}:</b> <bdi>{evidence.quote}</bdi>
        </>
      )}
    </p>
  );
}

/** A command to copy, or to run in the terminal. */
export function CommandLine({ line }: { readonly line: string }) {
  const t = useText();
  const session = useSession();
  if (line === '') return null;
  return (
    <div className={css.command}>
      <code>{line}</code>
      {!session.trace.imported && (
        <IconButton
          size="small"
          icon={Play}
          iconSize={13}
          label={t('object.run')}
          onClick={() => void runInTerminal(session, line)}
        />
      )}
      <CopyButton text={line} label={t('panels.copy')} />
    </div>
  );
}
