import { type ReactNode, useMemo, useState } from 'react';
import type { DiffLine, EventDetail } from '../../../protocol/update.ts';
import { type Translate, useText } from '../../kit/i18n.ts';
import { SegmentedControl } from '../../kit/tabs.tsx';
import { useAtPlayhead, useSession, useSessionState } from '../../session/hooks.ts';
import { highlightHandlers } from '../../session/highlight.ts';
import { type DiffRow, diffRows, shortUids } from './diff-rows.ts';
import css from './inspector.module.css';
import './texts.ts';
import { findYamlReferences } from './yaml-references.ts';

/** Name of a stage of the request pipeline as the map has it. */
export function stageName(stage: string, t: Translate): string {
  const code = `canvas.stage.${stage}`;
  return t.has(code) ? t.say({ code }) : stage;
}

/** What was sent and, for a write, how the stored object differs from it, with the stage that wrote each line. */
export function BodyView({ sent, diff }: Pick<EventDetail, 'sent' | 'diff'>) {
  const t = useText();
  const [view, setView] = useState<'sent' | 'diff'>('sent');
  const changed = diff.filter((line) => line.sign !== ' ').length;
  if (sent === '') return null;
  const options = [
    { id: 'sent' as const, label: t('inspector.body.sent') },
    { id: 'diff' as const, label: t('inspector.body.diff', { n: changed }) },
  ];
  return (
    <>
      {changed > 0 && (
        <SegmentedControl
          small
          label={t('inspector.body')}
          options={options}
          value={view}
          onChange={setView}
        />
      )}
      {view === 'diff' ? <DiffBody lines={diff} /> : <PlainBody text={sent} />}
    </>
  );
}

const looks = { '+': css.added, '-': css.removed, ' ': '' } as const;

export function DiffBody({ lines }: { readonly lines: readonly DiffLine[] }) {
  const t = useText();
  const rows = useMemo(() => diffRows(lines), [lines]);
  return (
    <div
      className={`${css.body} ${css.diff}`}
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls, so the keyboard must reach it
      tabIndex={0}
      role="group"
      aria-label={t('inspector.body.diffLabel')}
    >
      {rows.map((row, i) => {
        if (row.kind === 'line') return <DiffLineView key={`${i}${row.line.text}`} line={row.line} />;
        return <DiffBlock key={`${i}${row.head.text}`} row={row} />;
      })}
    </div>
  );
}

/** Longer lines may be cut; their tooltip and the view of what is stored have them whole. */
const LETTERS_WHOLE = 28;

/** The stage that wrote a line, in one word. */
function writerOf(stage: string, t: Translate): string {
  const code = `inspector.diff.by.${stage}`;
  return t.has(code) ? t.say({ code }) : stageName(stage, t);
}

function DiffLineView({ line, children }: { readonly line: DiffLine; readonly children?: ReactNode }) {
  const t = useText();
  const short = shortUids(line.text);
  return (
    <div className={`${css.bodyLine} ${looks[line.sign]}`}>
      <span className={css.sign}>{line.sign === ' ' ? '' : line.sign === '+' ? '+' : '−'}</span>
      <span className={css.bodyText} title={line.text.length > LETTERS_WHOLE ? line.text.trim() : undefined}>
        <bdi>{short}</bdi>
        {children}
      </span>
      {line.by !== '' && <span className={css.by}>{writerOf(line.by, t)}</span>}
    </div>
  );
}

const NAMES_SHOWN = 2;

/** A key that came or went with all it holds: one row, which opens. */
function DiffBlock({ row }: { readonly row: Extract<DiffRow, { kind: 'block' }> }) {
  const t = useText();
  const [open, setOpen] = useState(false);
  const named = row.names.length > 0 && row.names.length <= NAMES_SHOWN;
  const counted = row.list ? 'inspector.diff.items' : 'inspector.diff.fields';
  return (
    <>
      <DiffLineView line={row.head}>
        {' '}
        <button type="button" className={css.fold} aria-expanded={open} onClick={() => setOpen(!open)}>
          {named ? `[${row.names.join(', ')}]` : t(counted, { n: row.items })}
        </button>
      </DiffLineView>
      {open && row.inner.map((line, i) => <DiffLineView key={`${i}${line.text}`} line={line} />)}
    </>
  );
}

const LINES_MAX = 400;

/** YAML as it is. Names of other objects in it are buttons: they and the map light each other. */
export function PlainBody({ text }: { readonly text: string }) {
  const t = useText();
  const lines = useMemo(() => text.trimEnd().split('\n'), [text]);
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls, so the keyboard must reach it
    <pre className={css.body} tabIndex={0} aria-label={t('inspector.body')}>
      <bdi className={css.plain} style={{ display: 'block' }}>
        <Linked lines={lines} />
      </bdi>
      {lines.length > LINES_MAX && (
        <span className={`${css.plain} t3`}>{t('inspector.body.cut', { n: lines.length - LINES_MAX })}</span>
      )}
    </pre>
  );
}

function Linked({ lines }: { readonly lines: readonly string[] }) {
  const shown = useMemo(() => lines.slice(0, LINES_MAX), [lines]);
  const references = useMemo(() => findYamlReferences(shown), [shown]);
  const parts: ReactNode[] = [];
  let line = 0;
  let column = 0;
  for (const { key, line: at, from, to } of references) {
    parts.push(textBetween(shown, line, column, at, from));
    parts.push(<ObjectName key={`${at} ${from}`} id={key} name={(shown[at] ?? '').slice(from, to)} />);
    [line, column] = [at, to];
  }
  const last = shown.length - 1;
  return (
    <>
      {parts}
      {textBetween(shown, line, column, last, (shown[last] ?? '').length)}
    </>
  );
}

function textBetween(lines: readonly string[], line: number, column: number, end: number, to: number) {
  if (line === end) return (lines[line] ?? '').slice(column, to);
  const [first = '', ...others] = lines.slice(line, end);
  return [first.slice(column), ...others, (lines[end] ?? '').slice(0, to)].join('\n');
}

/** The name of an object that there is at the playhead; of any other it is plain text. */
function ObjectName({ id, name }: { readonly id: string; readonly name: string }) {
  const session = useSession();
  const isThere = useAtPlayhead((trace, us) => trace.objectAt(id, us) !== undefined);
  const lit = useSessionState((state) => state.highlight.includes(id));
  if (!isThere) return name;
  return (
    <button
      type="button"
      className={css.named}
      data-lit={lit}
      onClick={() => session.select({ kind: id.startsWith('pods/') ? 'pod' : 'object', id })}
      {...highlightHandlers(session, [id])}
    >
      {name}
    </button>
  );
}
