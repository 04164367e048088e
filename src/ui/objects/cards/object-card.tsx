import { type CSSProperties, Fragment, memo, useEffect, useRef } from 'react';
import { Ellipsis } from 'lucide-react';
import { type Translate, useText } from '../../kit/i18n.ts';
import { statusColour, StatusShape } from '../../kit/status-glyph.tsx';
import { KindIcon } from '../../widgets/objects/kind-icon.tsx';
import type { CardMarks } from '../marks.ts';
import { CELLS_MAX } from './card-size.ts';
import css from './card.module.css';
import type { CardContent, Line, Status } from './content.ts';

export interface CardData extends CardMarks {
  readonly id: string;
  /** The value of `data-subject`. */
  readonly subject: string;
  readonly content: CardContent;
  readonly nameLines: readonly string[];
  readonly isNameSmall: boolean;
  readonly isBare: boolean;
  readonly look: 'object' | 'stack' | 'missing';
  /** The app's colour, as a CSS value. */
  readonly colour?: string;
  /** The keyboard is on this card. */
  readonly hasFocus: boolean;
}

function StatusWord({ status: { glyph, word } }: { readonly status: Status }) {
  return (
    <span className={css.status} style={{ color: statusColour(glyph, word) }}>
      <StatusShape status={glyph} word={word} size={13} />
      {word}
    </span>
  );
}

/** One cell for each desired replica, filled when it is ready. */
function Cells({ ready, desired }: NonNullable<Line['cells']>) {
  if (desired > CELLS_MAX)
    return <span className={css.bar} style={{ '--share': `${(100 * ready) / desired}%` } as CSSProperties} />;
  return (
    <span className={css.cells}>
      {Array.from({ length: desired }, (_, i) => (
        <i key={i} data-ready={i < ready} />
      ))}
    </span>
  );
}

function CardLine({ line: { cells, status, strong, text, end } }: { readonly line: Line }) {
  return (
    <span className={css.line}>
      {cells !== undefined && cells.desired > 0 && <Cells {...cells} />}
      {status !== undefined && <StatusWord status={status} />}
      {strong !== undefined && <b>{strong}</b>}
      {text !== undefined && <span>{text}</span>}
      {end !== undefined && <span className={css.end}>{end}</span>}
    </span>
  );
}

const withCode = (text: string) =>
  text.split('`').map((part, i) => (i % 2 === 0 ? part : <code key={i}>{part}</code>));

function accessibleName({ content, look, step, isRootCause }: CardData, t: Translate): string {
  const { kind, name, note, aside, lines = [], paths = [], faults = [] } = content;
  return [
    look === 'stack' ? name : `${kind} ${name}`,
    note,
    aside,
    ...lines.flatMap(({ status, strong = '', text = '', end }) => [
      status?.word,
      `${strong} ${text}`.trim(),
      end,
    ]),
    ...paths.map(({ host = '', path, status }) => `${host}${path} ${status.word}`),
    ...faults.map((fault) => fault.replaceAll('`', '')),
    step === undefined ? '' : t('objects.card.step', { step }),
    isRootCause ? t('objects.card.root-cause') : '',
  ]
    .filter(Boolean)
    .join(', ');
}

/** What is drawn around a card. Screen readers get it with the card's name. */
function Annotations({ data }: { readonly data: CardData }) {
  const t = useText();
  const { faults = [] } = data.content;
  return (
    <>
      {data.step !== undefined && (
        <span className={css.step} aria-hidden>
          {data.step}
        </span>
      )}
      {data.isRootCause && (
        <span className={css.rootCause} aria-hidden>
          {t('objects.card.root-cause')}
        </span>
      )}
      {faults.length > 0 && (
        <div className={css.fault} aria-hidden>
          {faults.map((fault) => (
            <div key={fault}>{withCode(fault)}</div>
          ))}
        </div>
      )}
    </>
  );
}

export const ObjectCard = memo(function ObjectCard({ data }: { readonly data: CardData }) {
  const t = useText();
  const { content, nameLines, look, colour, hasFocus } = data;
  const { kind, note, aside, lines = [], paths = [], isSlim = false } = content;
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (hasFocus) button.current?.focus({ preventScroll: true });
  }, [hasFocus]);
  const lineElements = lines.map((line, i) => <CardLine key={i} line={line} />);
  return (
    <>
      <button
        ref={button}
        type="button"
        tabIndex={-1}
        className={css.card}
        style={colour === undefined ? undefined : ({ '--app': colour } as CSSProperties)}
        aria-label={accessibleName(data, t)}
        aria-pressed={look === 'stack' ? undefined : data.isSelected}
        aria-expanded={look === 'stack' ? false : undefined}
        aria-current={data.isLit ? 'step' : undefined}
        data-card={data.id}
        data-subject={data.subject}
        data-look={look}
        data-slim={isSlim}
        data-bare={data.isBare}
        data-highlighted={data.isHighlighted}
      >
        <span className={css.header}>
          <span className={css.tile}>
            {kind === '' ? <Ellipsis size={16} aria-hidden /> : <KindIcon kind={kind} />}
          </span>
          <span className={css.titles}>
            {!isSlim && (
              <span className={css.kind}>
                {kind}
                <span className={css.end}>{note}</span>
              </span>
            )}
            <span className={css.nameRow}>
              <span className={css.name} data-small={data.isNameSmall}>
                {nameLines.join('\n')}
              </span>
              {aside !== undefined && <span className={css.end}>{aside}</span>}
            </span>
            {isSlim && lineElements}
          </span>
        </span>
        {!isSlim && lineElements}
        {paths.map(({ host, path, field, status }) => (
          <Fragment key={field}>
            {host !== undefined && <span className={css.host}>{host}</span>}
            <span className={css.path}>
              <code>{path}</code>
              <StatusWord status={status} />
            </span>
          </Fragment>
        ))}
      </button>
      <Annotations data={data} />
    </>
  );
});
