/** Files, commands with their output, and other actions, in one box. */
import { Copy, Globe, HeartPulse, MousePointerClick, Zap } from 'lucide-react';
import type { CSSProperties, ReactNode } from 'react';
import { useText } from '../../../../src/ui/kit/i18n.ts';
import { CodeText } from '../../../../src/ui/widgets/diagnosis/code-text.tsx';
import { linesOf } from '../content/file-change.ts';
import type { CommandRow, FileChange, FileRow, Row } from '../content/page-step.ts';
import { Fold } from './prose.tsx';

/** A longer file is folded. */
const OPEN_LINES_MAX = 26;
/** About what fits on a wide page. */
const COLUMNS = 72;
/** A longer word may break anywhere. */
const WORD_LENGTH_MAX = 30;
/** A shorter line never wraps. */
const SHORT_LINE_MAX = 30;
const ICONS = { fault: Zap, heal: HeartPulse, traffic: Globe, click: MousePointerClick } as const;
const KEY_OR_COMMENT = /((?<=^\s*(?:- )?|[{,] )[\w./-]+:(?= |$)|(?<=^|\s)(?:#|\/\/) .*)/;

interface LineProps {
  readonly text: string;
  readonly Tag?: 'span' | 'del' | 'ins';
}

/** Keys and comments are paler than values. A line that wraps keeps its indentation. */
function Line({ text, Tag = 'span' }: LineProps) {
  const pieces = text.split(KEY_OR_COMMENT).map((piece, i) => (i % 2 === 0 ? piece : <i key={i}>{piece}</i>));
  const style = { '--indent': text.search(/[^ -]|$/) } as CSSProperties;
  return (
    <Tag style={text.length > SHORT_LINE_MAX ? style : undefined}>
      {pieces}
      {'\n'}
    </Tag>
  );
}

/** Captions refer to a program's lines by number. */
export const isProgram = (row: Row): boolean => row.kind === 'file' && row.name.endsWith('.js');

function FileText({ row }: { readonly row: FileRow }) {
  return (
    <pre className={isProgram(row) ? 'source lines numbered' : 'source lines'}>
      {linesOf(row.text).map((line, i) => (
        <Line key={i} text={line} />
      ))}
    </pre>
  );
}

const DIFF_TAGS = { same: 'span', gap: 'span', removed: 'del', added: 'ins' } as const;

function Diff({ lines }: Pick<FileChange, 'lines'>) {
  const texts = lines.flatMap(({ kind, text }) => (kind === 'gap' || text === '' ? [] : text));
  const indent = Math.min(...texts.map((text) => text.search(/\S|$/)));
  return (
    <pre className="diff lines">
      {lines.map(({ kind, text }, i) => (
        <Line key={i} Tag={DIFF_TAGS[kind]} text={kind === 'gap' ? text : text.slice(indent)} />
      ))}
    </pre>
  );
}

/** copy.js shows it. It copies the row's file or command. */
function CopyButton({ name }: { readonly name: string }) {
  const t = useText();
  return (
    <button
      type="button"
      className="copy"
      hidden
      aria-label={t('site.copy.label', { name })}
      data-done={t('site.copied')}
    >
      <Copy aria-hidden />
      <span>{t('site.copy')}</span>
    </button>
  );
}

function File({ row, isFolded }: { readonly row: FileRow; readonly isFolded: boolean }) {
  const t = useText();
  const { name, text, change } = row;
  const n = linesOf(text).length;
  const whole = <FileText row={row} />;
  const wrapped = linesOf(text).reduce((sum, line) => sum + Math.ceil((line.length + 1) / COLUMNS), 0);
  if (isFolded || (change?.lines.length ?? wrapped) > OPEN_LINES_MAX) {
    const label = (
      <>
        <b>{name}</b>
        <small>{t('site.file.lines', { n })}</small>
      </>
    );
    return (
      <div className="file">
        <CopyButton name={name} />
        <Fold className="folded" label={label}>
          {whole}
        </Fold>
      </div>
    );
  }
  const code = change?.from === name ? 'site.file.changed' : 'site.file.differs';
  return (
    <div className="file">
      <CopyButton name={name} />
      <div className="name">
        <b>{name}</b>
        {change && <small>{t(code, { n: change.count, file: change.from })}</small>}
      </div>
      {change ? <Diff lines={change.lines} /> : whole}
      {change && (
        <Fold className="whole" label={t('site.file.whole')}>
          {whole}
        </Fold>
      )}
    </div>
  );
}

function Command({ row: { line, terminal, isEarlier, output } }: { readonly row: CommandRow }) {
  const t = useText();
  const labels = [terminal && t('site.terminal', { n: terminal }), isEarlier && t('site.output')].filter(
    Boolean,
  );
  // Columns are hard to read once they wrap.
  const isAligned = output.some(({ lines }) => lines.some((one) => /\S {2,}\S.* {2,}\S/.test(one)));
  return (
    <div className="command">
      {!isEarlier && <CopyButton name={line} />}
      {labels.length > 0 && <small>{labels.join(' · ')}</small>}
      <code className="source">
        {/* A line must not break after the dashes of a flag. */}
        {line
          .split(/(\s+)/)
          .map((word, i) =>
            word.includes('-') && word.length <= WORD_LENGTH_MAX ? <span key={i}>{word}</span> : word,
          )}
      </code>
      {output.length > 0 && (
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it may scroll
        <pre className={isAligned ? 'output' : 'output wrapped'} tabIndex={isAligned ? 0 : undefined}>
          <samp>
            {output.map(({ lines, marks }, i) => {
              const Tag = marks.length > 0 ? 'mark' : 'span';
              return <Tag key={i}>{lines.join('\n')}</Tag>;
            })}
          </samp>
        </pre>
      )}
    </div>
  );
}

interface CodeBoxProps {
  readonly rows: readonly Row[] | undefined;
  readonly foldsFiles?: boolean;
}

export function CodeBox({ rows = [], foldsFiles = false }: CodeBoxProps) {
  const rowOf = (row: Row, key: number): ReactNode => {
    switch (row.kind) {
      case 'file':
        return <File key={key} row={row} isFolded={foldsFiles} />;
      case 'command':
        return <Command key={key} row={row} />;
      case 'action': {
        const Icon = ICONS[row.icon];
        return (
          <p key={key} className={`action ${row.icon}`}>
            <Icon aria-hidden />
            <span>
              <CodeText text={row.text} />
            </span>
          </p>
        );
      }
    }
  };
  return rows.length > 0 && <div className="code">{rows.map(rowOf)}</div>;
}
